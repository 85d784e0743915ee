// The controls that decide how the result looks and what is downloaded.

import { messengers } from "./messengers.js";
import { PURPOSES, arrangeControls, guessPurpose } from "./purposes.js";

const $ = (id) => document.getElementById(id);
const options = [...document.querySelectorAll("[data-option]")]; // controls with the names of the server's parameters
const look = [...["invert", "outline", "outline-color", "outline-width", "sticker", "title", "title-color", "color", "defocus", "blend"].map($), ...$("stored").children];
const controls = [...options, ...look, $("aspect")];
const LOOK_GROUPS = ["background", "destination", "messenger"]; // of radio buttons
const GROUPS = ["purpose", "view", "edges", ...LOOK_GROUPS];
const DESTINATION_HELP = {
  prores: "ProRes 4444 with alpha. The file is large.",
  green: "An MP4 on green. Take out the green with the chroma key.",
  web: "A transparent WebM. Safari does not show its alpha.",
};
const OF_FRAME = ["original", "lens", "blur", "pixelate", "grayscale"]; // backgrounds that show the object at its own place
const EDGES_HELP = {
  map: "A little blurred; the quickest to download.",
  refined: "",
  matte: "For hair, fur and motion blur. Pause to see them.",
};
const NO_COVERS = ["", "original", "grayscale"]; // backgrounds that do not hide the object when they replace it
let defaults = {};
let purpose = null; // whose look the controls have
let looks = {}; // of the purposes that the user has left

/** Return the value of a group of radio buttons. */
export const selected = (name) => document.querySelector(`[name=${name}]:checked`).value;

function select(name, value) {
  const radio = [...document.getElementsByName(name)].find((other) => other.value === value);
  if (radio) radio.checked = true;
}

/** Set the controls to the ranges and defaults that the server describes. */
export function offerSettings({ paths }) {
  const { parameters } = paths["/v1/jobs/{job_id}/results/{kind}"].get;
  const described = Object.fromEntries(parameters.map((parameter) => [parameter.name, parameter]));
  for (const control of options) {
    const { schema, description } = described[control.id];
    control.closest("label").title = description;
    if (control.type !== "checkbox") limit(control, schema);
    setValue(control, schema.default);
  }
  select("edges", described.edges.schema.default);
  defaults = { ...readSettings(), purpose: "background" };
}

function limit(control, schema) {
  const step = schema.multipleOf ?? (Number.isInteger(schema.default) ? 1 : 0.01);
  control.step = control.dataset.step ?? step;
  control.min = schema.minimum ?? schema.exclusiveMinimum + step;
  const maximum = control.dataset.maximum ?? schema.maximum ?? schema.exclusiveMaximum - step;
  if (!isNaN(maximum)) control.max = maximum;
}

/** Return the values of all controls by their IDs, and of the groups by their names. */
export function readSettings() {
  const values = controls.map((control) => [control.id, getValue(control)]);
  return Object.fromEntries([...values, ...GROUPS.map((name) => [name, selected(name)])]);
}

/** Return the looks of the purposes that the user has left, which `openSettings` takes as `looks`. */
export const readOtherLooks = () => looks;

/** Set the controls to values of `readSettings`; those without a value get their defaults. */
export function restoreSettings(values) {
  if (values.view === "composite") values = { ...values, background: values["background-kind"] }; // of earlier versions
  if (values.sticker && values["sticker-small"] && values.background === "transparent") values = { ...values, messenger: "whatsapp" }; // WebP of 512 pixels
  values = { purpose: guessPurpose(values), destination: "web", title_color: values["title-color"], ...values }; // earlier versions stored only the picker
  for (const control of controls) setValue(control, values[control.id] ?? defaults[control.id]);
  for (const name of GROUPS) for (const value of [defaults[name], values[name]]) select(name, value);
  purpose = selected("purpose");
  describeSettings();
}

/** Set the controls for a job: to its stored values or, if no page has stored them, to the look of the chosen purpose. */
export function openSettings(values) {
  looks = { ...values.looks };
  const chosen = selected("purpose");
  restoreSettings("view" in values ? values : { ...defaults, purpose: chosen, ...PURPOSES[chosen].look, ...values });
}

