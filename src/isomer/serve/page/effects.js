// @ts-check
// Blurs and blocks for the moving preview. Both are a small image, which the renderer enlarges.

import { blur, measureCover } from "./mask-adjustments.js";

/**
 * Number of cells along the frame's shorter side with which each effect looks as in downloads.
 * @type {Record<string, number>}
 */
const CELL_COUNTS = { pixelate: 16, blur: 29, lens: 180 };
const COVER_BLOCKS = 4; // largest number of blocks across the thickest part of a hidden object
const SAMPLES = 4; // along the side of a cell
const OBJECT_WEIGHT = 1e-4; // of its pixels, which thus count only where there are no others

/**
 * Return the side of an effect's cells in pixels.
 *
 * @param {string} effect
 * @param {number} width Width of the frame.
 * @param {number} height Height of the frame.
 * @param {?Uint8ClampedArray} cover Opacity of what the effect has to hide; blocks only double for it.
 */
export function chooseCell(effect, width, height, cover) {
  const side = Math.min(width, height);
  const thickness = cover ? measureCover(cover, width, height) : 0;
  const growth = Math.max(1, (CELL_COUNTS.pixelate * thickness) / COVER_BLOCKS / side);
  return (side / CELL_COUNTS[effect]) * (effect === "pixelate" ? 2 ** Math.ceil(Math.log2(growth)) : growth);
}

/**
 * Return the mean colors of an image in square cells, without those of an object.
 *
 * @param {ImageData} image
 * @param {number} side Side of a cell in pixels.
 * @param {?Uint8ClampedArray} object Opacity of the object in each pixel.
 * @param {boolean} isSoft Whether to blur the cells, by a little more than their side.
 * @returns {ImageData}
 */
export function averageCells({ data, width, height }, side, object, isSoft) {
  const [columns, rows] = [Math.ceil(width / side), Math.ceil(height / side)];
  const sums = [0, 1, 2, 3].map(() => new Float32Array(columns * rows)); // red, green, blue and the weight
  const step = Math.ceil(side / SAMPLES);
  for (let y = 0; y < height; y += step) {
    for (let x = 0; x < width; x += step) {
      const pixel = y * width + x;
      const cell = Math.floor(y / side) * columns + Math.floor(x / side);
      const weight = object?.[pixel] ? OBJECT_WEIGHT : 1;
      for (let channel = 0; channel < 3; channel++) sums[channel][cell] += weight * data[4 * pixel + channel];
      sums[3][cell] += weight;
    }
  }
  if (isSoft) for (const values of sums) blur(values, columns, rows, 1);
  const means = new ImageData(columns, rows);
  for (let i = 0; i < means.data.length; i++) means.data[i] = i % 4 < 3 ? sums[i % 4][i >> 2] / sums[3][i >> 2] : 255;
  return means;
}
