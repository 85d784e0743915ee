// The title behind the object. The server sets its text, so the page shows the very letters of the download.

import { findBox, findWithin } from "./placement.js";
import { read, sleep } from "./server.js";

const DELAY_MS = 150; // so that not every letter is requested
const $ = (id) => document.getElementById(id);

export class Title {
  /** `onLoad()` is called when there is a new layout. */
  constructor(onLoad) {
    Object.assign(this, { onLoad, address: null, layout: null, abort: null, loading: null, isLoading: false });
  }

  /** Load the layout of an address unless it is the present one; null for no title. */
  request(address) {
    if (address === this.address) return;
    this.abort?.abort();
    Object.assign(this, { address, abort: new AbortController(), isLoading: Boolean(address) });
    $("title-problem").textContent = "";
    if (address) this.loading = this.#load(address, this.abort.signal);
    else this.layout = null;
  }

  /** Return its box at a size and a place, or where the server has put it. */
  findBox(size, place) {
    const { layout } = this;
    return layout && (place ? findBox(layout.box.slice(2), (100 * size) / layout.size, place) : layout.box);
  }

  async #load(address, signal) {
    try {
      await sleep(DELAY_MS, signal);
      const { image: src, ...layout } = await read(address, "json", signal);
      const image = Object.assign(new Image(), { src });
      await image.decode();
      signal.throwIfAborted();
      this.layout = { ...layout, box: findWithin(layout.picture, layout.box), image };
    } catch (error) {
      if (signal.aborted) return;
      this.layout = null;
      $("title-problem").textContent = error.message;
    }
    this.isLoading = false;
    this.onLoad();
  }
}