/** Give the controls the look of the chosen purpose, as the user has left it. */
function changePurpose() {
  const keys = [...look.map(({ id }) => id), ...LOOK_GROUPS];
  const pick = (values) => Object.fromEntries(keys.map((key) => [key, values[key]]));
  const values = readSettings();
  looks[purpose] = pick(values);
  restoreSettings({ ...values, ...(looks[values.purpose] ?? { ...pick(defaults), ...PURPOSES[values.purpose].look }), view: "cutout" });
}

/** The text of the title and how it is written, as parameters of a request; none without a title. */
export function titleParameters() {
  const all = { title: $("title").value, title_color: $("title_color").value, title_font: $("font-id").value || $("installed-font").value };
  return all.title.trim() ? Object.entries(all).filter(([, value]) => value) : [];
}

/** The background of a title as a parameter of a request. The server's default color stands for the surroundings. */
export const titleBackground = () => ["background", { "": "transparent", "#00ff00": "green" }[readBackground()] ?? readBackground()];

export const canMoveObject = () => !(OF_FRAME.includes(selected("background")) || $("sticker").checked || $("invert").checked);
export const replacesBackground = () => Boolean(readBackground()) && !OF_FRAME.includes(selected("background"));
const canDefocus = () => selected("background") === "file" && replacesBackground();
const canBlend = () => replacesBackground() && !$("invert").checked;
const readDefocus = () => (canDefocus() ? Number($("defocus").value) : 0);
const readBlend = () => (canBlend() ? Number($("blend").value) : 0);
export const isSticker = () => $("sticker").checked;
export const readAspect = () => (isSticker() ? "" : $("aspect").value); // a sticker has its own crop
export const findMessenger = () => messengers[selected("messenger")];
export const rimWidth = () => ($("outline").checked ? Number($("outline-width").value) : 0);

/** The size of a sticker and its margin, as parameters of a request. */
export const stickerParameters = () => [findMessenger() ? ["sticker_for", selected("messenger")] : ["sticker", true], ["outline", rimWidth()]];

/** Return why the object is not where the user has moved it, or "" if it is. */
function describeUnusedMove() {
  if (canMoveObject() || !$("object_place").value) return "";
  if (isSticker()) return "A sticker is cropped to the object, so your move is not used.";
  if ($("invert").checked) return "The object is replaced where it was filmed, so your move is not used.";
  return "This background shows the object where it was filmed. Choose a color or a file to get your move back.";
}

/** The settings of the mask as parameters of a request. */
function maskParameters() {
  const adjustments = options.filter(({ id }) => id !== "objects").map((control) => [control.id, getValue(control)]);
  return [...adjustments, ["edges", selected("edges")], ["invert", $("invert").checked]];
}

/** All settings as parameters of a download, without the sizes and places of layers. `none` is the background for "None". */
export function downloadParameters(none = "") {
  const [behind, sticker, title] = [$("behind-id").value, $("sticker").checked, titleParameters()];
  const outline = rimWidth() ? `${$("outline-color").value}:${rimWidth()}` : sticker && "0";
  // With a layer behind the object, the server's default color stands for the surroundings.
  const color = readBackground() || none;
  const background = (behind || title.length) && ["#00ff00", ""].includes(color) ? "green" : color;
  const chosen = Object.entries({ background, defocus: readDefocus(), blend: readBlend(), behind, outline, aspect: readAspect(), sticker, sticker_side: findMessenger()?.side });
  return [...maskParameters(), ["objects", $("objects").checked], ...chosen.filter(([, value]) => value), ...title];
}

/** The format that shows what is on the screen. */
export function shownFormat() {
  const view = selected("view");
  if (view !== "cutout") return view === "mask" && selected("edges") === "matte" ? "matte" : view;
  if (readBackground()) return "composite";
  if (isSticker()) return findMessenger()?.format ?? "cutout-webp";
  return selected("purpose") === "editor" && selected("destination") === "prores" ? "prores" : "cutout";
}

/** The layers as `Renderer` takes them, lengths in pixels of a preview that is smaller than the job by `scale`. */
export function layerSettings(scale) {
  return {
    isInverted: $("invert").checked,
    hidesObject: hidesObject(),
    outline: $("outline").checked ? { color: $("outline-color").value, width: $("outline-width").value * scale } : null,
    defocus: readDefocus() * scale,
  };
}

export const hidesObject = () => $("invert").checked && !NO_COVERS.includes(readBackground());

