// Plays frames by fetching one picture after another: slower than a video, but each is as the server has it now.

import { ConnectionError, request, sleep } from "./server.js";

const WAIT_MS = 100; // for a frame that is not there yet
const RETRY_MS = 1000;

/** Has the controls of `Playback`, for a job that runs or whose preview is being written again. */
export class StillPlayback {
  /** `address(index)` returns that of a picture; the callbacks are those of `Playback`. */
  constructor(job, address, signal, onFrame, onPlaying) {
    Object.assign(this, { job, address, signal, onFrame, onPlaying });
    this.index = 0;
    this.target = null; // the frame to fetch next
    this.fetching = null; // until the last target is shown
    this.run = null; // identifies the loop that plays
  }

  get isPlaying() {
    return this.run !== null;
  }

  get lastFrame() {
    return Math.max(0, this.job.frames_done - 1);
  }

  /** Play to the last frame; there wait for the next one of a running job, or begin again. */
  async play() {
    if (this.run) return;
    const run = (this.run = {});
    this.onPlaying();
    await this.fetching;
    for (let due = performance.now(); run === this.run && !this.signal.aborted; ) {
      const period = 1000 / this.job.fps;
      const skipped = Math.max(0, Math.floor((performance.now() - due) / period)); // to keep the speed
      const isAtEnd = this.index >= this.lastFrame;
      if (isAtEnd && this.job.state !== "done") {
        await sleep(WAIT_MS);
        due = performance.now();
        continue;
      }
      due += (1 + skipped) * period;
      await this.show(isAtEnd ? 0 : this.index + 1 + skipped);
      await sleep(due - performance.now());
    }
  }

  /** Stop at the frame that is shown. */
  pause() {
    this.run = this.target = null;
    this.onPlaying();
  }

  /** Stop at a frame. */
  seek(index) {
    this.pause();
    this.show(index);
  }

  /** Fetch a frame, also if it is shown already; resolves when it or a later choice is there. */
  show(index) {
    this.target = Math.max(0, Math.min(this.lastFrame, index));
    this.isRequested = false;
    this.fetching ??= this.#fetchTargets().finally(() => (this.fetching = null));
    return this.fetching;
  }

  async #fetchTargets() {
    while (this.target !== null && !this.signal.aborted) {
      const index = this.target;
      this.isRequested = true;
      try {
        const image = await createImageBitmap(await (await request(this.address(index), { signal: this.signal })).blob());
        if (this.target !== null) this.onFrame(image, (this.index = index));
        image.close();
      } catch (error) {
        await sleep(error instanceof ConnectionError ? RETRY_MS : WAIT_MS);
        if (error instanceof ConnectionError) continue;
        this.index = index; // playing goes on after it; the job or the preview reports the reason
      }
      if (this.isRequested) this.target = null;
    }
  }
}
