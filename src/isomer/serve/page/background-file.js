// A file of the user: a picture or video as background or behind the object, or the font of the title. It is uploaded for
// the downloads. The preview gets pictures as the server reads them, except for a video that the browser plays itself.

import { showNotice } from "./messages.js";
import { insist, read, request } from "./server.js";

const DRIFT = 0.2; // seconds that a playing background may be off before it is set right
const TOLERANCE = 0.01; // seconds, while it is paused
const $ = (id) => document.getElementById(id);

export class BackgroundFile {
  /**
   * `name` begins the IDs of its controls, and `prompt` is their text without a file.
   * `onDraw()` is called when there is something new to draw, `onChange()` when the user has chosen another file.
   */
  constructor({ name, prompt, onDraw, onChange }) {
    Object.assign(this, { prompt, onDraw, onChange, id: $(`${name}-id`), name: $(`${name}-name`), label: $(`${name}-label`) });
    Object.assign(this, { isPicture: name !== "font", remover: $(`${name}-remove`), loaded: "" });
    this.upload = null; // while a file is on its way: its `name`, its `abort`, and the promise whether it `hasFailed`
    this.image = null; // an ImageBitmap or a video element
    this.stills = null; // for a moving picture that the browser cannot play: the `shown` and the `wanted` frame
    this.copy = document.createElement("canvas").getContext("2d");
    const upload = $(`${name}-upload`);
    upload.onchange = () => {
      const [file] = upload.files;
      upload.value = ""; // so that the same file can be chosen again
      if (file) this.choose(file);
    };
    this.remover?.addEventListener("click", () => {
      this.#stopUpload();
      this.id.value = "";
      onChange();
      upload.focus();
    });
  }

  /** Whether the file that the user has chosen is not drawn yet. */
  get isLoading() {
    return Boolean(this.upload || this.isDecoding || (this.stills?.isFetching && !this.stills.isPlaying));
  }

  /** Take a file of the user, in place of one that is still on its way; `onAccepted()` is called if the server takes it. */
  choose(file, onAccepted) {
    this.#stopUpload();
    showNotice(""); // it may be about the file before
    const abort = new AbortController();
    this.upload = { name: file.name, abort, hasFailed: this.#upload(file, abort.signal, onAccepted) };
    this.label.textContent = "Uploading…";
    this.onDraw();
  }

  open(job, signal) {
    signal.addEventListener("abort", () => this.#stopUpload());
    Object.assign(this, { job, signal });
  }

  close() {
    if (this.image instanceof HTMLVideoElement) URL.revokeObjectURL(this.image.src);
    Object.assign(this, { image: null, stills: null, loaded: "", isDecoding: false });
  }

  /** Show the name of the file that the settings have, and load it if it is another than before. */
  update() {
    const id = this.id.value;
    if (!this.upload) this.label.textContent = id ? this.name.value || "Your file" : this.prompt;
    if (this.remover) this.remover.hidden = !id;
    if (id === this.loaded) return;
    this.close();
    this.loaded = id;
    if (!id || !this.isPicture) return;
    this.isDecoding = true;
    this.#attempt(() => this.#load(id)).then(() => {
      if (id === this.loaded) this.isDecoding = false;
      this.onDraw();
    });
  }

  /** Return the picture for a frame and its time in seconds; null without one. */
  follow(frame, time, isPlaying) {
    const { image, stills } = this;
    if (image instanceof HTMLVideoElement) this.#follow(time % image.duration, isPlaying);
    if (stills) Object.assign(stills, { wanted: frame, isPlaying });
    if (stills && !stills.isFetching && stills.shown !== frame) this.#fetchStill(stills);
    return image;
  }

  /** Fetch the picture of the wanted frame. Drawing it asks for the next one, so there is one request at a time. */
  async #fetchStill(stills) {
    const [id, frame] = [this.loaded, stills.wanted];
    stills.isFetching = true;
    await this.#attempt(async () => {
      const { image } = await this.#fetchImage(id, frame);
      if (stills !== this.stills) return;
      this.image.close();
      this.image = image;
    });
    Object.assign(stills, { isFetching: false, shown: frame });
    this.onDraw();
  }

  #fetchImage(id, frame) {
    const { signal } = this;
    return insist(async () => {
      const response = await request(`${this.#findAddress(id)}/image?frame=${frame}`, { signal });
      return { image: await createImageBitmap(await response.blob()), isMoving: response.headers.get("Isomer-Moves") === "true" };
    }, signal);
  }

  #findAddress(id) {
    return `v1/jobs/${this.job.id}/backgrounds/${id.split(":")[1]}`;
  }

  #follow(time, isPlaying) {
    const video = this.image;
    if (isPlaying && video.paused) video.play().catch(() => {});
    if (!isPlaying) video.pause();
    if (!video.seeking && Math.abs(video.currentTime - time) > (isPlaying ? DRIFT : TOLERANCE)) video.currentTime = time;
  }

  #stopUpload() {
    this.upload?.abort.abort();
    this.upload = null;
  }

  /** Resolves with whether it has failed, and was not merely stopped. */
  async #upload(file, signal, onAccepted) {
    const isUploaded = await this.#attempt(async () => {
      const address = `v1/jobs/${this.job.id}/backgrounds?kind=${this.isPicture ? "picture" : "font"}`;
      const response = await request(address, { method: "POST", body: file, signal });
      [this.id.value, this.name.value] = [(await response.json()).background, file.name];
    }, signal, file.name);
    if (signal.aborted) return false;
    this.upload = null;
    this.update();
    this.onDraw();
    if (!isUploaded) return true;
    this.onChange();
    onAccepted?.();
    return false;
  }

  async #load(id) {
    const { image, isMoving } = await this.#fetchImage(id, 0);
    const video = isMoving && (await openVideo(await read(this.#findAddress(id), "blob", this.signal)));
    this.signal.throwIfAborted();
    if (id !== this.loaded) return;
    this.image = video || image;
    this.stills = isMoving && !video ? { shown: 0 } : null;
    if (!video) return;
    const redraw = () => {
      if (video !== this.image) return;
      video.requestVideoFrameCallback(redraw); // the picture may come after the end of a seek
      if (video.paused) this.onDraw();
    };
    video.onseeked = this.onDraw;
    video.requestVideoFrameCallback(redraw);
  }

  /** Do something that may fail; then tell the user why. Return whether it worked. */
  async #attempt(action, signal = this.signal, name = this.name.value) {
    try {
      await action();
      return true;
    } catch (error) {
      if (!signal.aborted) showNotice(`${name || "Your file"}: ${error.message}`);
      return false;
    }
  }
}

/** Open a video and wait for its first frame; resolves with null if the browser cannot play it. */
async function openVideo(content) {
  const video = Object.assign(document.createElement("video"), { muted: true, loop: true, playsInline: true });
  await new Promise((resolve) => {
    video.onloadeddata = () => (video.currentTime = TOLERANCE / 2); // one that has neither played nor sought draws nothing
    video.onseeked = video.onerror = resolve;
    video.src = URL.createObjectURL(content);
  });
  if (!video.error && video.videoWidth) return video;
  URL.revokeObjectURL(video.src);
  return null;
}
