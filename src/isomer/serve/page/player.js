// The view of a result: it connects the controls with the job that is open, and draws that.

import { CorrectionBars } from "./correction-bars.js";
import { CorrectionInput } from "./correction-input.js";
import { CutoutStrip } from "./cutout-strip.js";
import { Downloads } from "./downloads.js";
import { changesPart } from "./edits.js";
import { connectFonts, showFont } from "./fonts.js";
import { NO_BACKGROUND, nameDownload } from "./formats.js";
import { CHANGED_ELSEWHERE } from "./history.js";
import { describeProgress } from "./job-progress.js";
import { Layers } from "./layers.js";
import { showNotice, withdrawNotice } from "./messages.js";
import { describeLimits, messengers } from "./messengers.js";
import { ObjectList, THE_REST } from "./objects.js";
import { OpenJob } from "./open-job.js";
import { PausedFrame } from "./paused-frame.js";
import { WHOLE, findWithin } from "./placement.js";
import { PURPOSES } from "./purposes.js";
import { Renderer } from "./renderer.js";
import { findVideo } from "./saved-videos.js";
import * as settings from "./settings.js";
import { connectShortcuts } from "./shortcuts.js";
import { StoredSettings } from "./stored-settings.js";
import { Timeline } from "./timeline.js";
import { TOOL_KEYS, describeTools } from "./tools.js";
import { isVisible, showView } from "./views.js";
import { reword } from "./wording.js";
import { Zoom } from "./zoom.js";

export const NOT_FOR_STICKERS = "A sticker has no background. To use the photograph, choose New background, and drop it again.";
const NEEDS_ALL_FRAMES = "This tool works when all frames are done.";
const EXACT_PICTURE = "the exact picture";
const CUTOUT_COLOR = "#00b140"; // behind the small cutouts at first; few things have it
const MOVING_OPTIONS = /^(object_|sticker|aspect)/; // which take the frame from its place
const $ = (id) => document.getElementById(id);
const { selected } = settings;

const renderer = new Renderer($("canvas"));
const zoom = new Zoom($("viewport"), $("picture"));
const seek = (index) => current.preview.seek(index);
const timeline = new Timeline(seek);
const bars = new CorrectionBars({
  onSeek: seek,
  onLimit: (number, range) => current?.history.limit(number, range),
  onDelete: (number) => current.history.delete(number),
});
const strip = new CutoutStrip(seek, saveSettings);
const objects = new ObjectList($("objects-found"), (id) => current.edits.toggle(id));
const layers = new Layers(draw, () => changeLook("layers"));
const pausedFrame = new PausedFrame(draw);
const downloads = new Downloads(describeDownload);
const input = new CorrectionInput({
  picture: $("picture"),
  markers: $("markers"),
  tool: () => selected("tool"),
  radius: () => Number($("brush-size").value),
  examine,
  onBegin: () => current.preview.seek(current.preview.index),
  onCorrection: correct,
  onClick: click,
  onAim: draw,
  zoom,
});
let current = null; // the job that is open
let look = {}; // the settings as the history has them

/** Show a job that has its first frame; resolves when it is done. `onCancel` is called if the user cancels it. */
export async function openPlayer(job, signal, onCancel) {
  const saved = findVideo(job.id);
  if (saved?.purpose) document.querySelector(`[name=purpose][value=${saved.purpose}]`).checked = true;
  const storedSettings = new StoredSettings(job, signal);
  const { dropped: chosen, history: stored, cutoutColor = CUTOUT_COLOR, ...values } = structuredClone(storedSettings.values);
  settings.openSettings(values);
  look = settings.readSettings();
  const hidesClicked = saved?.purpose === "hide" && (saved.hasPoint || !saved.isThorough) && !saved.isProject; // on the first frame
  const dropped = chosen !== undefined ? chosen : hidesClicked ? [THE_REST] : chooseObjects(null);
  objects.show([]);
  objects.hides = settings.hidesObject();
  renderer.clear();
  layers.open(job, signal);
  const edges = () => selected("edges");
  const callbacks = { onFrame: showFrame, onPlaying: showPlaying, onState: showState, onEdit: saveSettings, onSettings: followSettings, swapLook };
  current = new OpenJob({ job, dropped, stored, storedSettings, signal, objects, timeline, edges, container: $("stage"), ...callbacks });
  $("player-name").textContent = $("player-name").title = job.name;
  $("use").textContent = job.free_weights ? "Made with weights that allow paid work." : "Made with weights that may rule out paid work.";
  $("stage").style.setProperty("--aspect", job.width / job.height);
  $("stop-job").onclick = onCancel;
  $("sound").hidden = true;
  $("position").textContent = "";
  $("compare").setAttribute("aria-pressed", false);
  showView("player", job.name);
  zoom.reset();
  timeline.reset();
  strip.color = cutoutColor;
  chooseTool(PURPOSES[selected("purpose")].tool);
  showSettings();
  if (!("view" in values)) saveSettings();
  showState();
  if (!renderer.isSupported) showNotice("This browser has no WebGL: results can be downloaded but not shown.");
  await current.start();
}

