// The controls that decide how the result looks and what is downloaded.

const $ = (id) => document.getElementById(id);
const options = [...document.querySelectorAll("[data-option]")]; // controls with the names of the server's parameters
const layers = ["invert", "outline", "outline-color", "outline-width", "behind-id"].map($);
const controls = [...options, ...layers, $("color"), $("background-id")];
const GROUPS = ["view", "background", "edges"]; // of radio buttons
const EDGES_HELP = {
  map: "A little blurred; the quickest to download.",
  refined: "They follow the outline in the picture.",
  matte: "For hair, fur and motion blur. Pause to see them.",
};
const CONCEALING = ["blur", "pixelate"]; // backgrounds that hide the object when the layers are swapped
const BLOCK_FRACTION = 16; // the side of a block of `pixelate` is the shorter side of the frame divided by this
let defaults = {};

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
  defaults = readSettings();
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

/** Set the controls to values of `readSettings`; those without a value get their defaults. */
export function restoreSettings(values) {
  if (values.view === "composite") values = { ...values, background: values["background-kind"] }; // of earlier versions
  for (const control of controls) setValue(control, values[control.id] ?? defaults[control.id]);
  for (const name of GROUPS) for (const value of [defaults[name], values[name]]) select(name, value);
  describeSettings();
}

/** The settings of the mask as parameters of a request. */
export function maskParameters() {
  const adjustments = options.filter(({ id }) => id !== "objects").map((control) => [control.id, getValue(control)]);
  return [...adjustments, ["edges", selected("edges")], ["invert", $("invert").checked]];
}

/** All settings as parameters of a download. */
export function downloadParameters() {
  const behind = $("behind-id").value;
  const outline = $("outline").checked && `${$("outline-color").value}:${$("outline-width").value}`;
  // With a file behind the object, the server's default color stands for the surroundings.
  const background = behind && readBackground() === "#00ff00" ? "green" : readBackground();
  const chosen = Object.entries({ background, behind, outline }).filter(([, value]) => value);
  return [...maskParameters(), ["objects", $("objects").checked], ...chosen];
}

/** The format that shows what is on the screen. */
export function shownFormat() {
  const view = selected("view");
  if (view === "mask" && selected("edges") === "matte") return "matte";
  return view === "cutout" && readBackground() ? "composite" : view;
}

/** The layers as `Renderer` takes them, lengths in pixels of a preview that is smaller than the job by `scale`. */
export function layerSettings({ width, height }, scale) {
  return {
    isInverted: $("invert").checked,
    hidesObject: hidesObject(),
    outline: $("outline").checked ? { color: $("outline-color").value, width: $("outline-width").value * scale } : null,
    blockSize: Math.max(2, Math.round(Math.min(width, height) / BLOCK_FRACTION)) * scale,
  };
}

const hidesObject = () => $("invert").checked && CONCEALING.includes(selected("background"));

/** Show the file behind the object, which has changed: at first in the object's own surroundings. */
export function showBehind() {
  if ($("behind-id").value && selected("background") === "transparent") select("background", "original");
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
    control.addEventListener("input", () => {
      const isHidden = control.value === "matte" ? selected("view") === "overlay" : control.name === "background" || control.id === "outline";
      if (isHidden) select("view", "cutout"); // which shows them
      describeSettings();
      onInput();
    });
    control.addEventListener("change", () => onChange(control.name || control.id));
  }
  $("reset").onclick = () => {
    for (const control of options) setValue(control, defaults[control.id]);
    describeSettings();
    onInput();
    onChange("reset");
  };
}

function describeSettings() {
  for (const control of options) {
    const value = control.parentElement.querySelector(".value");
    if (value) value.textContent = control.step < 0.1 ? Number(control.value).toFixed(2) : control.value;
  }
  $("color-swatch").style.background = $("color").value;
  $("background-color").hidden = selected("background") !== "color";
  $("background-file").hidden = selected("background") !== "file";
  $("outline-color").hidden = $("outline-width").hidden = !$("outline").checked;
  $("behind-remove").hidden = !$("behind-id").value;
  $("invert-help").hidden = !$("invert").checked;
  $("invert-help").textContent = hidesObject()
    ? "The download also covers where the object is in nearby frames. That is no guarantee: check it."
    : "To hide the object, choose Blur or Pixels.";
  $("edges-help").textContent = EDGES_HELP[selected("edges")];
}

const getValue = (control) => (control.type === "checkbox" ? control.checked : control.value);

function setValue(control, value) {
  if (control.type === "checkbox") control.checked = value;
  else control.value = value;
}
