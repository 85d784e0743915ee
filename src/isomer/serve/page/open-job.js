// The job that the player shows. It follows the job to its end, and keeps preview, objects and timeline up to date.

import { Countdown } from "./countdown.js";
import { Edits } from "./edits.js";
import { History } from "./history.js";
import { describeTimeLeft, followJob } from "./job-progress.js";
import { showNotice } from "./messages.js";
import { THE_REST } from "./objects.js";
import { Preview } from "./preview.js";
import { read, request, sleep } from "./server.js";
import { Sticker } from "./sticker.js";
import { reword } from "./wording.js";

const POLL_MS = 250;
const WATCH_MS = 2000; // between looks for changes from other windows

export class OpenJob {
  /**
   * `objects` and `timeline` are filled in; `edges()` returns the user's choice. `onState()` is called when there is
   * something new to show, `onEdit()` after each edit, and `onSettings(changes)` with what another window has changed in the
   * `storedSettings`. For the others see `History` and `Preview`.
   */
  constructor({ job, dropped, stored, storedSettings, signal, objects, timeline, edges, container, onFrame, onPlaying, onState, onEdit, onSettings, swapLook }) {
    Object.assign(this, { job, storedSettings, signal, objects, timeline, edges, onSettings });
    this.onState = () => signal.aborted || onState();
    this.address = `v1/jobs/${job.id}`;
    this.times = null; // of the frames in seconds, once the job is done
    this.toCheck = []; // the first of each run of frames in which a hidden object may show
    this.extents = null; // the `boxes` around the objects of each frame, and the `cuts`
    this.pictures = []; // the box inside the bars of each frame, or null
    this.blurred = new Set(); // the frames whose bars are blurred
    this.sticker = null; // the last one of `findSticker`
    this.timeLeft = ""; // of the tracking or of the new video
    objects.shots = [];
    this.empty = null; // frames without an object, when the timeline was last loaded
    this.spread = null; // how far the last correction has come, while it is on its way
    this.listed = []; // the corrections, each with the runs of frames that it has changed
    this.correctionCount = job.corrections.length; // when the objects were last loaded
    this.cutoutSource = null; // for the strip
    this.isUpdating = false;
    this.loaded = { objects: null, timeline: null, video: null }; // for which state of the edits
    this.updates = 0; // number of pictures with new masks that are on their way
    const onChange = () => {
      this.empty ??= [];
      this.onState();
      return this.update();
    };
    const onStep = () => {
      onEdit();
      this.onState();
    };
    this.history = new History({ job, dropped, stored, signal, onChange, onStep, onState: this.onState, swapLook });
    this.edits = new Edits({ job, history: this.history, objects, signal, onState: this.onState });
    const address = (index) => `${this.address}/preview/${index}?${this.#describeMasks()}&wait=false`;
    this.preview = new Preview({ job, address, container, signal, onFrame, onPlaying });
  }

  get isDone() {
    return this.times !== null;
  }

