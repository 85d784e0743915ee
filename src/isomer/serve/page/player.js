// The view of a finished job: its preview, and all that changes what the preview shows.

import { BackgroundFile } from "./background-file.js";
import { CorrectionInput } from "./correction-input.js";
import { Downloads } from "./downloads.js";
import { showNotice } from "./messages.js";
import { ObjectList } from "./objects.js";
import { Playback } from "./playback.js";
import { Renderer } from "./renderer.js";
import { findVideo, saveVideo } from "./saved-videos.js";
import { read, request, sleep } from "./server.js";
import * as settings from "./settings.js";
import { connectShortcuts } from "./shortcuts.js";
import { isVisible, showView } from "./views.js";
import { Zoom } from "./zoom.js";

const POLL_MS = 400;
const THUMBNAIL_HEIGHT = 54;
const $ = (id) => document.getElementById(id);
const selected = (name) => document.querySelector(`[name=${name}]:checked`).value;

const renderer = new Renderer($("canvas"));
const playback = new Playback($("stage"), showFrame, showPlaying);
const zoom = new Zoom($("viewport"), $("picture"));
const objects = new ObjectList($("objects-found"), changeChoices);
const backgroundFile = new BackgroundFile(draw, saveSettings);
const downloads = new Downloads(describeDownload);
const input = new CorrectionInput({
  picture: $("picture"),
  markers: $("markers"),
  tool: () => selected("tool"),
  isObject: (x, y) => renderer.isObject(x, y),
  onCorrection: correct,
  zoom,
});
let current = null; // the job that is open, and what belongs to it alone

/** Load the preview of a job and show the view. */
export async function openPlayer(job, signal) {
  const { times } = await read(`v1/jobs/${job.id}/times`, "json", signal);
  current = { job, times, signal, pending: [], sending: Promise.resolve(), choices: null, isStale: false, isLoading: false };
  Object.assign(current, { clicked: null, still: null, prepared: null, hasOtherObjects: false, saving: Promise.resolve() });
  const { view = "overlay", dropped = null, ...values } = findVideo(job.id)?.settings ?? job.settings;
  settings.restoreSettings(values);
  document.querySelector(`[name=view][value=${view}]`).checked = true;
  $("find-objects").hidden = false;
  objects.clear();
  objects.drop(dropped);
  playback.close();
  $("sound").hidden = true;
  if (dropped?.length) await findObjects(); // some of them may be gone
  await loadPreview(current);
  $("player-name").textContent = $("player-name").title = job.name;
  $("facts").textContent = `${job.width} × ${job.height}, ${times.length} frames, ${+job.fps.toFixed(2)} fps`;
  $("scrub").max = playback.lastFrame;
  document.querySelector("[name=tool][value=auto]").checked = true;
  showNotice(job.warning ?? (renderer.isSupported ? "" : "This browser has no WebGL: results can be downloaded but not shown."));
  showView("player", job.name);
  showChosenView();
  describeCorrections();
  zoom.reset();
  saveVideo(job.id, { thumbnail: renderer.createThumbnail(THUMBNAIL_HEIGHT) });
  playback.play();
  backgroundFile.open(job, signal);
  if (!objects.length) findObjects();
}

export function closePlayer() {
  downloads.cancel();
  playback.close();
  backgroundFile.close();
  current = null;
}

/** Set the controls to what the server describes, and connect them. */
export function connectPlayer(description) {
  settings.offerSettings(description);
  downloads.offer(description);
  settings.connectSettings(draw, changeSetting);
  for (const radio of document.querySelectorAll("[name=view]")) {
    radio.onchange = () => {
      showChosenView();
      saveSettings();
    };
  }
  $("play").onclick = () => playback.toggle();
  $("scrub").oninput = () => playback.seek(Number($("scrub").value));
  $("sound").onclick = toggleSound;
  $("zoom-in").onclick = () => zoom.enlarge();
  $("zoom-out").onclick = () => zoom.reduce();
  $("full-screen").onclick = toggleFullScreen;
  $("find-objects").onclick = findObjects;
  $("redraw").onclick = () => correct({ redraw: true });
  $("undo").onclick = undo;
  $("redo").onclick = redo;
  $("picture").onpointerenter = $("picture").onfocus = $("scrub").onchange = prepareCorrections;
  connectShortcuts(
    {
      " ": () => playback.toggle(),
      ArrowLeft: () => playback.step(-1),
      ArrowRight: () => playback.step(1),
      Home: () => playback.seek(0),
      End: () => playback.seek(playback.lastFrame),
      "+": () => zoom.enlarge(),
      "-": () => zoom.reduce(),
      0: () => zoom.reset(),
      f: toggleFullScreen,
      m: toggleSound,
      "Ctrl+z": undo,
      "Ctrl+Z": redo,
      "Ctrl+y": redo,
    },
    () => isVisible("player"),
  );
}

