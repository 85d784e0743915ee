// The corrections as bars under the timeline, and the controls of the chosen one: its first and last frame, and Delete.

import { toKey } from "./history.js";

const KEY_PAUSE_MS = 500; // after which an end that was moved with keys is sent
const LONG_STEP = 10; // frames, with Shift
const CLEARANCE_PIXELS = 36; // between two bars of a lane, for their handles
const SIDES = ["start", "end"];
const $ = (id) => document.getElementById(id);

export class CorrectionBars {
  /**
   * Corrections have numbers from 1. `onSeek(index)` shows a frame, `onDelete(number)` deletes a correction, and
   * `onLimit(number, range)` gives it another `start` or `end`, and resolves when that is done.
   */
  constructor({ onSeek, onLimit, onDelete }) {
    Object.assign(this, { onSeek, onLimit, onDelete });
    this.reset();
    $("delete-correction").onclick = () => this.deleteChosen();
    for (const side of SIDES) {
      const field = $(`correction-${side}`);
      field.onchange = () => {
        if (field.value) this.#moveEnd(this.chosen, side, Math.round(field.valueAsNumber));
        field.value = this.#findRange(this.chosen)[side];
        this.#sendSoon();
      };
    }
  }

  reset() {
    clearTimeout(this.timer);
    this.bars = []; // each with its `correction`, `key`, `number`, `changed` runs and `element`, and the `moved` ends
    this.chosen = null;
    this.unsent = null; // the bar whose moved ends are still to be sent
    $("bars").replaceChildren();
  }

  /**
   * Show the corrections of a video. `listed` is the server's last list of them; `shots` have their first and last frames.
   * A new one is chosen only while the user `isCorrecting`, so that a key deletes none that they have not just made.
   */
  show({ corrections, listed, shots, frameCount, isCorrecting }) {
    Object.assign(this, { shots, frameCount });
    const earlier = [...this.bars]; // a bar stays, with its focus and a begun drag
    this.bars = corrections.map((correction, place) => {
      const key = toKey(correction);
      const index = earlier.findIndex((bar) => bar.key === key);
      const bar = index < 0 ? this.#createBar(key) : earlier.splice(index, 1)[0];
      if (index < 0 && isCorrecting) this.chosen = bar;
      const { changed = [] } = [listed[place], ...listed].find((other) => other && toKey(other.correction) === key) ?? {};
      return Object.assign(bar, { correction, changed, number: place + 1 });
    });
    for (const { element } of earlier) element.remove();
    if (!this.bars.includes(this.chosen) || this.chosen.isDeleted) this.chosen = null;
    this.#arrange();
    this.#draw();
  }

  /** Delete the chosen correction. No other one takes its place, so a second press does nothing. */
  async deleteChosen() {
    const bar = this.chosen;
    if (!bar) return;
    if (document.activeElement.closest("#bars, #chosen-correction")) $("scrub").focus({ preventScroll: true });
    bar.isDeleted = true;
    this.#choose(null);
    await this.onDelete(bar.number);
    bar.isDeleted = false; // the server may have refused
    this.#draw();
  }

  #createBar(key) {
    const element = $("bar").content.firstElementChild.cloneNode(true);
    const bar = { key, element, moved: {} };
    element.addEventListener("focusin", () => this.#choose(bar));
    element.querySelector("button").onclick = () => {
      this.#choose(bar);
      this.onSeek(bar.correction.frame);
    };
    for (const side of SIDES) this.#connectHandle(bar, side, element.querySelector(`.${side}`));
    $("bars").append(element);
    return bar;
  }

  #connectHandle(bar, side, handle) {
    let grip; // where the pointer went down, and the frame of the end then
    handle.onpointerdown = ({ pointerId, clientX }) => {
      handle.setPointerCapture(pointerId);
      grip = { clientX, frame: this.#findRange(bar)[side] };
      this.#choose(bar);
      this.onSeek(grip.frame);
    };
    handle.onpointermove = ({ pointerId, clientX }) => {
      if (!handle.hasPointerCapture(pointerId)) return;
      clearTimeout(this.timer);
      this.#moveEnd(bar, side, grip.frame + Math.round(((clientX - grip.clientX) / $("timeline").clientWidth) * this.frameCount));
    };
    handle.onlostpointercapture = handle.onblur = () => this.#send();
    handle.onkeydown = (event) => {
      const step = event.shiftKey ? LONG_STEP : 1;
      const steps = { ArrowLeft: -step, ArrowDown: -step, ArrowRight: step, ArrowUp: step, Home: -Infinity, End: Infinity };
      if (!(event.key in steps) || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      this.#moveEnd(bar, side, this.#findRange(bar)[side] + steps[event.key]);
      this.#sendSoon();
    };
  }

  #choose(bar) {
    this.chosen = bar;
    this.#draw();
  }