export function closePlayer() {
  downloads.cancel();
  layers.close();
  pausedFrame.request(null);
  bars.reset();
  strip.reset();
  current = null;
}

/** Make a file the background of the job that is open. */
export function takeBackground(file) {
  if (settings.isSticker()) return showNotice(NOT_FOR_STICKERS);
  layers.background.choose(file, () => document.querySelector("[name=background][value=file]").click());
}

/** Set the controls to what the server describes, and connect them. */
export function connectPlayer(description) {
  settings.offerSettings(description);
  downloads.offer(description);
  settings.connectSettings(takeInput, changeLook);
  connectFonts(() => changeLook("font"));
  $("tools").onchange = () => chooseTool(selected("tool"));
  document.querySelector("[name=background][value=file]").onclick = ({ pointerType }) => {
    if (pointerType && !$("background-id").value) $("background-upload").click(); // not for arrow keys that pass over it
  };
  $("redraw").onclick = () => correct({ redraw: true });
  $("picture").onpointerenter = $("picture").onfocus = $("timeline").onpointerup = () => current.prepareClicks();
  const actions = [ // the button, the keys, and what they do
    ["play", [" "], () => current.preview.toggle()],
    ["undo", ["Ctrl+z"], () => current.history.undo()],
    ["redo", ["Ctrl+Z", "Ctrl+y"], () => current.history.redo()],
    ["other-shape", ["c"], chooseOtherShape],
    ["all-frames", ["g"], () => $("all-frames").disabled || strip.toggleSheet()],
    [null, ["Escape"], () => strip.toggleSheet(false)],
    [null, ["Delete", "Backspace"], () => bars.deleteChosen()],
    ["next-check", ["n"], goToNextCheck],
    ["compare", ["o"], toggleOriginal],
    ["sound", ["m"], () => $("sound").setAttribute("aria-pressed", current.preview.video.toggleSound())],
    ["zoom-in", ["+"], () => zoom.enlarge()],
    ["zoom-out", ["-"], () => zoom.reduce()],
    ["full-screen", ["f"], () => (document.fullscreenElement ? document.exitFullscreen() : $("stage").requestFullscreen())],
    [null, ["0"], () => zoom.reset()],
    [null, ["ArrowLeft"], () => current.preview.step(-1)],
    [null, ["ArrowRight"], () => current.preview.step(1)],
    [null, ["Home"], () => current.preview.seek(0)],
    [null, ["End"], () => current.preview.seek(Infinity)],
    [null, ["1"], () => $("one-frame-choice").hidden || $("one-frame").click()],
    [null, ["["], () => $("brush-size").stepDown()],
    [null, ["]"], () => $("brush-size").stepUp()],
    ...Object.entries(TOOL_KEYS).map(([tool, key]) => [null, [key], () => chooseTool(tool)]),
  ];
  for (const [id, , action] of actions) if (id) $(id).onclick = action;
  connectShortcuts(Object.fromEntries(actions.flatMap(([, keys, action]) => keys.map((key) => [key, action]))), () => isVisible("player"));
}

// --- What is shown ------------------------------------------------------------------------------------------

function showFrame(image) {
  const { index, video } = current.preview;
  renderer.setFrame(image);
  $("position").textContent = `${index} / ${current.frameCount - 1}`; // from 0, as in messages and commands
  if (video.hasSound) $("sound").hidden = false;
  $("sound").setAttribute("aria-pressed", !video.isMuted);
  timeline.showPosition(index);
  strip.showPosition(index, current.preview.isPlaying);
  draw();
  showMarkers();
}