// --- The picture --------------------------------------------------------------------------------------------

function showFrame(image, index) {
  renderer.setFrame(current?.still?.index === index ? current.still.image : image);
  $("stage").style.setProperty("--aspect", renderer.width / renderer.height);
  $("scrub").value = index;
  $("position").textContent = `${index + 1} / ${playback.lastFrame + 1}`;
  if ($("sound").hidden) $("sound").hidden = !playback.hasSound;
  draw();
  showCorrections();
}

function draw() {
  if (!current) return;
  const { width, height } = renderer;
  const hasFile = selected("view") === "composite" && settings.hasBackgroundFile();
  const image = hasFile ? backgroundFile.render(current.times[playback.index], playback.isPlaying, width, height) : null;
  renderer.draw(selected("view"), settings.maskSettings(height / current.job.height), image ?? settings.backgroundSetting());
}

function showPlaying(isPlaying) {
  $("play").classList.toggle("on", isPlaying);
  $("play").setAttribute("aria-label", isPlaying ? "Pause" : "Play");
}

function showChosenView() {
  const view = selected("view");
  $("background").hidden = view !== "composite";
  $("picture").setAttribute("aria-label", `Picture: ${view}`);
  downloads.suggest(view);
  draw();
}

function toggleSound() {
  playback.toggleSound();
  $("sound").setAttribute("aria-pressed", !playback.isMuted);
}

function toggleFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen();
  else $("stage").requestFullscreen();
}

// --- Choices that the server needs for the preview ----------------------------------------------------------

/** The choices that decide which masks the preview has. */
function readChoices() {
  return { edges: settings.readSettings().edges, dropped: objects.dropped };
}

function previewAddress(opened, path = "") {
  return `v1/jobs/${opened.job.id}/preview${path}?${new URLSearchParams([["edges", readChoices().edges], ...objects.toParameters()])}`;
}

/** Show the frame of a new correction until the whole preview is there, which takes much longer. */
async function loadStill(opened, index) {
  const response = await request(previewAddress(opened, `/${index}`), { signal: opened.signal });
  opened.still = { index, image: await createImageBitmap(await response.blob()) };
  if (opened === current && playback.index === index) showFrame(opened.still.image, index);
}

/** Have the server compute what a click on this frame needs, while the user still looks at it. */
function prepareCorrections() {
  const frame = playback.target ?? playback.index;
  if (!current || current.prepared === frame) return;
  current.prepared = frame;
  request(`v1/jobs/${current.job.id}/corrections/prepare?frame=${frame}`, { method: "POST", signal: current.signal }).catch(() => {});
}

async function loadPreview(opened) {
  const choices = readChoices();
  const address = previewAddress(opened);
  // The first one has to come; later ones are choices, which go back if the server does not answer.
  const preview = opened.choices ? await (await request(`${address}&interruptible=true`, { signal: opened.signal })).blob() : await read(address, "blob", opened.signal);
  opened.signal.throwIfAborted();
  if (!preview.size) {
    await opened.sending; // the correction that interrupted it
    opened.isStale = true;
    return;
  }
  opened.still = null;
  await playback.open(preview, opened.times);
  opened.choices = choices;
}

/** Load the preview again, once more if there are new choices by then; if that fails, go back to those it shows. */
async function changeChoices() {
  const opened = current;
  opened.isStale = true;
  if (opened.isLoading) return;
  opened.isLoading = true;
  describeCorrections();
  if (opened.job.corrections.length) showSpread(opened).catch(() => {}); // errors are those of the preview
  try {
    while (opened.isStale) {
      opened.isStale = false;
      const { clicked } = opened;
      opened.clicked = null;
      if (clicked) await loadStill(opened, clicked.frame);
      if (opened.hasOtherObjects && objects.dropped?.length && !opened.isStale) await findObjects(); // some may be gone
      if (!opened.isStale) await loadPreview(opened);
    }
    if (opened === current && opened.hasOtherObjects) findObjects();
    opened.hasOtherObjects = false;
  } catch (error) {
    if (opened !== current) return;
    const { dropped, ...values } = opened.choices;
    settings.restoreSettings({ ...settings.readSettings(), ...values });
    objects.drop(dropped);
    draw();
    showNotice(`${error.message} Your last choice was taken back.`);
  } finally {
    opened.isLoading = false;
    if (opened === current) {
      describeCorrections();
      saveSettings();
    }
  }
}

