// The moving picture of a job: its preview video, or single pictures while there is no video of the present masks.

import { Playback } from "./playback.js";
import { StillPlayback } from "./still-playback.js";

export class Preview {
  /**
   * `address(index)` returns that of a single picture. `container` holds the video, unseen. `onFrame(image)` receives
   * the frame at `index`, valid during the call; `onPlaying()` is called at each start and stop.
   */
  constructor({ job, address, container, signal, onFrame, onPlaying }) {
    const listen = (name) => [
      (image, index) => {
        if (this.active !== this[name] || signal.aborted) return;
        this.index = index;
        onFrame(image);
      },
      () => signal.aborted || onPlaying(),
    ];
    this.video = new Playback(container, ...listen("video"));
    this.stills = new StillPlayback(job, address, signal, ...listen("stills"));
    this.active = this.stills;
    this.index = 0; // of the frame that is shown
    signal.addEventListener("abort", () => this.video.close());
  }

  get isPlaying() {
    return this.active.isPlaying;
  }

  /** The frame that is shown, or sought. */
  get position() {
    return this.active.target ?? this.index;
  }

  /** Go on with single pictures, because the masks have changed; resolves when the first one is shown. */
  showStills() {
    const wasPlaying = this.#switchTo(this.stills);
    const shown = this.stills.show(this.resumed);
    if (wasPlaying) this.stills.play();
    return shown;
  }

  /** Go on with the video that `video.open` has loaded. */
  showVideo() {
    const wasPlaying = this.#switchTo(this.video);
    this.video.seek(this.resumed);
    if (wasPlaying) this.video.play();
  }

  toggle() {
    if (this.isPlaying) this.seek(this.index); // a video that is paused may still go on by some frames
    else this.active.play();
  }

  /** Stop at a frame. */
  seek(index) {
    this.active.seek(index);
  }

  /** Stop so many frames after the one that is shown, or sought. */
  step(count) {
    this.seek(this.position + count);
  }

  #switchTo(playback) {
    const { isPlaying, active } = this;
    this.resumed = this.position;
    this.active = playback;
    active.pause();
    return isPlaying;
  }
}
