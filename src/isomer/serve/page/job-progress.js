// The view of a job that is uploaded or segmented.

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

/** Poll a job until it is done and return it. */
export async function followJob(id, signal) {
  for (;;) {
    const job = await read(`v1/jobs/${id}`, "json", signal);
    if (job.state === "done") return job;
    if (job.error) throw new RefusedError(422, job.error);
    if (job.name) $("work-name").textContent = job.name;
    describeJob(job);
    await sleep(POLL_MS, signal);
  }
}

function describeJob({ state, position, progress, frames_done: done, frames_total: total, frames_per_second: rate }) {
  if (state === "queued") return showProgress(null, "Waiting", `number ${position} in the queue`);
  if (!done) return progress ? showProgress(progress, "Reading the video") : showProgress(null, "Starting");
  const remaining = rate && total && done >= MIN_FRAMES ? `, ${formatDuration((total - done) / rate)} left` : "";
  const count = total ? `frame ${done} of ${total}` : `frame ${done}`;
  showProgress(total ? progress : null, "Finding the object", count + remaining);
}
