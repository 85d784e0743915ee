// What is chosen before a video is uploaded: the part of it or of its picture, and the quality, each with the time that it takes.

import { expectSeconds } from "./expected-time.js";
import { offerCrop, readCrop, readPoint, showPoint } from "./first-frame.js";
import { formatDuration, formatPosition } from "./format-time.js";
import { selected } from "./settings.js";
import { showView } from "./views.js";

const RELATIVE_TEXT = { fast: "less steady", default: "for most videos", best: "for hard ones" };
const FRAMES_PER_SECOND = 30; // of most videos; browsers do not tell that of a file
const MIN_SECONDS = 0.5; // of a part
const $ = (id) => document.getElementById(id);

/** Offer the quality presets and names as the server describes them. */
export function offerChoices({ paths, components }) {
  const described = Object.fromEntries(paths["/v1/jobs"].post.parameters.map((parameter) => [parameter.name, parameter]));
  const { schema, description } = described.quality;
  const labels = components.schemas.QualityName.enum.map((quality) => {
    const label = document.createElement("label");
    label.innerHTML = `<input type="radio" name="quality" value="${quality}"><b>${quality}</b> <small></small>`;
    label.firstChild.checked = quality === schema.default;
    return label;
  });
  $("qualities").append(...labels);
  $("qualities").title = description;
  $("qualities").hidden = false;
  $("names").checked = described.names.schema.default;
}

/** Show a file with what can be chosen; `onBegin` receives the parameters of its upload. */
export function showSetup(file, onBegin, signal) {
  const video = $("setup-video");
  const address = URL.createObjectURL(file);
  $("setup-picture").hidden = false;
  $("range").hidden = true;
  showPoint(null);
  video.src = address;
  video.onerror = () => ($("setup-picture").hidden = true); // the server reads more formats than the browser
  video.onloadedmetadata = () => {
    offerRange(video.duration);
    offerCrop(video);
  };
  signal.addEventListener("abort", () => {
    video.onerror = null;
    video.removeAttribute("src");
    video.load(); // stops it and frees the file
    URL.revokeObjectURL(address);
  });
  $("begin").onclick = () => {
    video.pause();
    onBegin(readParameters());
  };
  describeTimes(NaN);
  $("setup-name").textContent = file.name;
  showView("setup", file.name);
}

/** Let the user choose the first and the last second; the video shows the one that is moved. */
function offerRange(duration) {
  const [start, end] = [$("range-start"), $("range-end")];
  describeTimes(duration);
  if (!Number.isFinite(duration)) return;
  start.max = end.max = Math.floor(10 * duration) / 10; // a multiple of the step
  [start.value, end.value] = [0, end.max];
  start.oninput = () => {
    start.value = Math.min(start.value, end.value - MIN_SECONDS);
    showPoint(null); // it was of another frame
    show(start);
  };
  end.oninput = () => {
    end.value = Math.max(end.value, Number(start.value) + MIN_SECONDS);
    show(end);
  };
  end.onchange = () => ($("setup-video").currentTime = start.value); // a click means the first frame
  $("purposes").onchange = () => describeTimes(end.value - start.value);
  const show = (moved) => {
    for (const control of [start, end]) control.nextElementSibling.textContent = formatPosition(control.value);
    if (moved) $("setup-video").currentTime = moved.value;
    describeTimes(end.value - start.value);
  };
  show(null);
  $("range").hidden = duration < 2 * MIN_SECONDS;
}

function readParameters() {
  const at = readPoint();
  const parameters = at ? { at, names: false } : { names: $("names").checked };
  if (selected("purpose") === "hide") parameters.hide = true;
  const quality = document.querySelector("[name=quality]:checked")?.value;
  if (quality) parameters.quality = quality;
  const crop = $("setup-picture").hidden ? "" : readCrop($("setup-video"));
  if (crop) parameters.crop = crop;
  if (!$("range").hidden) {
    const [start, end] = [$("range-start"), $("range-end")];
    if (start.value > 0) parameters.start = start.value;
    if (Number(end.value) < Number(end.max)) parameters.end = end.value;
  }
  return parameters;
}

function describeTimes(seconds) {
  for (const label of document.querySelectorAll("#qualities label")) {
    label.querySelector("small").textContent = describeTime(label.firstChild.value, seconds * FRAMES_PER_SECOND);
  }
}

/** Estimate the time; without the length of the video, compare in words. */
function describeTime(quality, frames) {
  const time = frames && `about ${formatDuration(expectSeconds(quality, frames, selected("purpose") === "hide").total)}`;
  return [RELATIVE_TEXT[quality], time].filter(Boolean).join(", ");
}