  /** Whether the frame that is shown lacks an edit. */
  get isFrameOutdated() {
    return this.edits.pending.length > 0 || this.updates > 0 || (this.spread !== null && !this.#hasReachedFrame());
  }

  /** Whether what the timeline route returns is loaded for the edits as they are, or will not come. */
  get hasTimeline() {
    return this.isDone && (!this.isUpdating || this.loaded.timeline === this.#describeState());
  }

  get frameCount() {
    return Math.max(this.job.frames_total ?? 0, this.job.frames_done);
  }

  /** Show the first frame and play; resolves when the job is done. */
  async start() {
    const { job, preview, signal } = this;
    preview.showStills();
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) preview.toggle();
    const takeProgress = ({ corrections, undone, revision, ...progress }) => {
      Object.assign(job, progress); // the answers to corrections may be newer
      this.onState();
    };
    if (job.state !== "done") takeProgress(await followJob(job.id, signal, takeProgress));
    this.times = (await this.#read("times")).times;
    this.update();
    this.#watch().catch((error) => signal.aborted || showNotice(error.message));
  }

  /** Show the masks as they are now: at once in single pictures, then in a new video. Resolves with the first picture. */
  update() {
    if (this.isDone && !this.isUpdating) this.#catchUp();
    return this.#showNewMasks();
  }

  /** Return the sticker of the objects for a messenger or, without one, at full size; null until they are known. */
  findSticker(messenger) {
    if (this.extents && (!this.sticker || this.sticker.messenger !== messenger)) this.sticker = new Sticker(this.extents, this.times, messenger);
    return this.sticker;
  }

  /** Have the server compute what a click on this frame needs, while the user still looks at it. */
  prepareClicks() {
    const frame = this.preview.position;
    if (!this.isDone || this.prepared === frame) return;
    this.prepared = frame;
    request(`${this.address}/corrections/prepare?frame=${frame}`, { method: "POST", signal: this.signal }).catch(() => {});
  }

  /** Follow what other windows do to the corrections and the settings, until the job is closed. */
  async #watch() {
    for (;;) {
      await sleep(WATCH_MS, this.signal);
      if (document.hidden) continue;
      const { version } = this.storedSettings;
      const job = await read(this.address, "json", this.signal);
      if (this.history.differsFrom(job)) await this.history.refresh().catch(console.warn);
      this.signal.throwIfAborted();
      if (!this.history.unfinished) this.onSettings(this.storedSettings.follow(job.settings, version));
    }
  }

  async #showNewMasks() {
    this.updates++;
    this.onState();
    await this.preview.showStills();
    this.updates--;
    this.onState();
  }