function draw() {
  if (!current) return;
  const { job, preview, history, times, address } = current;
  const choice = objects.toParameters(history.dropped);
  const shape = current.isDone && settings.readAspect() ? [["aspect", settings.readAspect()]] : [];
  layers.update(address, current.isDone ? choice : [], current.loaded.objects, findSticker() ? settings.stickerParameters() : shape);
  const followed = new URLSearchParams([...shape, ...choice, ["hide", settings.hidesObject()]]);
  layers.viewports.request(shape.length ? `${address}/timeline?${followed}#${current.loaded.timeline}` : null);
  if (!renderer.frame.canvas.width) return showHelp();
  const view = $("compare").ariaPressed === "true" ? "original" : selected("view") === "cutout" ? "cutout" : settings.shownFormat();
  const isResult = view === "cutout" && selected("tool") === "move"; // corrections need the frame where it is
  const frame = [Math.round(job.height * renderer.frameAspect), job.height];
  const viewport = layers.viewports.boxes[preview.index];
  const sparesBars = !(view === "cutout" && settings.hidesObject()) && !(isResult && (settings.isSticker() || viewport));
  layers.area = (sparesBars && current.pictures[preview.index]) || WHOLE;
  layers.replacesBars = current.blurred.has(preview.index) && settings.replacesBackground();
  const placement = isResult ? layers.placeFrame(preview.index, frame, findSticker()) : null;
  renderer.place(placement);
  const size = [renderer.width, renderer.height];
  const findObjectBox = () => findWithin((isResult && viewport) || WHOLE, renderer.findObjectBox());
  const images = layers.render(preview.index, times?.[preview.index] ?? 0, preview.isPlaying, size, findObjectBox, isResult ? undefined : viewport);
  const seeksRest = input.isAiming && !["remove", "eraser"].includes(selected("tool")); // in it, a faint leftover would be lost
  const showsRest = view === "cutout" && seeksRest && !preview.isPlaying && selected("background") !== "original" && !settings.hidesObject();
  pausedFrame.request(locatePausedFrame(view, isResult));
  renderer.draw({
    view,
    mask: settings.maskSettings(((placement?.box[3] ?? 1) * renderer.height) / job.height),
    layers: settings.layerSettings(renderer.height / (placement?.size ?? frame)[1]),
    background: (selected("background") === "file" && images.background) || settings.readBackground(),
    behind: images.between,
    exact: pausedFrame.image,
    showsRest,
    area: layers.area,
    replacesBars: layers.replacesBars,
  });
  layers.showControls(isResult);
  $("stage").style.setProperty("--aspect", pausedFrame.image ? pausedFrame.image.width / pausedFrame.image.height : size[0] / size[1]);
  $("rest-help").hidden = !showsRest;
  showHelp();
}

function findSticker() {
  return settings.isSticker() ? current.findSticker(settings.findMessenger()) : null;
}

/** Return the address of the frame as it is downloaded, or null while the browser has to draw it. */
function locatePausedFrame(view, isResult) {
  const { preview, history, address, isDone, spread } = current;
  const isMoving = preview.isPlaying || layers.handles.isDragging;
  const lacksLayer = layers.isLoading || $("title-problem").textContent;
  const lacksFrame = isResult && settings.isSticker() && !findSticker()?.has(preview.index);
  if (view === "original" || !isDone || spread || isMoving || lacksLayer || lacksFrame) return null;
  const format = settings.shownFormat();
  const parameters = listParameters(format, isResult && settings.findMessenger() ? { sticker_for: selected("messenger") } : {});
  const shown = parameters.filter(([key]) => isResult || !MOVING_OPTIONS.test(key));
  return `${address}/frames/${preview.index}/${format}?${new URLSearchParams(shown)}#${history.revision}`;
}

