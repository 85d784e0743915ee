// The view of a result: it connects the controls with the job that is open, and draws that.

import { BackgroundFile } from "./background-file.js";
import { CorrectionInput } from "./correction-input.js";
import { Downloads } from "./downloads.js";
import { nameDownload } from "./formats.js";
import { describeProgress } from "./job-progress.js";
import { showNotice } from "./messages.js";
import { ObjectList } from "./objects.js";
import { OpenJob } from "./open-job.js";
import { Renderer } from "./renderer.js";
import { findVideo, saveVideo } from "./saved-videos.js";
import { request } from "./server.js";
import * as settings from "./settings.js";
import { connectShortcuts } from "./shortcuts.js";
import { SoftCutout } from "./soft-cutout.js";
import { Timeline } from "./timeline.js";
import { isVisible, showView } from "./views.js";
import { Zoom } from "./zoom.js";

const TOOL_HELP = {
  select: "Click a thing to keep or drop it; again for more or less.",
  only: "Click the one thing to keep; again for more or less.",
  part: "Click a part to add or remove it; again for more or less.",
  brush: "Paint what is missing.",
  eraser: "Paint over what is too much.",
  box: "Drag a box around the whole object.",
};
const $ = (id) => document.getElementById(id);
const { selected } = settings;

const renderer = new Renderer($("canvas"));
const zoom = new Zoom($("viewport"), $("picture"));
const timeline = new Timeline((index) => current.preview.seek(index));
const objects = new ObjectList($("objects-found"), (id) => current.edits.toggle(id));
const backgroundFile = new BackgroundFile({ name: "background", prompt: "Choose a picture or video", fit: "cover", onDraw: draw, onChange: takeFile });
const behindFile = new BackgroundFile({ name: "behind", prompt: "Put a picture behind it", fit: "contain", onDraw: draw, onChange: takeBehind });
const softCutout = new SoftCutout(draw);
const downloads = new Downloads(describeDownload);
const input = new CorrectionInput({
  picture: $("picture"),
  markers: $("markers"),
  tool: () => selected("tool"),
  radius: () => Number($("brush-size").value),
  findOutline,
  onBegin: () => current.preview.seek(current.preview.index),
  onCorrection: correct,
  onClick: click,
  onAim: draw,
  zoom,
});
let current = null; // the job that is open
let saving = Promise.resolve(); // of settings, one after the other

/** Show a job that has its first frame; resolves when it is done. `onCancel` is called if the user cancels it. */
export async function openPlayer(job, signal, onCancel) {
  const { dropped = null, ...values } = findVideo(job.id)?.settings ?? job.settings;
  settings.restoreSettings(values);
  objects.show([]);
  renderer.clear();
  backgroundFile.open(job, signal);
  behindFile.open(job, signal);
  const edges = () => selected("edges");
  const callbacks = { onFrame: showFrame, onPlaying: showPlaying, onState: showState, onEdit: saveSettings };
  current = new OpenJob({ job, dropped, signal, objects, timeline, edges, container: $("stage"), ...callbacks });
  $("player-name").textContent = $("player-name").title = job.name;
  $("use").textContent = job.free_weights ? "Made with weights that allow paid work." : "Made with weights that may rule out paid work.";
  $("stage").style.setProperty("--aspect", job.width / job.height);
  $("stop-job").onclick = onCancel;
  $("sound").hidden = true;
  $("position").textContent = "";
  $("compare").setAttribute("aria-pressed", false);
  showView("player", job.name);
  zoom.reset();
  const thumbnailCount = timeline.reset(job.width / job.height);
  chooseTool("select");
  showSettings();
  showState();
  if (!renderer.isSupported) showNotice("This browser has no WebGL: results can be downloaded but not shown.");
  await current.start(thumbnailCount);
  if (job.warning) showNotice(job.warning);
}

export function closePlayer() {
  downloads.cancel();
  backgroundFile.close();
  behindFile.close();
  softCutout.request(null);
  current = null;
}

