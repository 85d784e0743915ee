// Where layers lie, as isomer.media.drawing.placement computes it. A box is [x, y, width, height] in
// fractions of the picture.

export const WHOLE = [0, 0, 1, 1];

/** Return the box of a layer with these sides at 100 percent; without a `place`, "x,y", `aligned` says where it is. */
export function findBox([width, height], percent, place, aligned = [0.5, 0.5]) {
  const sides = [width, height].map((side) => (side * (percent || 100)) / 100);
  const center = place && place.split(",").map(Number);
  return [...sides.map((side, axis) => (center ? center[axis] - side / 2 : aligned[axis] * (1 - side))), ...sides];
}

/** Return where a `part` of a layer lies, a box in fractions of that layer, if the layer has a box. */
export function findPart([x, y, width, height], part) {
  return [x + part[0] * width, y + part[1] * height, part[2] * width, part[3] * height];
}

/** Return the box of a layer whose `part` has a box; the inverse of `findPart`. */
export function findWhole(box, [x, y, width, height]) {
  return findPart(box, [-x / width, -y / height, 1 / width, 1 / height]);
}

/** Return a box in fractions of another one. */
export function findWithin(outer, box) {
  return findPart(findWhole(WHOLE, outer), box);
}

/** Return the center of a box as the server takes it. */
export function toPlace([x, y, width, height]) {
  return [x + width / 2, y + height / 2].map((value) => Math.max(-2, Math.min(3, value)).toFixed(4)).join();
}

/** Draw an image into a box of a part of a canvas, which begins at `top`. `source` is the part of the image. */
export function drawInBox(context, image, [x, y, width, height], [fullWidth, fullHeight], top = 0, source = []) {
  context.save();
  context.beginPath();
  context.rect(0, top, fullWidth, fullHeight);
  context.clip();
  context.imageSmoothingQuality = "high";
  context.drawImage(image, ...source, x * fullWidth, top + y * fullHeight, width * fullWidth, height * fullHeight);
  context.restore();
}