/** Show what the tool does, and whether the download differs from the picture. */
function showHelp() {
  const tool = selected("tool");
  const canDrag = tool === "move" && Object.values(layers.handles.boxes).some(Boolean);
  const canRepeat = findRepeatable() !== null;
  const missing = findMissing();
  const isLeftOut = tool === "move" && findSticker()?.has(current.preview.index) === false;
  $("picture-note").textContent = missing ? `Out of date: waiting for ${missing}…` : isLeftOut ? "This frame is not in the sticker." : pausedFrame.problem;
  $("picture-note").classList.toggle("late", missing === EXACT_PICTURE);
  const warning = describeJobWarning();
  if ($("job-warning").textContent !== warning) Object.assign($("job-warning"), { textContent: warning, hidden: !warning });
  $("picture").setAttribute("aria-busy", Boolean(missing));
  const isFinal = current.isDone && !missing && !isLeftOut && !pausedFrame.problem && !$("title-problem").textContent;
  describeTools({ tool, hides: settings.hidesObject(), aimed: input.aimed, canDrag, canRepeat, isFinal });
}

/** Return the warnings about the job that still hold. */
function describeJobWarning() {
  const isMended = (line) => line.includes("no object found") && objects.objects.length > 0;
  const lines = (current.job.warning ?? "").split("\n").filter((line) => !isMended(line));
  return reword(lines.join("\n"));
}

/** Return the name of what the download would have and the picture still lacks, or nothing. */
function findMissing() {
  if (current.isFrameOutdated) return "your change";
  if (layers.title.isLoading) return "the title";
  if (layers.files.some((file) => file.isLoading)) return "your file";
  if (layers.viewports.isLoading || (settings.readAspect() && !current.isDone)) return "the crop";
  if (settings.isSticker() && !current.hasTimeline) return "the sticker's crop";
  return pausedFrame.isLoading ? EXACT_PICTURE : "";
}

function showPlaying() {
  const { isPlaying } = current.preview;
  $("play").classList.toggle("on", isPlaying);
  $("play").setAttribute("aria-label", isPlaying ? "Pause" : "Play");
  strip.showPosition(current.preview.index, isPlaying);
  draw();
  showMarkers();
}

function showSettings() {
  showFont();
  $("picture").setAttribute("aria-label", `Picture: ${selected("view")}`);
  downloads.suggest(settings.shownFormat(), settings.findMessenger() && selected("view") === "cutout" ? selected("messenger") : null);
  draw();
  showCutouts();
}

function showCutouts() {
  const { job, cutoutSource, isUpdating } = current;
  strip.show(cutoutSource, (height) => settings.maskSettings(height / job.height), isUpdating, settings.hidesObject() ? settings.readBackground() : null);
}

function showMarkers() {
  const { job, preview, edits, history, isDone } = current;
  const isHere = ({ frame }) => frame === preview.index;
  const scene = [job.id, isDone, preview.index, preview.isPlaying, selected("tool"), history.revision, history.past.length, edits.pending.length];
  input.show(job.corrections.filter(isHere), edits.pending.filter(isHere), scene.join());
}

/** Show all that follows from the progress of the job and from the edits. */
function showState() {
  const { job, edits, history, spread, isDone, frameCount } = current;
  $("facts").textContent = `${job.width} × ${job.height}, ${frameCount} frames, ${+job.fps.toFixed(2)} fps`;
  $("job-progress").hidden = isDone;
  $("segmented").value = job.progress;
  $("segmented-step").textContent = describeProgress(job);
  for (const id of ["redraw", "download-likely", "more-formats"]) $(id).disabled = !isDone;
  if (isDone) withdrawNotice(NEEDS_ALL_FRAMES);
  $("undo").disabled = !history.past.length && !edits.pending.length;
  $("redo").disabled = !history.future.length;
  if (objects.hides !== settings.hidesObject()) {
    objects.hides = settings.hidesObject();
    current.update(); // hiding has masks of its own
  }
  const toCheck = listChecks();
  $("next-check").hidden = !toCheck.length;

  timeline.setCount(frameCount);
  timeline.showMarks({ check: toCheck });
  bars.show({ corrections: job.corrections, listed: current.listed, shots: objects.shots, frameCount, isCorrecting: edits.pending.length > 0 });
  showCutouts();
  const [messenger, sticker] = [settings.findMessenger(), findSticker()];
  timeline.showReached(isDone ? (spread?.reached ?? (sticker ? [[sticker.first, sticker.last]] : undefined)) : [[0, job.frames_done - 1]]);
  $("messenger-help").textContent = messenger ? `${describeLimits(messenger)}. ${messenger.upload} ${sticker?.describeShortening() ?? ""}` : "Full size and length; the file can be large.";
  draw();
  showMarkers();

  objects.showChoice(history.dropped);
  const count = objects.objects.length;
  $("objects-help").textContent =
    current.loaded.objects === null ? "Objects are listed when all frames are done."
    : count ? describeUnsureShots()
    : `None. Choose ${objects.hides ? "Cover" : "Add"}, and click on a thing in the picture.`;

  const corrections = job.corrections.length;
  const work =
    spread ? `Tracking: ${current.timeLeft || `${Math.floor(100 * spread.progress)} %`}`
    : edits.pending.length ? "Correcting this frame…"
    : current.isUpdating || history.unfinished ? `Updating${current.timeLeft ? `: ${current.timeLeft}` : "…"}`
    : "";
  const text = work || (corrections ? `${corrections} correction${corrections > 1 ? "s" : ""}` : "");
  if ($("correction-state").textContent !== text) $("correction-state").textContent = text;
  $("correction-state").classList.toggle("busy", Boolean(work));
}