  /** Return the first and the last frame of a bar: the limits that the user has set, or else those of its changes. */
  #findRange({ correction, changed, moved }) {
    const { frame } = correction;
    const automatic = { start: Math.min(frame, changed[0]?.[0] ?? frame), end: Math.max(frame, changed.at(-1)?.[1] ?? frame) };
    return Object.fromEntries(SIDES.map((side) => [side, moved[side] ?? correction[side] ?? automatic[side]]));
  }

  /** Return the lowest and the highest frame for an end. A correction includes its own frame, and stays in its shot. */
  #findBounds({ correction: { frame } }, side) {
    const [first, last] = this.shots.find(([, end]) => frame <= end) ?? [0, this.frameCount - 1];
    return side === "start" ? [first, frame] : [frame, last];
  }

  /** Move an end on the page, and show its frame; `#send` tells the server. */
  #moveEnd(bar, side, wanted) {
    const [lowest, highest] = this.#findBounds(bar, side);
    const frame = Math.max(lowest, Math.min(highest, wanted));
    if (frame === this.#findRange(bar)[side]) return;
    if (this.unsent !== bar) this.#send();
    bar.moved = { ...bar.moved, [side]: frame };
    this.unsent = bar;
    this.onSeek(frame);
    this.#draw();
  }

  #sendSoon() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.#send(), KEY_PAUSE_MS);
  }

  async #send() {
    const bar = this.unsent;
    this.unsent = null;
    if (!this.bars.includes(bar) || bar.isDeleted) return;
    const { moved } = bar;
    await this.onLimit(bar.number, moved);
    if (bar.moved === moved) bar.moved = {}; // unless the user has moved on
    this.#draw();
  }

  /** Put each bar into the first lane that has room. None changes its lane while the user moves an end. */
  #arrange() {
    if (this.unsent) return;
    const clearance = (CLEARANCE_PIXELS * this.frameCount) / $("timeline").clientWidth;
    const lanes = [];
    for (const bar of this.bars) {
      const range = this.#findRange(bar);
      const isApart = (other) => other.end + 1 + clearance <= range.start || range.end + 1 + clearance <= other.start;
      let lane = lanes.findIndex((ranges) => ranges.every(isApart));
      if (lane < 0) lane = lanes.push([]) - 1;
      lanes[lane].push(range);
      const hasMoved = bar.lane !== lane;
      bar.element.style.gridRow = (bar.lane = lane) + 1;
      if (hasMoved && bar === this.chosen) $("bars").scrollTop = bar.element.offsetTop;
    }
  }

  #draw() {
    for (const bar of this.bars) this.#drawBar(bar);
    const { chosen } = this;
    $("chosen-correction").hidden = !chosen;
    if (!chosen) return;
    $("correction-name").textContent = this.#name(chosen);
    for (const [side, frame] of Object.entries(this.#findRange(chosen))) {
      const field = $(`correction-${side}`);
      [field.min, field.max] = this.#findBounds(chosen, side);
      if (field !== document.activeElement) field.value = frame;
    }
  }

  #drawBar(bar) {
    const { element, correction, changed } = bar;
    const range = this.#findRange(bar);
    const length = range.end + 1 - range.start;
    const name = this.#name(bar);
    Object.assign(element.dataset, { number: bar.number, effect: findEffect(correction), ...range });
    Object.assign(element.style, { marginLeft: toPercent(range.start / this.frameCount), width: toPercent(length / this.frameCount) });
    element.hidden = Boolean(bar.isDeleted);
    const button = element.querySelector("button");
    button.title = button.ariaLabel = `${name} in frame ${correction.frame}, for frames ${range.start} to ${range.end}`;
    button.ariaPressed = bar === this.chosen;
    const createRun = ([first, last]) => {
      const run = document.createElement("i");
      Object.assign(run.style, { left: toPercent((first - range.start) / length), width: toPercent((last + 1 - first) / length) });
      return run;
    };
    button.querySelector(".runs").replaceChildren(...changed.map(createRun));
    button.querySelector(".name").textContent = name;
    button.querySelector(".own").style.left = toPercent((correction.frame + 0.5 - range.start) / length);
    for (const side of SIDES) {
      const [ariaValueMin, ariaValueMax] = this.#findBounds(bar, side);
      const ariaLabel = `${side === "start" ? "First" : "Last"} frame of ${name}`;
      Object.assign(element.querySelector(`.${side}`), { ariaValueMin, ariaValueMax, ariaValueNow: range[side], ariaLabel });
    }
  }

  /** Return the number of a correction with the name of its tool. */
  #name({ number, correction: { brush, box, mask, add, remove, select, number: id, for_cover: isForCover } }) {
    const [adding, removing] = isForCover ? ["Cover", "Uncover"] : ["Add", "Remove"];
    if (brush) return `${number} ${brush.erase ? "Eraser" : "Brush"}`;
    if (box || mask) return `${number} ${box ? "Box" : "Mask"}`;
    if (add) return `${number} ${select && !id ? "Choice" : adding}`;
    return `${number} ${remove ? removing : "Tracking"}`;
  }
}

/** Return whether a correction can only `add`, only `remove`, or do `both`. */
function findEffect({ add, remove, brush, box, mask, select, number: id }) {
  if (brush) return brush.erase ? "remove" : "add";
  if (box || mask || (select && !id) || Boolean(add) === Boolean(remove)) return "both";
  return add ? "add" : "remove";
}

const toPercent = (fraction) => `${100 * fraction}%`;
