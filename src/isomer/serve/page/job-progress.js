// The view of a job that is uploaded or waits for its first frame.

import { formatDuration } from "./format-time.js";
import { RefusedError, read, sleep } from "./server.js";
import { showView } from "./views.js";

const POLL_MS = 400;
const MIN_FRAMES = 5; // before the speed says how long it takes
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
  for (;;) {
    const job = await read(`v1/jobs/${id}`, "json", signal);
    if (job.error) throw new RefusedError(422, job.error);
    if (job.state === "done" || onJob(job)) return job;
    await sleep(POLL_MS, signal);
  }
}

/** Show the progress of a job until it has a frame, and return it. */
export function awaitFirstFrame(id, signal) {
  return followJob(id, signal, ({ name, state, position, progress, frames_done: done }) => {
    if (name) $("work-name").textContent = name;
    if (state === "queued") showProgress(null, "Waiting", `number ${position} in the queue`);
    else showProgress(progress || null, progress ? "Looking for the object" : "Starting");
    return state === "running" && done > 0;
  });
}

/** Say how far a job with frames is. */
export function describeProgress({ frames_done: done, frames_total: total, frames_per_second: rate }) {
  if (!total) return `Frame ${done}`;
  if (done >= total) return "Finishing…";
  return `Frame ${done} of ${total}${rate && done >= MIN_FRAMES ? `, ${formatDuration((total - done) / rate)} left` : ""}`;
}