/** Show the file behind the object, which has changed: at first in the object's own surroundings. */
export function showLayerBehind() {
  if ($("behind-id").value && selected("background") === "transparent" && !$("sticker").checked) select("background", "original");
  select("view", "cutout");
  describeSettings();
}

/** The adjustments as `adjustMask` takes them, lengths in pixels of a preview that is smaller by `scale`. */
export function maskSettings(scale) {
  return {
    threshold: Number($("threshold").value),
    fillHoles: $("fill_holes").checked,
    minArea: Number($("min_area").value) * scale ** 2,
    grow: Number($("grow").value) * scale,
    shrink: Number($("shrink").value) * scale,
    feather: Number($("feather").value) * scale,
  };
}

/** The background as the server takes it: a color, an effect, the name of an upload, or "" for none. */
export function readBackground() {
  const value = selected("background");
  return { transparent: "", color: $("color").value, file: $("background-id").value }[value] ?? value;
}

/** Call `onInput` at every change of a control, and `onChange(name)` when the user lets it go. */
export function connectSettings(onInput, onChange) {
  for (const control of [...controls, ...GROUPS.flatMap((name) => [...document.getElementsByName(name)])]) {
    const isActive = () => control.name !== "purpose" || document.body.dataset.view === "player";
    control.addEventListener("input", () => {
      if (!isActive()) return;
      if (control.name === "purpose") changePurpose();
      if (control.id === "title-color") $("title_color").value = control.value; // until then, the server chooses it
      if (control.name === "destination") select("background", control.value === "green" ? "#00ff00" : "transparent");
      if (control.name === "background" && control.value !== "transparent") select("messenger", "other"); // they take no background
      if (control.name === "messenger" && findMessenger()) {
        select("background", "transparent");
        $("sticker").checked = true;
      }
      const isHidden = control.value === "matte" ? selected("view") === "overlay" : LOOK_GROUPS.includes(control.name) || ["aspect", "outline", "title", "defocus", "blend"].includes(control.id);
      if (isHidden) select("view", "cutout"); // which shows them
      describeSettings();
      onInput();
    });
    control.addEventListener("change", () => isActive() && onChange(control.name || control.id));
  }
  $("title").onfocus = () => $("title").value === PURPOSES.title.look.title && $("title").select();
  $("reset").onclick = () => {
    for (const control of options) setValue(control, defaults[control.id]);
    describeSettings();
    onInput();
    onChange("reset");
  };
}

export function describeSettings() {
  arrangeControls(purpose);
  $("lens-choice").hidden = $("invert").checked; // it is too weak to hide anybody
  if ($("invert").checked && selected("background") === "lens") select("background", "blur");
  $("defocus-choice").hidden = !canDefocus();
  $("blend-choice").hidden = !canBlend();
  for (const control of options) {
    const value = control.parentElement.querySelector(".value");
    if (value) value.textContent = control.step < 0.1 ? Number(control.value).toFixed(2) : control.value;
  }
  $("color-swatch").style.background = $("color").value;
  $("background-color").hidden = selected("background") !== "color";
  $("background-file").hidden = selected("background") !== "file";
  $("outline-color").hidden = $("outline-width").hidden = !$("outline").checked;
  if ($("move-help").textContent !== describeUnusedMove()) $("move-help").textContent = describeUnusedMove(); // it is announced
  $("behind-scale").hidden = !$("behind-id").value;
  $("shape").hidden = isSticker();
  $("sticker-crop").hidden = Boolean(findMessenger());
  $("backgrounds-title").textContent = $("invert").checked ? "Cover it with" : "Background";
  $("objects-title").textContent = hidesObject() ? "Hidden objects" : "Objects";
  $("destination-help").textContent = DESTINATION_HELP[selected("destination")];
  $("invert-help").hidden = !$("invert").checked;
  $("invert-help").textContent = hidesObject()
    ? "Pause to see a frame exactly as it is downloaded. Somebody may have been missed, so watch all of it before you publish it."
    : "To hide the object, choose Blur, Pixelate, a color or a file.";
  $("edges-help").textContent = EDGES_HELP[selected("edges")];
}

const getValue = (control) => (control.type === "checkbox" ? control.checked : control.value);

function setValue(control, value) {
  if (control.type === "checkbox") control.checked = value;
  else control.value = value;
}