/** Return the frames that deserve a look, in order. */
function listChecks() {
  const shots = objects.findUnsureShots(current.history.dropped).map(([first]) => first);
  return [...new Set([...(objects.hides ? current.toCheck : []), ...shots])].sort((a, b) => a - b);
}

function describeUnsureShots() {
  const { length } = objects.findUnsureShots(current.history.dropped);
  if (!length) return "";
  const shots = `${length} marked shot${length > 1 ? "s" : ""}`;
  return `${objects.hides ? "Somebody similar is hidden" : "Your choice was not found"} in ${shots}. If it is the same person, click on them there.`;
}

// --- What the user does -------------------------------------------------------------------------------------

/** Show and store what the user is still typing or dragging; the history gets it when they have finished. */
function takeInput() {
  showSettings();
  saveSettings();
}

/** Take a change of the controls, by the name of one, into the history. */
function changeLook(name) {
  const [earlier, { history }] = [look, current];
  look = settings.readSettings();
  const hasChanged = Object.keys(look).some((key) => !["view", "title-color"].includes(key) && look[key] !== earlier[key]);
  if (hasChanged) showNotice(""); // it was about the earlier look
  if (hasChanged) history.changeLook(earlier, name === "purpose" ? chooseObjects(history.dropped) : history.dropped);
  if (["purpose", "sticker", "messenger", "aspect"].includes(name)) chooseTool(name === "purpose" ? PURPOSES[look.purpose].tool : "move");
  settings.describeSettings();
  showSettings();
  showState();
  saveSettings();
  if (name === "edges" || (name === "purpose" && [look.purpose, earlier.purpose].includes("hide"))) current.update();
}

/** Set the controls to another look, and return the one that they had. */
function swapLook(other) {
  const earlier = settings.readSettings();
  settings.restoreSettings({ ...other, view: earlier.view });
  look = settings.readSettings();
  if (look.purpose !== earlier.purpose) chooseTool(PURPOSES[look.purpose].tool);
  showSettings();
  return earlier;
}

/** Return the choice of objects for the purpose, unless the user has made one: bystanders are hidden too. */
function chooseObjects(dropped) {
  return dropped && dropped.length !== 0 ? dropped : selected("purpose") === "hide" ? [] : null;
}

function chooseTool(tool) {
  document.querySelector(`[name=tool][value=${tool}]`).checked = true;
  if (tool !== "move") strip.toggleSheet(false);
  $("brush-size").hidden = tool !== "brush" && tool !== "eraser";
  $("one-frame-choice").hidden = ["move", "select", "only"].includes(tool);
  draw();
  showMarkers();
}

/** Correct the frame that is shown. */
function correct(change) {
  const { preview, edits } = current;
  preview.seek(preview.index);
  edits.correct({ frame: preview.index, ...describeRange(), ...change });
}

/** Return the limits of a new correction; without any, it lasts as long as the flaw. */
function describeRange() {
  const { index } = current.preview;
  return $("one-frame").checked && !$("one-frame-choice").hidden ? { start: index, end: index } : {};
}

function describeClick(point) {
  const tool = selected("tool");
  return { tool, frame: current.preview.index, range: describeRange(), point, isOnObject: renderer.isObject(...point, tool === "add") };
}

