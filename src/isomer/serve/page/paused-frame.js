// @ts-check
// The picture of a paused frame. The server draws it as it draws downloads.

import { read, sleep } from "./server.js";

const DELAY_MS = 200; // so that stepping through frames or moving a slider does not request each one
const BLEND = /&blend=[\d.]+/;

export class PausedFrame {
  /** @type {?string} */
  #address = null;
  #abort = new AbortController();
  #onLoad;
  /** @type {?ImageBitmap} */
  image = null;
  isLoading = false;
  /** Why the server has refused to draw it. */
  problem = "";

  /** @param {() => void} onLoad Is called when the image is there, or has failed. */
  constructor(onLoad) {
    this.#onLoad = onLoad;
  }

  /**
   * Load the image of an address unless it is the present one.
   *
   * @param {?string} address Null for no image.
   */
  async request(address) {
    if (address === this.#address) return;
    // The browser's own drawing has no blend, so the last image is nearer while that slider moves.
    if (address?.replace(BLEND, "") !== this.#address?.replace(BLEND, "")) this.#show(null);
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#address = address;
    this.isLoading = Boolean(address);
    this.problem = "";
    if (!address) return;
    const { signal } = this.#abort;
    try {
      await sleep(DELAY_MS, signal);
      const blob = await read(address, "blob", signal);
      const image = await createImageBitmap(blob, { premultiplyAlpha: "none", colorSpaceConversion: "none" });
      if (signal.aborted) return image.close();
      this.#show(image);
    } catch (error) {
      if (signal.aborted) return;
      this.#show(null);
      this.problem = error instanceof Error ? error.message : String(error);
    }
    this.isLoading = false;
    this.#onLoad();
  }

  /** @param {?ImageBitmap} image */
  #show(image) {
    this.image?.close();
    this.image = image;
  }
}
