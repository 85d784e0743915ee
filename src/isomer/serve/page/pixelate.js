// The background `pixelate`, as isomer.media writes it.

/**
 * Return an ImageData in blocks of one color; their side, `size`, may be a fraction of pixels.
 *
 * Pixels above 0 in `excluded`, an array with one value per pixel or null, count only in blocks without others.
 */
export function pixelate({ data, width, height }, size, excluded) {
  const columns = Math.ceil(width / size);
  const sums = new Float32Array(4 * columns * Math.ceil(height / size)); // red, green, blue and the weight
  const visit = (action) => {
    for (let y = 0, i = 0; y < height; y++) {
      const row = Math.floor(y / size) * columns;
      for (let x = 0; x < width; x++, i++) action(i, 4 * (row + Math.floor(x / size)));
    }
  };
  visit((i, block) => {
    const weight = excluded?.[i] ? 1e-6 : 1;
    for (let channel = 0; channel < 3; channel++) sums[block + channel] += weight * data[4 * i + channel];
    sums[block + 3] += weight;
  });
  const result = new ImageData(width, height);
  const pixels = result.data.fill(255);
  visit((i, block) => {
    for (let channel = 0; channel < 3; channel++) pixels[4 * i + channel] = sums[block + channel] / sums[block + 3];
  });
  return result;
}
