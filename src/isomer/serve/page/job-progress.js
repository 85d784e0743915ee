// The view of a job that is uploaded or waits for its first frame.

import { expectSeconds } from "./expected-time.js";
import { formatDuration } from "./format-time.js";
import { findVideo } from "./saved-videos.js";
import { RefusedError, read, sleep } from "./server.js";
import { showView } from "./views.js";
import { reword } from "./wording.js";

const POLL_MS = 400;
const $ = (id) => document.getElementById(id);

/** Show the view for a video; `onCancel` is called if the user cancels. */
export function showWork(name, onCancel) {
  $("work-name").textContent = name || "Your video";
  $("cancel").onclick = onCancel;
  showProgress(null, "Connecting");
  showView("work", name);
}

/** Show how far a step is, as a fraction, or null if nobody knows. */
export function showProgress(fraction, step, detail = "") {
  if (fraction === null) $("progress").removeAttribute("value");
  else $("progress").value = fraction;
  if ($("step").textContent !== step) $("step").textContent = step; // screen readers announce the step, not each frame
  $("step-detail").textContent = detail;
}

/** Play the user's file while there is no frame of the result; null for none. */
export function showUpload(file) {
  const video = $("work-video");
  URL.revokeObjectURL(video.src);
  video.hidden = true;
  video.onloadeddata = () => (video.hidden = false);
  if (file) video.src = URL.createObjectURL(file);
  else video.removeAttribute("src");
  video.load();
}

/** Poll a job until it is done, or until `onJob(job)` returns true, and return it. */
export async function followJob(id, signal, onJob) {
  let job;
  const forgetTimeLeft = () => job && onJob({ ...job, seconds_left: null });
  for (;;) {
    job = await read(`v1/jobs/${id}`, "json", signal, forgetTimeLeft);
    if (job.error) throw new RefusedError(422, reword(job.error));
    if (job.state === "done" || onJob(job)) return job;
    await sleep(POLL_MS, signal);
  }
}

/** Show the progress of a job until it has a frame, and return it. While that is shown, Cancel calls `onCancel`. */
export function awaitFirstFrame(id, signal, onCancel) {
  const { isProject, isThorough } = findVideo(id) ?? {};
  let start; // of the work, in milliseconds of this page
  return followJob(id, signal, (job) => {
    const { name, state, position, progress, frames_done: done } = job;
    if (state === "running" && done > 0) return true;
    $("cancel").onclick = onCancel;
    if (name) $("work-name").textContent = name;
    if (state === "queued") showProgress(null, "Waiting", `number ${position} in the queue`);
    else if (isProject) showProgress(progress || null, "Opening the project");
    else if (progress) showProgress(progress, describeStep(job), describeTimeLeft(job));
    else showExpected(job, isThorough, (performance.now() - (start ??= performance.now())) / 1000);
    return false;
  });
}

/** Show how far a job is by the time that it has run, in seconds. The server counts nothing until the subject is found. */
function showExpected(job, isThorough, seconds) {
  const { first, total } = expectSeconds(job.quality, job.frames_total ?? 0, isThorough);
  const fraction = Math.min(seconds, first) / total || 0;
  const detail = seconds < first ? `about ${formatDuration(total - seconds)} left` : `${formatDuration(seconds)} so far`;
  showProgress(fraction, describeStep(job), job.frames_total ? detail : "");
}

/** Say how far a job with frames is. */
export function describeProgress(job) {
  const { step, frames_done: done, frames_total: total } = job;
  const text = step === "segmenting" ? `Segmenting frame ${done}${total ? ` of ${total}` : ""}` : describeStep(job);
  return [text, describeTimeLeft(job)].filter(Boolean).join(", ");
}

/** Name the step of a job, or of a result that is being written. */
export function describeStep({ step }) {
  return step ? step[0].toUpperCase() + step.slice(1) : "Starting";
}

/** Return such a text as "8 s left" for a job or a result; nothing while the server does not know it. */
export function describeTimeLeft({ seconds_left: seconds }) {
  return seconds ? `${formatDuration(seconds)} left` : "";
}
