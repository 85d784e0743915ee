// Which frames a sticker has and how it crops them, as isomer.media.drawing.sticker computes it. Boxes are those of
// placement.js.

const GAP_FRACTION = 64; // the gap between a sticker's rim and its edge is its longer side divided by this

export class Sticker {
  /** `boxes` surround the objects of each frame, null without any; `times` are in seconds; `messenger` is optional. */
  constructor({ boxes, cuts }, times, messenger) {
    this.messenger = messenger;
    this.first = messenger ? Math.max(0, boxes.findIndex(Boolean)) : 0;
    this.last = times.findLastIndex((time) => time < times[this.first] + (messenger?.max_seconds ?? Infinity) - 1e-6);
    this.isShortened = this.first > 0 || this.last < times.length - 1;
    this.starts = [this.first, ...cuts.filter((cut) => this.first < cut && cut <= this.last)]; // of its shots
    const windows = this.starts.map((start, shot) => boxes.slice(start, this.starts[shot + 1] ?? this.last + 1).reduce(joinBoxes, null));
    this.windows = windows.map((window) => window ?? windows.find(Boolean) ?? [0, 0, 1, 1]);
  }

  has(index) {
    return this.first <= index && index <= this.last;
  }

  /** Return its `size`, and the `box` in it of the frame of an index. `frame` has the sides of that, and `rim` is a width, in pixels. */
  place(index, frame, rim) {
    const side = this.messenger?.side;
    const fitted = this.windows.map((window) => fitWindow(window, frame, side, rim));
    const size = [0, 1].map((axis) => (this.messenger?.is_square ? side : Math.max(...fitted.map((shot) => shot.size[axis]))));
    const shot = Math.max(0, this.starts.findLastIndex((start) => start <= index));
    const [x, y, width, height] = this.windows[shot];
    const sides = frame.map((length, axis) => (fitted[shot].scale * length) / size[axis]);
    return { size, box: [0.5 - (x + width / 2) * sides[0], 0.5 - (y + height / 2) * sides[1], ...sides] };
  }

  /** Return a sentence if it leaves out frames, and otherwise "". */
  describeShortening() {
    return this.isShortened ? `The sticker has only frames ${this.first} to ${this.last}.` : "";
  }
}

/** Return the `size` that a window needs with its rim, and the `scale` of the frame in it. */
function fitWindow([, , width, height], frame, side, rim) {
  const sides = [width * frame[0], height * frame[1]];
  const margin = rim + Math.max(2, Math.round((side ?? Math.max(...sides)) / GAP_FRACTION));
  const scale = side ? (side - 2 * margin) / Math.max(...sides) : 1;
  return { scale, size: sides.map((length) => Math.min(2 * Math.ceil((scale * length) / 2 + margin - 1e-6), side ?? Infinity)) };
}

function joinBoxes(box, other) {
  if (!box || !other) return box ?? other;
  const corner = [0, 1].map((axis) => Math.min(box[axis], other[axis]));
  return [...corner, ...corner.map((start, axis) => Math.max(box[axis] + box[axis + 2], other[axis] + other[axis + 2]) - start)];
}
