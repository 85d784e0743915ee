// A picture or video of the user as background, or behind the object. It is uploaded for the downloads and drawn here for the preview.

import { showNotice } from "./messages.js";
import { request } from "./server.js";

const DRIFT = 0.2; // seconds that a playing background may be off before it is set right
const TOLERANCE = 0.01; // seconds, while it is paused
const $ = (id) => document.getElementById(id);

export class BackgroundFile {
  /**
   * `name` begins the IDs of its controls, and `prompt` is their text without a file. `fit` is "cover" or "contain".
   * `onDraw()` is called when there is something new to draw, `onChange()` when the user has chosen another file.
   */
  constructor({ name, prompt, fit, onDraw, onChange }) {
    Object.assign(this, { prompt, fit, onDraw, id: $(`${name}-id`), label: $(`${name}-name`) });
    this.image = null; // an ImageBitmap or a video element
    this.copy = document.createElement("canvas").getContext("2d");
    const upload = $(`${name}-upload`);
    upload.onchange = async () => {
      const [file] = upload.files;
      upload.value = ""; // so that the same file can be chosen again
      if (file && (await this.#upload(file))) onChange();
    };
  }

  /** Go on without a file. */
  remove() {
    this.close();
    this.id.value = "";
    this.label.textContent = this.prompt;
  }

  /** Load the file that belongs to the settings of a job, if there is one. */
  async open(job, signal) {
    this.close();
    Object.assign(this, { job, signal });
    await this.#attempt(() => this.#load());
  }

  close() {
    if (this.image instanceof HTMLVideoElement) URL.revokeObjectURL(this.image.src);
    this.image = null;
  }

  /** Return what is behind a frame at a time in seconds, as an image of this size; null without a file. */
  render(time, isPlaying, width, height) {
    const { image } = this;
    if (!image) return null;
    if (image instanceof HTMLVideoElement) this.#follow(time % image.duration, isPlaying);
    const [fullWidth, fullHeight] = [image.videoWidth ?? image.width, image.videoHeight ?? image.height];
    const scale = (this.fit === "cover" ? Math.max : Math.min)(width / fullWidth, height / fullHeight);
    const [shownWidth, shownHeight] = [scale * fullWidth, scale * fullHeight];
    Object.assign(this.copy.canvas, { width, height });
    this.copy.drawImage(image, (width - shownWidth) / 2, (height - shownHeight) / 2, shownWidth, shownHeight);
    return this.copy.canvas;
  }

  #follow(time, isPlaying) {
    const video = this.image;
    if (isPlaying && video.paused) video.play().catch(() => {});
    if (!isPlaying) video.pause();
    if (!video.seeking && Math.abs(video.currentTime - time) > (isPlaying ? DRIFT : TOLERANCE)) video.currentTime = time;
  }

  #upload(file) {
    return this.#attempt(async () => {
      this.label.textContent = "Uploading…";
      const response = await request(`v1/jobs/${this.job.id}/backgrounds`, { method: "POST", body: file, signal: this.signal });
      this.id.value = (await response.json()).background;
      await this.#load();
    });
  }

  async #load() {
    const id = this.id.value;
    if (!id) return;
    const path = `v1/jobs/${this.job.id}/backgrounds/${id.split(":")[1]}`;
    const image = await decode(await (await request(path, { signal: this.signal })).blob());
    this.signal.throwIfAborted();
    this.close();
    this.image = image;
    const redraw = () => {
      if (image !== this.image) return;
      image.requestVideoFrameCallback(redraw); // the picture may come after the end of a seek
      if (image.paused) this.onDraw();
    };
    if (image instanceof HTMLVideoElement) {
      image.onseeked = this.onDraw;
      image.requestVideoFrameCallback(redraw);
    }
    this.onDraw();
  }

  /** Do something that may fail; then tell the user why. Return whether it worked. */
  async #attempt(action) {
    const { signal } = this;
    try {
      await action();
      return true;
    } catch (error) {
      if (!signal.aborted) showNotice(error.message);
      return false;
    } finally {
      if (!signal.aborted) this.label.textContent = this.id.value ? "Choose another file" : this.prompt;
    }
  }
}

/** Decode a picture, or open a video and wait for its first frame. */
async function decode(content) {
  try {
    return await createImageBitmap(content);
  } catch {} // not a picture
  const video = Object.assign(document.createElement("video"), { muted: true, loop: true, playsInline: true });
  await new Promise((resolve, reject) => {
    video.onloadeddata = () => (video.currentTime = TOLERANCE / 2); // one that has neither played nor sought draws nothing
    video.onseeked = resolve;
    video.onerror = () => reject(new Error("This browser cannot show this file; downloads have it."));
    video.src = URL.createObjectURL(content);
  });
  return video;
}