/** While the preview is loading, show how far the last correction has spread. */
async function showSpread(opened) {
  while (opened.isLoading) {
    const spread = await (await request(`v1/jobs/${opened.job.id}/corrections/progress`, { signal: opened.signal })).json();
    const text = spread.is_complete ? "Updating…" : `Updating… ${Math.floor(100 * spread.progress)} %`;
    if (opened.isLoading) $("correction-state").textContent = text;
    await sleep(POLL_MS, opened.signal);
  }
}

function changeSetting(id) {
  saveSettings();
  if (id === "edges") changeChoices();
}

/** Keep the settings in this browser, and with the job: the demo has another address, and so other storage, each time. */
function saveSettings() {
  const values = { ...settings.readSettings(), view: selected("view"), dropped: objects.dropped };
  const { id } = current.job;
  saveVideo(id, { settings: values });
  const send = () => request(`v1/jobs/${id}/settings`, { method: "POST", body: JSON.stringify(values), keepalive: true });
  current.saving = current.saving.then(send).catch(console.warn); // the next change sends all of them again
}

async function findObjects() {
  const opened = current;
  const button = $("find-objects");
  button.textContent = "Finding objects…";
  try {
    const { objects: found } = await (await request(`v1/jobs/${opened.job.id}/objects`, { signal: opened.signal })).json();
    if (opened !== current) return;
    objects.show(found, opened.times.length);
    button.hidden = found.length > 0;
    button.textContent = "No object found";
  } catch (error) {
    if (opened !== current) return;
    button.textContent = "Find objects";
    showNotice(error.message);
  }
}

// --- Corrections --------------------------------------------------------------------------------------------

/** Correct the frame that is shown; several corrections are sent one after the other. */
function correct(change) {
  playback.seek(playback.index); // a video that is paused may still go on by some frames
  const correction = { frame: playback.index, ...change };
  const body = JSON.stringify(correction);
  current.pending.push(correction);
  showCorrections();
  changeCorrections("", { method: "POST", body, headers: { "Content-Type": "application/json" } }, () => {
    current.pending.splice(current.pending.indexOf(correction), 1);
  });
}

function undo() {
  if (current.job.corrections.length) changeCorrections("/last", { method: "DELETE" });
}

function redo() {
  if (current.job.undone.length) changeCorrections("/redo", { method: "POST" });
}

function changeCorrections(path, options, onAnswer = () => {}) {
  const opened = current;
  opened.sending = opened.sending.then(async () => {
    try {
      const job = await (await request(`v1/jobs/${opened.job.id}/corrections${path}`, { ...options, signal: opened.signal })).json();
      if (opened !== current) return;
      opened.job = job;
      onAnswer();
      showNotice("");
      const last = job.corrections.at(-1);
      opened.clicked = options.method === "POST" && last.frame === playback.index && !last.redraw ? last : null;
      opened.hasOtherObjects = true;
      changeChoices();
    } catch (error) {
      if (opened !== current) return;
      onAnswer();
      showNotice(`${error.message} The correction was not made.`);
    }
    showCorrections();
    describeCorrections();
  });
}

function showCorrections() {
  const corrections = [...current.job.corrections, ...current.pending];
  input.show(corrections.filter(({ frame }) => frame === playback.index));
}

function describeCorrections() {
  const count = current.job.corrections.length;
  const text = current.isLoading ? "Updating…" : count ? `${count} correction${count > 1 ? "s" : ""}` : "";
  if ($("correction-state").textContent !== text) $("correction-state").textContent = text;
  $("undo").hidden = !count;
  $("redo").hidden = !current.job.undone.length;
}

function describeDownload(format) {
  const { id, name } = current.job;
  const chosen = settings.downloadParameters().filter(([key]) => format !== "project" || key === "threshold"); // it stores no others
  const parameters = new URLSearchParams([...chosen, ...objects.toParameters($("objects").checked)]);
  const results = `v1/jobs/${id}/results`;
  const url = format === "project" ? `v1/jobs/${id}/project` : `${results}/${format}`;
  return { url: `${url}?${parameters}`, results, name: `${name.replace(/\.[^.]*$/, "")}_${format}` };
}