/** Set the controls to what the server describes, and connect them. */
export function connectPlayer(description) {
  settings.offerSettings(description);
  downloads.offer(description);
  settings.connectSettings(showSettings, (name) => {
    saveSettings();
    if (name === "edges") current.update();
  });
  $("tools").onchange = () => chooseTool(selected("tool"));
  $("behind-remove").onclick = () => {
    behindFile.remove();
    takeBehind();
    $("behind-upload").focus();
  };
  $("redraw").onclick = () => correct({ redraw: true });
  $("picture").onpointerenter = $("picture").onfocus = $("timeline").onpointerup = () => current.prepareClicks();
  const actions = [ // the button, the keys, and what they do
    ["play", [" "], () => current.preview.toggle()],
    ["undo", ["Ctrl+z"], () => current.edits.undo()],
    ["redo", ["Ctrl+Z", "Ctrl+y"], () => current.edits.redo()],
    ["next-doubt", ["n"], goToNextDoubt],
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
    [null, ["["], () => $("brush-size").stepDown()],
    [null, ["]"], () => $("brush-size").stepUp()],
    ...Object.entries({ v: "select", k: "only", p: "part", b: "brush", e: "eraser", r: "box" }).map(([key, tool]) => [null, [key], () => chooseTool(tool)]),
  ];
  for (const [id, , action] of actions) if (id) $(id).onclick = action;
  connectShortcuts(Object.fromEntries(actions.flatMap(([, keys, action]) => keys.map((key) => [key, action]))), () => isVisible("player"));
}

// --- What is shown ------------------------------------------------------------------------------------------

function showFrame(image) {
  const { index, video } = current.preview;
  renderer.setFrame(image);
  $("stage").style.setProperty("--aspect", renderer.width / renderer.height);
  $("position").textContent = `${index + 1} / ${current.frameCount}`;
  if (video.hasSound) $("sound").hidden = false;
  $("sound").setAttribute("aria-pressed", !video.isMuted);
  timeline.showPosition(index);
  if (!current.isDone) timeline.addThumbnail(index, image, renderer.width, renderer.height);
  draw();
  showMarkers();
}

function draw() {
  if (!current) return;
  const { job, preview, edits, times } = current;
  const view = $("compare").ariaPressed === "true" ? "original" : settings.shownFormat().replace("composite", "cutout");
  const scale = renderer.height / job.height;
  const layers = settings.layerSettings(job, scale);
  const showsEdges = view === "matte" || (view === "cutout" && !layers.hidesObject);
  const isSoft = showsEdges && selected("edges") === "matte" && current.isDone && !preview.isPlaying && !current.spread;
  const query = new URLSearchParams([...settings.maskParameters(), ...objects.toParameters(edits.dropped)]);
  softCutout.request(isSoft ? `${current.address}/cutout/${preview.index}?${query}#${edits.revision}` : null);
  const render = (file) => view === "cutout" && file.render(times?.[preview.index] ?? 0, preview.isPlaying, renderer.width, renderer.height);
  renderer.draw({
    view,
    mask: settings.maskSettings(scale),
    layers,
    background: (selected("background") === "file" && render(backgroundFile)) || settings.readBackground(),
    behind: render(behindFile),
    cutout: softCutout.image,
    showsRest: input.isAiming && !preview.isPlaying,
  });
}

function showPlaying() {
  const { isPlaying } = current.preview;
  $("play").classList.toggle("on", isPlaying);
  $("play").setAttribute("aria-label", isPlaying ? "Pause" : "Play");
  draw();
  showMarkers();
}

function showSettings() {
  $("picture").setAttribute("aria-label", `Picture: ${selected("view")}`);
  downloads.suggest(settings.shownFormat());
  draw();
}

function showMarkers() {
  const { job, preview, edits, isDone } = current;
  const isHere = ({ frame }) => frame === preview.index;
  const scene = [job.id, isDone, preview.index, preview.isPlaying, selected("tool"), edits.revision, edits.past.length, edits.pending.length];
  input.show(job.corrections.filter(isHere), edits.pending.filter(isHere), scene.join());
}

