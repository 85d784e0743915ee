// @ts-check
// A small frame in which the objects are hidden. What stays sharp in it is what the user has to look for.

import { averageCells, chooseCell } from "./effects.js";
import { coverObject } from "./mask-adjustments.js";

const FILE_COLOR = "#808080"; // stands for a picture or a video

/**
 * Draw a frame with a cover on its objects.
 * @param {CanvasRenderingContext2D} context Of the frame's size.
 * @param {ImageData} image The frame.
 * @param {Uint8ClampedArray} opacity The objects, with one value per pixel.
 * @param {string} cover As `readBackground` returns it. At this size, a blur is drawn as blocks.
 */
export function drawCovered(context, image, opacity, cover) {
  const { width, height } = image;
  const area = coverObject(opacity, width, height);
  if (cover === "blur" || cover === "pixelate") {
    const side = chooseCell("pixelate", width, height, area);
    const cells = averageCells(image, side, null, false);
    context.putImageData(cells, 0, 0);
    context.imageSmoothingEnabled = false;
    context.drawImage(context.canvas, 0, 0, cells.width, cells.height, 0, 0, side * cells.width, side * cells.height);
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
