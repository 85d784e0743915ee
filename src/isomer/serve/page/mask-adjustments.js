// Adjusts the mask in the preview, at its size; downloads are adjusted at full size by isomer.media.

/**
 * Return the opacity of the object in each pixel, 0 to 255.
 *
 * `probability` has 255 times the probability of each pixel; lengths and areas of `settings` are in its pixels.
 */
export function adjustMask(probability, width, height, settings) {
  const { threshold, fillHoles, minArea, grow, shrink, feather } = settings;
  const softness = Math.min(0.25, threshold, 1 - threshold);
  const levels = Uint8ClampedArray.from({ length: 256 }, (_, p) => ((p / 255 - threshold) * 127.5) / softness + 127.5);
  const opacity = new Uint8Array(probability.length);
  for (let i = 0; i < opacity.length; i++) opacity[i] = levels[probability[i]];
  // Nothing changes far from the object, so only the part around it is adjusted.
  const box = findBox(opacity, width, height, Math.ceil(grow + shrink + 2 * feather) + 4);
  const part = copyBox(opacity, width, box);
  const [partWidth, partHeight] = [box.right - box.left, box.bottom - box.top];
  if (fillHoles) fillEnclosed(part, partWidth, partHeight);
  if (minArea > 0) removeSmall(part, partWidth, partHeight, minArea);
  const grown = grow > 0 ? growObject(part, partWidth, partHeight, grow) : part;
  const shrunk = shrink > 0 ? invert(growObject(invert(grown), partWidth, partHeight, shrink)) : grown;
  const adjusted = feather > 0 ? blur(shrunk, partWidth, partHeight, feather) : shrunk;
  for (let y = 0; y < partHeight; y++) {
    opacity.set(adjusted.subarray(y * partWidth, (y + 1) * partWidth), (box.top + y) * width + box.left);
  }
  return opacity;
}

/** Return the generous area that hides an object, as isomer.media.drawing.cover does. */
export function coverObject(opacity, width, height) {
  const margin = Math.max(4, Math.min(width, height) / 50);
  const visible = opacity.map((value) => (value < 16 ? 0 : 255));
  return blur(growObject(visible, width, height, 1.25 * margin), width, height, margin / 6);
}

// --- The part with the object -------------------------------------------------------------------------------

/** Return the box around all pixels that are not transparent, with a margin inside the frame. */
function findBox(opacity, width, height, margin) {
  let [left, top, right, bottom] = [width, height, 0, 0];
  for (let y = 0; y < height; y++) {
    let [first, last] = [0, width];
    while (first < width && !opacity[y * width + first]) first++;
    if (first === width) continue;
    while (!opacity[y * width + last - 1]) last--;
    [left, top, right, bottom] = [Math.min(left, first), Math.min(top, y), Math.max(right, last), y + 1];
  }
  if (!bottom) return { left: 0, top: 0, right: 0, bottom: 0 };
  return {
    left: Math.max(0, left - margin),
    top: Math.max(0, top - margin),
    right: Math.min(width, right + margin),
    bottom: Math.min(height, bottom + margin),
  };
}

function copyBox(opacity, width, { left, top, right, bottom }) {
  const part = new Uint8Array((right - left) * (bottom - top));
  for (let y = top; y < bottom; y++) part.set(opacity.subarray(y * width + left, y * width + right), (y - top) * (right - left));
  return part;
}

// --- Regions ------------------------------------------------------------------------------------------------

function fillEnclosed(opacity, width, height) {
  const regions = findRegions(opacity, width, height, (value) => value < 128, false);
  const isOpen = new Set();
  for (const { row, start, end, region } of regions) {
    if (row === 0 || row === height - 1 || start === 0 || end === width) isOpen.add(region());
  }
  for (const { row, start, end, region } of regions) {
    if (!isOpen.has(region())) opacity.fill(255, row * width + start, row * width + end);
  }
}

function removeSmall(opacity, width, height, minArea) {
  const regions = findRegions(opacity, width, height, (value) => value > 0, true);
  const areas = new Map();
  for (const { row, start, end, region } of regions) {
    let area = areas.get(region()) ?? 0;
    for (let i = row * width + start; i < row * width + end; i++) area += opacity[i] > 127;
    areas.set(region(), area);
  }
  for (const { row, start, end, region } of regions) {
    if (areas.get(region()) < minArea) opacity.fill(0, row * width + start, row * width + end);
  }
}

/** Return the runs of pixels in each row for which `isInside` is true; `region()` is the same for connected runs. */
function findRegions(opacity, width, height, isInside, withDiagonals) {
  const inside = Uint8Array.from({ length: 256 }, (_, value) => isInside(value));
  const reach = withDiagonals ? 1 : 0;
  const runs = [];
  let above = 0; // the first run of the row above that can touch the next run
  let [previousRow, currentRow] = [0, 0]; // the first runs of both rows
  for (let row = 0; row < height; row++) {
    [previousRow, currentRow] = [currentRow, runs.length];
    above = previousRow;
    for (let x = 0, i = row * width; x < width; x++, i++) {
      if (!inside[opacity[i]]) continue;
      const start = x;
      while (x < width && inside[opacity[i]]) x++, i++;
      const run = new Run(row, start, x);
      runs.push(run);
      while (above < currentRow && runs[above].end + reach <= start) above++;
      for (let n = above; n < currentRow && runs[n].start < x + reach; n++) run.connect(runs[n]);
    }
  }
  return runs;
}

