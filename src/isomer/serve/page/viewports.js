// @ts-check
// The part of each frame that a result of another shape shows. The server plans it, as it does for downloads.

import { showNotice } from "./messages.js";
import { read } from "./server.js";

export class Viewports {
  /** @type {?string} */
  #address = null;
  #abort = new AbortController();
  #onLoad;
  /**
   * One box of placement.js for each frame; empty until they are known.
   *
   * @type {number[][]}
   */
  boxes = [];
  isLoading = false;

  /** @param {() => void} onLoad Is called when there are new boxes. */
  constructor(onLoad) {
    this.#onLoad = onLoad;
  }

  /**
   * Load the boxes of a timeline unless they are the present ones, which stay meanwhile.
   *
   * @param {?string} address Null if the result has the shape of the video.
   */
  async request(address) {
    if (address === this.#address) return;
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#address = address;
    this.isLoading = Boolean(address);
    if (!address) {
      this.boxes = [];
      return;
    }
    const { signal } = this.#abort;
    try {
      this.boxes = (await read(address, "json", signal)).viewports;
    } catch (error) {
      if (signal.aborted) return;
      this.boxes = [];
      showNotice(`Shape: ${error instanceof Error ? error.message : error}`);
    }
    this.isLoading = false;
    this.#onLoad();
  }
}
