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

const MAX_LISTED_FRAMES = 600; // of a video whose objects are looked for unasked
const POLL_MS = 1000;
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
  Object.assign(current, { clicked: null, still: null, isPrepared: false, hasOtherObjects: false });
  const { view = "overlay", dropped = [], ...values } = findVideo(job.id)?.settings ?? {};
  settings.restoreSettings(values);
  document.querySelector(`[name=view][value=${view}]`).checked = true;
  objects.clear();
  objects.drop(dropped);
  playback.close();
  $("sound").hidden = true;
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
  $("find-objects").hidden = false;
  if (times.length <= MAX_LISTED_FRAMES) findObjects();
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
  $("picture").onpointerenter = $("picture").onfocus = prepareCorrections;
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
  const { threshold, edges } = settings.readSettings();
  return { threshold, edges, dropped: [...objects.dropped] };
}

function choiceParameters({ threshold, edges, dropped }) {
  return [["threshold", threshold], ["edges", edges], ...dropped.map((id) => ["drop", id])];
}

function previewAddress(opened, path = "") {
  return `v1/jobs/${opened.job.id}/preview${path}?${new URLSearchParams(choiceParameters(readChoices()))}`;
}

/** Show the frame of a new correction until the whole preview is there, which takes much longer. */
async function loadStill(opened, index) {
  const response = await request(previewAddress(opened, `/${index}`), { signal: opened.signal });
  opened.still = { index, image: await createImageBitmap(await response.blob()) };
  if (opened === current && playback.index === index) showFrame(opened.still.image, index);
}

/** With its first frame the server reads what corrections need, so that the first click is as quick as later ones. */
function prepareCorrections() {
  if (!current || current.isPrepared || current.times.length > MAX_LISTED_FRAMES) return;
  current.isPrepared = true;
  request(previewAddress(current, `/${playback.index}`), { signal: current.signal }).catch(() => {});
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
  if (opened.job.corrections.length) showRedrawing(opened).catch(() => {}); // errors are those of the preview
  try {
    while (opened.isStale) {
      opened.isStale = false;
      const { clicked } = opened;
      opened.clicked = null;
      if (clicked) await loadStill(opened, clicked.frame);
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

/** While the preview is loading, show how far the server is with redrawing a shot. */
async function showRedrawing(opened) {
  while (opened.isLoading) {
    await sleep(POLL_MS, opened.signal);
    if (!opened.job.corrections.at(-1)?.redraw) continue;
    const files = await (await request(`v1/jobs/${opened.job.id}/results`, { signal: opened.signal })).json();
    const file = files.find(({ frames_total }) => frames_total);
    if (file && opened.isLoading) $("correction-state").textContent = `Redrawing: ${Math.floor((100 * file.frames_done) / file.frames_total)} %`;
  }
}

function changeSetting(id) {
  saveSettings();
  if (id === "edges") changeChoices();
  if (id === "threshold") changeThreshold();
}

/** Another threshold can give other objects, so all of them are in again. */
function changeThreshold() {
  const needsPreview = objects.dropped.size > 0 || current.job.corrections.length > 0;
  const isListed = objects.length > 0;
  if (isListed || objects.dropped.size > 0) objects.clear();
  if (needsPreview) changeChoices();
  if (isListed) findObjects();
}

function saveSettings() {
  const values = { ...settings.readSettings(), view: selected("view"), dropped: [...objects.dropped] };
  saveVideo(current.job.id, { settings: values });
}

async function findObjects() {
  const opened = current;
  const button = $("find-objects");
  button.textContent = "Finding objects…";
  try {
    const { threshold } = readChoices();
    const { objects: found } = await (await request(`v1/jobs/${opened.job.id}/objects?threshold=${threshold}`, { signal: opened.signal })).json();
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
      opened.clicked = last?.frame === playback.index && !last.redraw ? last : null;
      opened.hasOtherObjects = objects.length > 0;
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
}

function describeDownload(format) {
  const { id, name } = current.job;
  const parameters = new URLSearchParams([...settings.downloadParameters(), ...[...objects.dropped].map((dropped) => ["drop", dropped])]);
  const results = `v1/jobs/${id}/results`;
  const url = format === "project" ? `v1/jobs/${id}/project` : `${results}/${format}`;
  return { url: `${url}?${parameters}`, results, name: `${name.replace(/\.[^.]*$/, "")}_${format}` };
}
