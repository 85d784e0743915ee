// Adjusts the mask in the moving preview, roughly and at its size. Downloads and paused frames come from isomer.media.

/**
 * Return the opacity of the object in each pixel, 0 to 255.
 *
 * `probability` has 255 times the probability of each pixel; lengths and areas of `settings` are in its pixels.
 */
export function adjustMask(probability, width, height, settings) {
  const { threshold, fillHoles, minArea, grow, shrink, feather } = settings;
  const softness = Math.min(0.25, threshold, 1 - threshold);
  const levels = Uint8ClampedArray.from({ length: 256 }, (_, p) => ((p / 255 - threshold) * 127.5) / softness + 127.5);
  let opacity = new Uint8ClampedArray(probability.length);
  for (let i = 0; i < opacity.length; i++) opacity[i] = levels[probability[i]];
  const isInner = (i) => i >= width && i < opacity.length - width && i % width > 0 && i % width < width - 1;
  if (fillHoles) paintRegions(opacity, width, [0, 127], (region) => region.every(isInner), 255);
  if (minArea > 0) paintRegions(opacity, width, [1, 255], (region) => region.reduce((area, i) => area + (opacity[i] > 127), 0) < minArea, 0);
  if (grow > 0) opacity = growObject(opacity, width, grow);
  if (shrink > 0) opacity = invert(growObject(invert(opacity), width, shrink));
  if (feather > 0) blur(opacity, width, height, Math.max(1, Math.round(feather / 2)));
  return opacity;
}

/** Return the generous area that hides an object. */
export function coverObject(opacity, width, height) {
  const margin = Math.max(4, Math.min(width, height) / 50);
  return growObject(opacity, width, margin, margin / 2, 16);
}

/** Return the diameter of the largest circle in a cover. */
export function measureCover(cover, width, height) {
  const distances = measureDistances(invert(cover), width, 128);
  let radius = 0;
  for (let i = 0; i < distances.length; i++) radius = Math.max(radius, distances[i]);
  return 2 * Math.min(radius, width, height);
}

/** Move the border of what has at least an opacity outward by `distance` pixels, and let it fade over some more. */
export function growObject(opacity, width, distance, fade = 1, minOpacity = 128) {
  const [distances, result] = [measureDistances(opacity, width, minOpacity), new Uint8ClampedArray(opacity.length)];
  for (let i = 0; i < result.length; i++) result[i] = (255 * (distance + fade - distances[i])) / fade;
  return result;
}

export function invert(opacity) {
  const result = new Uint8ClampedArray(opacity.length);
  for (let i = 0; i < result.length; i++) result[i] = 255 - opacity[i];
  return result;
}

/** Soften values in place by means over `half` pixels to each side; two in each direction come close to a Gaussian. */
export function blur(values, width, height, half) {
  const line = new Float32Array(Math.max(width, height));
  const [rows, columns] = [[height, width, width, 1], [width, 1, height, width]];
  for (const [count, pitch, length, step] of [rows, columns, rows, columns]) {
    for (let start = 0; start < count * pitch; start += pitch) {
      for (let n = 0; n < length; n++) line[n] = values[start + n * step];
      let sum = 0;
      for (let n = -half; n <= half; n++) sum += line[Math.max(0, Math.min(length - 1, n))];
      for (let n = 0; n < length; n++) {
        values[start + n * step] = sum / (2 * half + 1);
        sum += line[Math.min(length - 1, n + half + 1)] - line[Math.max(0, n - half)];
      }
    }
  }
}

/** Paint each connected region of pixels between two opacities if `isChosen(pixels)`. */
function paintRegions(opacity, width, [lowest, highest], isChosen, value) {
  const [isSeen, pixels] = [new Uint8Array(opacity.length), new Int32Array(opacity.length)];
  let count = 0;
  const visit = (i) => {
    if (i < 0 || i >= opacity.length || isSeen[i] || opacity[i] < lowest || opacity[i] > highest) return;
    isSeen[i] = 1;
    pixels[count++] = i;
  };
  for (let seed = 0; seed < opacity.length; seed++, count = 0) {
    visit(seed);
    for (let n = 0; n < count; n++) {
      const i = pixels[n];
      visit(i - width);
      visit(i + width);
      if (i % width) visit(i - 1);
      if ((i + 1) % width) visit(i + 1);
    }
    if (count && isChosen(pixels.subarray(0, count))) for (let n = 0; n < count; n++) opacity[pixels[n]] = value;
  }
}

/** Return about how far each pixel is from those with at least an opacity. */
function measureDistances(opacity, width, minOpacity) {
  const distances = new Float32Array(opacity.length);
  for (let i = 0; i < distances.length; i++) distances[i] = opacity[i] < minOpacity ? distances.length : 0;
  for (const step of [1, -1]) { // from the top left, then from the bottom right
    for (let row = 0, i = step > 0 ? 0 : distances.length - 1; row < distances.length / width; row++) {
      for (let column = 0; column < width; column++, i += step) {
        if (!distances[i]) continue;
        const [before, above] = [column ? step : 0, row ? i - step * width : i];
        const diagonal = Math.min(distances[above - before], distances[column < width - 1 ? above + step : above]);
        distances[i] = Math.min(distances[i], Math.min(distances[i - before], distances[above]) + 1, diagonal + Math.SQRT2);
      }
    }
  }
  return distances;
}