function click(point) {
  const { job, preview, edits } = current;
  const clicked = describeClick(point);
  if (!changesPart(clicked) && job.state !== "done") return showNotice(NEEDS_ALL_FRAMES);
  const pointsOf = (correction) => (changesPart(clicked) ? correction[clicked.tool] : (correction.add ?? correction.remove));
  const isDouble = edits.pending.some((correction) => correction.frame === clicked.frame && `${pointsOf(correction)}` === `${point}`);
  if (!isDouble) edits.click(clicked);
  preview.seek(preview.index);
}

async function examine(point) {
  const canAsk = current?.isDone && !current.preview.isPlaying && !current.edits.pending.length;
  return canAsk ? current.edits.examine(describeClick(point)) : null;
}

/** Return the last click if it may mean something else, and if its tool and its frame are still those of the player. */
function findRepeatable() {
  const { repeatable } = current.edits;
  return repeatable?.tool === selected("tool") && repeatable.frame === current.preview.index ? repeatable : null;
}

/** Show the next meaning of the click that the user aims at, or else replace the last click by its next meaning. */
function chooseOtherShape() {
  if (input.aimed?.meanings.length) input.showNextMeaning();
  else if (findRepeatable()) click(findRepeatable().point);
}

function goToNextCheck() {
  const [toCheck, { preview }] = [listChecks(), current];
  if (!$("next-check").hidden) preview.seek(toCheck.find((frame) => frame > preview.position) ?? toCheck[0]);
}

function toggleOriginal() {
  $("compare").setAttribute("aria-pressed", $("compare").ariaPressed !== "true");
  draw();
}

/** Keep the settings and the history with the job. */
function saveSettings() {
  const { history, storedSettings } = current;
  const others = { looks: settings.readOtherLooks(), dropped: history.dropped, history: history.toJSON(), cutoutColor: strip.color };
  storedSettings.save({ ...settings.readSettings(), ...others });
}

/** Show what another window has changed in the settings. */
function followSettings(changes) {
  if (!Object.keys(changes).length) return;
  const earlier = settings.readSettings();
  settings.openSettings({ ...earlier, looks: settings.readOtherLooks(), ...changes });
  look = settings.readSettings();
  strip.color = changes.cutoutColor ?? strip.color;
  current.history.follow(changes);
  if (look.purpose !== earlier.purpose) chooseTool(PURPOSES[look.purpose].tool);
  showSettings();
  showState();
  if ("dropped" in changes || "edges" in changes) current.update();
}

/** Return the parameters of a result as pairs; its `own` replace those of the settings. */
function listParameters(format, own) {
  const all = [...settings.downloadParameters(NO_BACKGROUND[format]), ...layers.toParameters()];
  const isOfBackground = (key) => own.background && ["defocus", "blend"].includes(key);
  const isReplaced = (key) => key in own || isOfBackground(key) || (own.sticker_for && /^(object_|sticker_side|background|aspect)/.test(key)); // the messenger decides
  const chosen = [...all.filter(([key]) => !isReplaced(key)), ...Object.entries(own)].filter(([key]) => format !== "project" || key === "threshold"); // it stores no others
  return [...chosen, ...objects.toParameters(current.history.dropped, $("objects").checked)];
}

async function describeDownload(format, own) {
  if (own.frame_type) own = { ...own, frame: current.preview.index };
  const { address, job, history } = current;
  const { foreignChanges } = history;
  const checkMasks = async () => {
    await history.refresh();
    if (history.foreignChanges !== foreignChanges) throw new Error(`${CHANGED_ELSEWHERE} Look at them, and download again.`);
  };
  await Promise.all([layers.awaitFiles(), history.queue]); // the download has all that the user has done before
  await layers.title.loading;
  const parameters = new URLSearchParams(listParameters(format, own));
  const results = `${address}/results`;
  const remark = current.findSticker(messengers[own.sticker_for])?.describeShortening() ?? "";
  const url = format === "project" ? `${address}/project` : `${results}/${format}`;
  return { url: `${url}?${parameters}`, results, name: nameDownload(job, own.sticker_for ?? (own.frame_type ? `frame_${own.frame}` : format)), remark, checkMasks };
}
