// A small frame in which the objects are hidden. What stays sharp in it is what the user has to look for.

import { coverObject } from "./mask-adjustments.js";
import { chooseBlock, pixelate } from "./pixelate.js";

const BLOCK_FRACTION = 16; // the side of a block is at least the frame's shorter side divided by this
const FILE_COLOR = "#808080"; // stands for a picture or a video

/**
 * Draw a frame with a cover on its objects.
 * @param {CanvasRenderingContext2D} context Of the frame's size.
 * @param {ImageData} image The frame.
 * @param {Uint8Array} opacity The objects, with one value per pixel.
 * @param {string} cover As `readBackground` returns it. At this size, a blur is drawn as blocks.
 */
export function drawCovered(context, image, opacity, cover) {
  const { width, height } = image;
  const area = coverObject(opacity, width, height);
  const side = chooseBlock(area, width, height, Math.min(width, height) / BLOCK_FRACTION);
  if (cover === "blur" || cover === "pixelate") {
    context.putImageData(pixelate(image, side, null), 0, 0);
  } else {
    context.fillStyle = cover.startsWith("#") ? cover : FILE_COLOR;
    context.fillRect(0, 0, width, height);
  }
  const covered = context.getImageData(0, 0, width, height);
  for (let index = 0; index < covered.data.length; index++) {
    const weight = area[index >> 2] / 255;
    covered.data[index] = weight * covered.data[index] + (1 - weight) * image.data[index];
  }
  context.putImageData(covered, 0, 0);
}
