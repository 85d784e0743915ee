// Plays a preview, and says of each picture which frame it is.

const TOLERANCE = 1e-3; // seconds by which times differ after rounding
const WAIT_MS = 20; // between looks for a picture
const MAX_ATTEMPTS = 10; // to get the picture of a frame after the seek to it has ended

/** Plays the preview of a job: one video in which each frame is above its probability map. */
export class Playback {
  /**
   * `container` holds the video, unseen; `onFrame(image, index)` receives each frame, an image that is valid during the
   * call; `onPlaying()` is called at each start and stop.
   */
  constructor(container, onFrame, onPlaying) {
    Object.assign(this, { container, onFrame, onPlaying });
    this.video = null;
    this.times = [];
    this.isMuted = true;
    this.target = null; // the frame to stop at, until the video is there
    this.sought = null; // the frame that the video is on its way to, perhaps an earlier target
  }

  get isPlaying() {
    return this.video !== null && !this.video.paused;
  }

  /** Whether the video has sound; browsers know it once some of it was decoded. */
  get hasSound() {
    const { mozHasAudio, webkitAudioDecodedByteCount, audioTracks } = this.video ?? {};
    return Boolean(mozHasAudio || webkitAudioDecodedByteCount || audioTracks?.length);
  }

  get lastFrame() {
    return this.times.length - 1;
  }

  /** Load a preview in place of the one before, with the `times` of its frames in seconds. */
  async open(preview, times, signal) {
    const video = document.createElement("video");
    Object.assign(video, { muted: this.isMuted, playsInline: true, className: "unseen", tabIndex: -1 });
    video.setAttribute("aria-hidden", "true");
    video.src = URL.createObjectURL(preview);
    this.container.append(video);
    try {
      await once(video, "loadeddata");
      await waitForPicture(video);
      signal.throwIfAborted();
    } catch (error) {
      discard(video);
      throw error;
    }
    this.close();
    Object.assign(this, { video, times });
    video.onplay = video.onpause = () => this.onPlaying();
    video.onseeked = () => this.#finishSeek();
    this.#follow(video);
  }

  close() {
    if (this.video) discard(this.video);
    this.video = this.target = this.sought = null;
  }

  play() {
    this.video.loop = true;
    this.video.play().catch(() => {}); // some browsers want a tap first
  }

  pause() {
    this.video.loop = false; // otherwise a seek to the last frame may end on the first
    this.video.pause();
  }

  /** Switch the sound on or off, and return whether it is on. */
  toggleSound() {
    this.isMuted = !this.isMuted;
    if (this.video) this.video.muted = this.isMuted;
    return !this.isMuted;
  }

  /** Stop at a frame. */
  seek(index) {
    this.pause();
    this.target = Math.max(0, Math.min(this.lastFrame, index));
    if (!this.video.seeking) this.#seekTarget();
  }

  #seekTarget() {
    this.sought = this.target;
    this.video.currentTime = middleOf(this.times, this.target, this.video.duration);
  }

  #finishSeek() {
    this.#handOver(this.video.currentTime);
    if (this.target === null || this.target === this.sought) this.target = null; // a video that loops seeks by itself
    else this.#seekTarget();
  }

  #follow(video) {
    video.requestVideoFrameCallback((_, { mediaTime }) => {
      if (video !== this.video) return;
      if (!video.seeking) this.#handOver(mediaTime);
      this.#follow(video);
    });
  }

  /**
   * Hand over the picture that the video shows, for which the browser told `time`.
   *
   * The video may be a frame further by now. So the picture is copied once, and where the copy has a time of its own,
   * that counts. (Browsers that do not support this give it none, or one near 0.)
   */
  #handOver(time) {
    const picture = copyPicture(this.video);
    if (!picture) return; // it follows, with a time of its own
    this.onFrame(picture, frameAt(this.times, Math.max(time, (picture.timestamp ?? 0) / 1e6)));
    picture.close?.();
  }
}

/** Reads single frames of a preview, one at a time, apart from the video that plays. */
export class FrameReader {
  /** For the arguments see `Playback.open`. */
  constructor(preview, times) {
    this.times = times;
    this.video = Object.assign(document.createElement("video"), { muted: true, playsInline: true, preload: "auto" });
    this.loading = once(this.video, "loadedmetadata");
    this.closing = new Promise((resolve) => (this.onClose = resolve));
    this.video.src = URL.createObjectURL(preview);
  }

  get width() {
    return this.video.videoWidth;
  }

  get height() {
    return this.video.videoHeight;
  }

  /** Return the picture of a frame, which the caller closes; nothing if it cannot be read, or if the reader is closed. */
  read(index) {
    return Promise.race([this.#seek(index), this.closing]).catch(console.warn);
  }

  close() {
    this.isClosed = true;
    this.onClose();
    discard(this.video);
  }

  async #seek(index) {
    const { video, times } = this;
    await this.loading;
    video.currentTime = middleOf(times, index, video.duration);
    await once(video, "seeked");
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (this.isClosed) return null; // nobody waits for the picture, so nobody would close it
      const picture = copyPicture(video);
      const isOfOtherFrame = picture?.timestamp && frameAt(times, picture.timestamp / 1e6) !== index;
      if (picture && !isOfOtherFrame) return picture;
      picture?.close();
      await new Promise((resolve) => setTimeout(resolve, WAIT_MS));
    }
    return copyPicture(video); // the browser does not tell the time of a picture
  }
}

/** The last frame whose time has come. */
function frameAt(times, time) {
  let [low, high] = [0, times.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (times[middle] <= time + TOLERANCE) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Copy what a video shows, or return the video where browsers cannot; null if it has no picture yet. */
function copyPicture(video) {
  if (video.readyState < HTMLMediaElement.HAVE_CURRENT_DATA) return null;
  if (!("VideoFrame" in window)) return video;
  try {
    return new VideoFrame(video);
  } catch {
    return null; // the data is there, but not decoded
  }
}

/** Wait until a video has a picture. */
async function waitForPicture(video) {
  let picture;
  while (!(picture = copyPicture(video))) await new Promise((resolve) => setTimeout(resolve, WAIT_MS));
  picture.close?.();
}

function middleOf(times, index, duration) {
  return (times[index] + (times[index + 1] ?? duration)) / 2;
}

function once(video, type) {
  return new Promise((resolve, reject) => {
    video.addEventListener(type, resolve, { once: true });
    video.addEventListener("error", () => reject(new Error("This browser cannot play H.264 video.")), { once: true });
  });
}

function discard(video) {
  video.onplay = video.onpause = video.onseeked = null;
  video.pause();
  video.remove();
  URL.revokeObjectURL(video.src);
}