/** Show all that follows from the progress of the job and from the edits. */
function showState() {
  const { job, edits, spread, isDone, frameCount } = current;
  $("facts").textContent = `${job.width} × ${job.height}, ${frameCount} frames, ${+job.fps.toFixed(2)} fps`;
  $("job-progress").hidden = isDone;
  $("segmented").value = job.progress;
  $("segmented-step").textContent = describeProgress(job);
  $("redraw").disabled = $("behind-upload").disabled = document.querySelector("[name=background][value=file]").disabled = !isDone;
  $("undo").disabled = !edits.past.length && !edits.pending.length;
  $("redo").disabled = !edits.future.length;
  $("next-doubt").hidden = !current.doubtful.length;

  timeline.setCount(frameCount);
  timeline.showMarks({ correction: [...new Set(job.corrections.map(({ frame }) => frame))] });
  timeline.showReached(isDone ? spread?.reached : [[0, job.frames_done - 1]]);
  showMarkers();

  objects.showChoice(edits.dropped);
  const count = objects.objects.length;
  $("objects-help").textContent =
    current.loaded.objects === null ? "They appear when all frames are done."
    : count ? ""
    : "None. Click on a thing in the picture to keep it.";

  const corrections = job.corrections.length;
  const work =
    spread ? `Tracking: ${Math.floor(100 * spread.progress)} %`
    : edits.pending.length ? "Correcting this frame…"
    : current.isUpdating ? "Updating…"
    : "";
  const text = work || (corrections ? `${corrections} correction${corrections > 1 ? "s" : ""}` : "");
  if ($("correction-state").textContent !== text) $("correction-state").textContent = text;
  $("correction-state").classList.toggle("busy", Boolean(work));
}

// --- What the user does -------------------------------------------------------------------------------------

function takeFile() {
  showSettings();
  saveSettings();
}

function takeBehind() {
  settings.showBehind();
  takeFile();
}

function chooseTool(tool) {
  document.querySelector(`[name=tool][value=${tool}]`).checked = true;
  $("tool-help").textContent = TOOL_HELP[tool];
  $("brush-size").hidden = tool !== "brush" && tool !== "eraser";
  draw();
  showMarkers();
}

/** Correct the frame that is shown. */
function correct(change) {
  const { preview, edits } = current;
  preview.seek(preview.index);
  edits.correct({ frame: preview.index, ...change });
}

function describeClick(point) {
  return { tool: selected("tool"), frame: current.preview.index, point, isOnObject: renderer.isObject(...point) };
}

function click(point) {
  const { preview, edits } = current;
  if (selected("tool") === "only" && current.job.state !== "done") return showNotice("You can keep one thing when all frames are done.");
  edits.click(describeClick(point));
  preview.seek(preview.index);
}

async function findOutline(point) {
  const canAsk = current?.isDone && !current.preview.isPlaying && !current.edits.pending.length;
  return canAsk ? current.edits.outline(describeClick(point)) : null;
}

function goToNextDoubt() {
  const { doubtful, preview } = current;
  if (!doubtful.length) return;
  const number = preview.isPlaying ? -1 : doubtful.indexOf(preview.position);
  preview.seek(doubtful[(number + 1) % doubtful.length]);
}

function toggleOriginal() {
  $("compare").setAttribute("aria-pressed", $("compare").ariaPressed !== "true");
  draw();
}

/** Keep the settings in this browser, and with the job, for other browsers and addresses. */
function saveSettings() {
  const values = { ...settings.readSettings(), dropped: current.edits.dropped };
  const { address, job } = current;
  saveVideo(job.id, { settings: values });
  const send = () => request(`${address}/settings`, { method: "POST", body: JSON.stringify(values), keepalive: true });
  saving = saving.then(send).catch(console.warn); // the next change sends all of them again
}

function describeDownload(format) {
  const { address, job, edits } = current;
  const chosen = settings.downloadParameters().filter(([key]) => format !== "project" || key === "threshold"); // it stores no others
  const parameters = new URLSearchParams([...chosen, ...objects.toParameters(edits.dropped, $("objects").checked)]);
  const results = `${address}/results`;
  const url = format === "project" ? `${address}/project` : `${results}/${format}`;
  return { url: `${url}?${parameters}`, results, name: nameDownload(job.name, format) };
}
