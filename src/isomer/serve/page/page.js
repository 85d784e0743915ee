// Starts the page, and leads from a file to its result. The address names the job that is shown: "#" and its ID.

import { confirmDeletion } from "./confirm-deletion.js";
import { Countdown } from "./countdown.js";
import { measureTime } from "./expected-time.js";
import { awaitFirstFrame, showProgress, showUpload, showWork } from "./job-progress.js";
import { showConnection, showNotice } from "./messages.js";
import { offerMessengers } from "./messengers.js";
import { NOT_FOR_STICKERS, closePlayer, connectPlayer, openPlayer, takeBackground } from "./player.js";
import { findVideo, forgetVideo, saveVideo } from "./saved-videos.js";
import { read, request } from "./server.js";
import { selected } from "./settings.js";
import { offerChoices, showSetup } from "./setup.js";
import { connectStart, showStart } from "./start.js";
import { offerTerms } from "./terms.js";
import { uploadVideo } from "./upload.js";
import { isVisible, showView } from "./views.js";

const $ = (id) => document.getElementById(id);
let visit = new AbortController(); // ends what belongs to the view before
let newJob = null; // the ID of the job that this window has submitted, until it is opened
let photograph = null; // that was dropped for the new job's background

/** Leave the view that is shown, and everything that it waits for. */
function leave() {
  visit.abort();
  visit = new AbortController();
  closePlayer();
  showNotice("");
  showConnection(true); // the next view finds out for itself
  for (const dialog of document.querySelectorAll("dialog[open]:not(#token-dialog)")) dialog.close();
  return visit.signal;
}

/** Show what the address names. */
function showAddress() {
  const signal = leave();
  const id = location.hash.slice(1);
  if (id !== newJob) photograph = null;
  if (id) {
    attempt(signal, () => openJob(id, signal), showAddress);
  } else {
    showUpload(null);
    showStart(signal);
  }
}

/** Add an address to the browser's history. It takes the place of a view that is only passed, so Back skips that. */
function enter(address, isPassing = false) {
  history[history.state?.isPassing ? "replaceState" : "pushState"]({ isPassing }, "", address);
}

function goTo(address) {
  enter(address);
  showAddress();
}

/** Leave the view for a new video. It has no job yet, and Back leads from it to the start page. */
function beginVideo() {
  if (location.hash) enter(location.pathname);
  enter(location.pathname, true);
  photograph = null;
  return leave();
}

const goHome = () => goTo(location.pathname);

/** Do something that may fail; then say why, and offer to try it again. */
async function attempt(signal, action, retry = () => attempt(signal, action)) {
  try {
    await action();
  } catch (error) {
    if (signal.aborted) return;
    console.error(error);
    $("reason").textContent = error.message;
    $("retry").onclick = retry;
    showView("failure");
  }
}

async function openJob(id, signal) {
  const cancel = () => cancelJob(id);
  showWork("", id === newJob ? cancel : goHome); // until the page shows work on an earlier job, only connecting is canceled
  newJob = null;
  const job = await awaitFirstFrame(id, signal, cancel);
  await description;
  signal.throwIfAborted();
  showUpload(null);
  saveVideo(id, { name: job.name, quality: job.quality });
  const isDone = openPlayer(job, signal, cancel);
  if (photograph) takeBackground(photograph);
  photograph = null;
  await isDone;
  const { isThorough, isProject } = findVideo(id) ?? {};
  if (!job.names && !isThorough && !isProject && job.attempts === 1) saveVideo(id, measureTime(job));
}

/** Stop a job and delete it. Ask first if it has been corrected, has just finished, or the server does not tell. */
async function cancelJob(id) {
  const job = await request(`v1/jobs/${id}`).then((response) => response.json(), console.error);
  const mayLoseWork = !job || job.state === "done" || job.corrections.length > 0;
  if (mayLoseWork && !(await confirmDeletion(job?.name ?? "this video"))) return;
  forgetVideo(id);
  history.replaceState(null, "", location.pathname); // Back would lead to the deleted job
  showAddress();
  request(`v1/jobs/${id}`, { method: "DELETE" }).catch(console.error);
}

/** Upload a video, with the files of its project if there are any, and open its job. */
async function submit(file, parameters, signal, project = []) {
  showWork(file.name, goHome);
  showUpload(file);
  await read("metrics", "blob", signal); // asks for the token, if there is one, before anything is sent
  const countdown = new Countdown();
  const showSent = (fraction) => {
    if (fraction < 1) showProgress(fraction, "Uploading", countdown.describe(fraction) || `${Math.round(100 * fraction)} %`);
    else showProgress(null, "Checking");
  };
  const job = await uploadVideo(file, project, parameters, showSent, signal);
  if (signal.aborted) return;
  const kind = { isThorough: Boolean(parameters.hide), hasPoint: Boolean(parameters.at), isProject: project.length > 0 };
  saveVideo(job.id, { name: job.name, quality: job.quality, purpose: selected("purpose"), ...kind });
  newJob = job.id;
  goTo(`#${job.id}`);
}

/** Make a photograph the background of the video, as soon as that is shown. */
function takePhotograph(file) {
  if (isVisible("player")) return takeBackground(file);
  photograph = selected("purpose") === "sticker" ? null : file;
  showNotice(photograph ? `${file.name} will be the background.` : NOT_FOR_STICKERS);
}

function openFile(file, project) {
  const signal = beginVideo();
  if (project.length) attempt(signal, () => submit(file, {}, signal, project));
  else showSetup(file, (parameters) => attempt(signal, () => submit(file, parameters, signal)), signal);
}

function openExample(address) {
  const signal = beginVideo();
  const name = address.split("/").pop();
  attempt(signal, async () => {
    showWork(name, goHome);
    await submit(new File([await read(address, "blob", signal)], name), {}, signal);
  });
}

// The first request needs the token, so that the page asks for it now and not after an upload.
const description = read("v1/server", "json").then(async (server) => {
  const described = await read("openapi.json", "json");
  offerTerms(server);
  offerMessengers(server);
  offerChoices(described);
  connectPlayer(described);
});
connectStart(openFile, openExample, takePhotograph);
for (const link of document.querySelectorAll("[data-home]")) {
  link.onclick = (event) => {
    event.preventDefault(); // the page stays loaded
    goHome();
  };
}
$("local").hidden = !["localhost", "127.0.0.1", "[::1]"].includes(location.hostname);
addEventListener("popstate", showAddress);
showAddress();