class Run {
  constructor(row, start, end) {
    Object.assign(this, { row, start, end, parent: null });
    this.region = () => {
      let root = this;
      while (root.parent) root = root.parent;
      if (root !== this) this.parent = root; // shortens the way for the next call
      return root;
    };
  }

  connect(other) {
    const [root, otherRoot] = [this.region(), other.region()];
    if (root !== otherRoot) root.parent = otherRoot;
  }
}

// --- Borders ------------------------------------------------------------------------------------------------

/**
 * Move the border of what is at least half opaque outward by `distance` pixels.
 *
 * Each run of object pixels paints the rows around it as far as a circle reaches.
 */
export function growObject(opacity, width, height, distance) {
  const result = new Uint8Array(opacity.length);
  const rows = createCircle(distance);
  for (let y = 0; y < height; y++) {
    for (let x = 0, i = y * width; x < width; x++, i++) {
      if (opacity[i] < 128) continue;
      const start = x;
      while (x < width && opacity[i] > 127) x++, i++;
      for (const { dy, solid, edge } of rows) {
        const row = y + dy;
        if (row < 0 || row >= height) continue;
        const offset = row * width;
        if (solid >= 0) result.fill(255, offset + Math.max(0, start - solid), offset + Math.min(width, x + solid));
        for (let n = 0; n < edge.length; n++) {
          const [left, right] = [start - solid - 1 - n, x + solid + n];
          if (left >= 0 && result[offset + left] < edge[n]) result[offset + left] = edge[n];
          if (right < width && result[offset + right] < edge[n]) result[offset + right] = edge[n];
        }
      }
    }
  }
  return result;
}

/** Rows of a circle: how many pixels `solid` reaches beyond a run, and the opacities of the pixels after that. */
function createCircle(radius) {
  const rows = [];
  for (let dy = -Math.ceil(radius); dy <= Math.ceil(radius); dy++) {
    const solid = Math.abs(dy) > radius ? -1 : Math.floor(Math.sqrt(radius ** 2 - dy ** 2));
    const edge = [];
    for (let dx = solid + 1; Math.hypot(dx, dy) < radius + 1; dx++) {
      edge.push(Math.round(255 * Math.min(1, radius + 1 - Math.hypot(dx, dy))));
    }
    rows.push({ dy, solid, edge });
  }
  return rows;
}

export function invert(opacity) {
  const result = new Uint8Array(opacity.length);
  for (let i = 0; i < result.length; i++) result[i] = 255 - opacity[i];
  return result;
}

// --- Feather ------------------------------------------------------------------------------------------------

/** Soften over about `distance` pixels: three averages in each direction come close to a Gaussian. */
function blur(opacity, width, height, distance) {
  const half = Math.max(1, Math.round(distance / 2));
  let [from, to] = [opacity, new Uint8Array(opacity.length)];
  const spare = new Uint8Array(opacity.length);
  for (let pass = 0; pass < 3; pass++) {
    averageRows(from, to, width, height, half);
    averageColumns(to, spare, width, height, half);
    from = spare;
  }
  return from;
}

function averageRows(from, to, width, height, half) {
  const weight = 1 / (2 * half + 1);
  for (let y = 0; y < height; y++) {
    const [first, last] = [y * width, (y + 1) * width - 1];
    let [sum, i] = [half, first]; // half rounds
    for (let x = -half; x <= half; x++) sum += from[Math.max(first, Math.min(last, first + x))];
    // Only the ends of a row need a check for what is beyond them.
    for (const end = Math.min(last, first + half); i < end; i++) {
      to[i] = sum * weight + 1e-3;
      sum += from[Math.min(last, i + half + 1)] - from[first];
    }
    for (const end = last - half; i < end; i++) {
      to[i] = sum * weight + 1e-3;
      sum += from[i + half + 1] - from[i - half];
    }
    for (; i <= last; i++) {
      to[i] = sum * weight + 1e-3;
      sum += from[last] - from[Math.max(first, i - half)];
    }
  }
}

function averageColumns(from, to, width, height, half) {
  const weight = 1 / (2 * half + 1);
  const row = (y) => Math.max(0, Math.min(height - 1, y)) * width;
  const sums = new Int32Array(width).fill(half);
  for (let y = -half; y <= half; y++) for (let x = 0, i = row(y); x < width; x++, i++) sums[x] += from[i];
  for (let y = 0; y < height; y++) {
    let [added, removed, i] = [row(y + half + 1), row(y - half), y * width];
    for (let x = 0; x < width; x++, added++, removed++, i++) {
      to[i] = sums[x] * weight + 1e-3;
      sums[x] += from[added] - from[removed];
    }
  }
}