  #hasReachedFrame() {
    const { index } = this.preview;
    return this.spread?.reached.some(([first, last]) => first <= index && index <= last);
  }

  #read(path, type = "json") {
    return read(`${this.address}/${path}`, type, this.signal, () => {
      this.timeLeft = "";
      this.onState();
    });
  }

  #describeChoice() {
    const choice = this.objects.toParameters(this.history.dropped);
    return new URLSearchParams(this.objects.hides ? [...choice, ["hide", true]] : choice);
  }

  /** Return the request for the objects, and the state of the edits. Hiding everybody lists those whom its search adds. */
  #describeObjects() {
    const { objects, history } = this;
    const query = objects.hidesEverybody(history.dropped) ? "hide=true&keep=all" : objects.hides ? "hide=true" : "";
    return `objects?${query}#${history.revision}`;
  }

  #describeMasks() {
    const edges = this.edges() === "map" ? "map" : "refined"; // the preview has no soft edges
    return new URLSearchParams([["edges", edges], ...this.#describeChoice()]);
  }

  #describeState() {
    return `${this.#describeObjects()}?${this.#describeMasks()}`;
  }

  /** Load what follows from the edits, again if the user has made more of them meanwhile. */
  async #catchUp() {
    this.isUpdating = true;
    this.onState();
    let [state, failure] = [null, null];
    while (state !== this.#describeState() && !this.signal.aborted) {
      state = this.#describeState();
      failure = await this.#load(state).catch((error) => error);
      await this.history.queue; // an edit that is being made may have caused a failure
    }
    if (this.signal.aborted) return;
    if (failure) showNotice(failure.message);
    else if (this.loaded.video === state) this.preview.showVideo();
    this.isUpdating = false;
    this.onState();
  }

  /** Load objects, video and timeline, as long as the edits are in a state. */
  async #load(state) {
    const { loaded } = this;
    const { hides } = this.objects;
    if (loaded.objects !== this.#describeObjects()) {
      const { revision } = this.history;
      const warning = await this.#followSpread();
      await this.#loadCorrections();
      await this.history.dropUnchanged(this.listed);
      if (warning && revision) showNotice(reword(warning)); // not about a change from before the page was opened
      await this.#loadObjects();
    }
    if (state === this.#describeState()) await this.#loadTimeline(state);
    while (loaded.video !== state && state === this.#describeState()) {
      const isWritten = new AbortController();
      this.#followWriting(isWritten.signal).catch(() => {}); // it ends when the video is written
      const video = await this.#read(`preview?${this.#describeMasks()}&interruptible=true`, "blob").finally(() => isWritten.abort());
      this.timeLeft = "";
      if (!video.size) await this.history.queue; // a correction has interrupted it
      if (!video.size || state !== this.#describeState()) continue;
      await this.preview.video.open(video, this.times, this.signal);
      const { videoWidth, videoHeight } = this.preview.video.video;
      this.cutoutSource = { video, times: this.times, boxes: this.extents.boxes, hides, aspect: (2 * videoWidth) / videoHeight };
      loaded.video = state;
    }
  }

  async #followWriting(signal) {
    for (;;) {
      await sleep(2 * POLL_MS, signal);
      const files = await (await request(`${this.address}/results`, { signal })).json();
      const file = files.find(({ kind }) => kind === "preview");
      this.timeLeft = file ? describeTimeLeft(file) : "";
      this.onState();
    }
  }

  /** Show the corrections spreading, until they have reached all frames; return the warning about them, if there is one. */
  async #followSpread() {
    const { preview } = this;
    const countdown = new Countdown();
    let spread;
    try {
      while (!(spread = await this.#read("corrections/progress")).is_complete && !spread.error) {
        const hadReached = this.#hasReachedFrame();
        Object.assign(this, { spread, timeLeft: countdown.describe(spread.progress) });
        if (this.#hasReachedFrame() && !hadReached && !preview.isPlaying) this.#showNewMasks();
        await this.#loadCorrections(); // their bars grow
        await sleep(POLL_MS, this.signal);
      }
      if (this.spread && !this.#hasReachedFrame()) this.#showNewMasks();
      return spread.warning;
    } finally {
      Object.assign(this, { spread: null, timeLeft: "" });
      this.onState();
    }
  }

  async #loadCorrections() {
    this.listed = (await this.#read("corrections")).corrections;
    this.onState();
  }

  async #loadObjects() {
    const { history, job } = this;
    const wanted = this.#describeObjects();
    const { objects } = await this.#read(wanted);
    this.signal.throwIfAborted();
    if (wanted !== this.#describeObjects()) return;
    const findKept = () => this.objects.objects.filter(({ number }) => !this.objects.findDropped(history.dropped).includes(number));
    const hadKept = findKept().length > 0 || history.dropped?.except?.length > 0;
    this.objects.show(objects, this.frameCount);
    history.dropped &&= this.objects.findDropped(history.dropped).filter((id) => id === THE_REST || this.objects.find(id)); // corrections remove some
    // The chosen object may have gone with the correction that made it. Its choice would leave all frames empty.
    if (hadKept && !findKept().length && job.corrections.length < this.correctionCount) {
      history.dropped = this.objects.hides ? [] : null;
      history.onStep();
      this.#showNewMasks();
    }
    this.correctionCount = job.corrections.length;
    this.loaded.objects = wanted;
    this.onState();
  }

  async #loadTimeline(state) {
    const { cuts, to_check: frames, boxes, empty, pictures = [], blurred = [] } = await this.#read(`timeline?${this.#describeChoice()}`);
    this.signal.throwIfAborted();
    const count = new Set([...(this.empty ?? empty), ...empty]).size - (this.empty ?? empty).length;
    if (count) showNotice(`The change leaves no object in ${count} of ${this.frameCount} frames.`);
    Object.assign(this, { toCheck: frames.filter((frame, place) => frames[place - 1] !== frame - 1), extents: { boxes, cuts }, sticker: null, empty, pictures, blurred: new Set(blurred) });
    this.objects.shots = [0, ...cuts].map((first, place) => [first, (cuts[place] ?? this.frameCount) - 1]);
    this.timeline.showMarks({ cut: cuts });
    this.loaded.timeline = state;
    this.onState();
  }
}
