// @ts-check
// The user's videos on the start page. While it is shown, the list follows the server.

import { confirmDeletion } from "./confirm-deletion.js";
import { formatDuration } from "./format-time.js";
import { showNotice } from "./messages.js";
import { forgetVideo, listVideos } from "./saved-videos.js";
import { RefusedError, read, request, sleep } from "./server.js";

const BUSY_POLL_MS = 1000; // while a video is not done
const IDLE_POLL_MS = 5000; // other windows add and delete videos

/** @type {Record<string, string>} */
const STATES = { queued: "waiting", running: "in progress", failed: "failed", lost: "failed" };
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @typedef {object} Video What this browser has saved of a job, or the job as the server has it.
 * @property {string} id
 * @property {string} name
 * @property {string} [state]
 * @property {?number} [expires] In seconds since 1970.
 * @property {number} [bytes]
 */

/**
 * The entries of the list by the ID of their job. Each stays while its video does, with its focus and its picture.
 * @type {Map<string, Entry>}
 */
const entries = new Map();

/**
 * Show the videos of this browser or, if the server lists its jobs, those and the room that they take.
 * @param {AbortSignal} signal It is aborted when the user leaves the start page.
 */
export async function followVideos(signal) {
  showList(listVideos());
  while (!signal.aborted) {
    /** @type {Video[]} */
    let videos = [];
    try {
      if (!document.hidden) videos = await update(signal);
    } catch (error) {
      if (!signal.aborted) console.warn(error); // the next round asks again
    }
    const isBusy = document.hidden || videos.some(({ state }) => state === "queued" || state === "running");
    await sleep(isBusy ? BUSY_POLL_MS : IDLE_POLL_MS);
  }
}

/**
 * Show the videos as the server has them now, and return them.
 * @param {AbortSignal} signal
 * @returns {Promise<Video[]>}
 */
async function update(signal) {
  const server = await read("v1/server", "json", signal);
  const jobs = server.lists_jobs ? (await read("v1/jobs", "json", signal)).jobs : await readSavedJobs(signal);
  signal.throwIfAborted();
  showList(jobs);
  const storage = `${formatBytes(server.stored_bytes)} of ${formatBytes(server.storage_limit_bytes)} used, in ${server.folder}`;
  if (server.lists_jobs && $("storage").textContent !== storage) $("storage").textContent = storage;
  return jobs;
}

/**
 * Return the jobs of this browser, and forget those that the server no longer has.
 * @param {AbortSignal} signal
 * @returns {Promise<Video[]>}
 */
async function readSavedJobs(signal) {
  const readJob = async (/** @type {Video} */ { id }) => {
    try {
      return [await read(`v1/jobs/${id}`, "json", signal)];
    } catch (error) {
      if (!isGone(error)) throw error;
      forgetVideo(id);
      return [];
    }
  };
  return (await Promise.all(listVideos().map(readJob))).flat();
}

/** @param {Video[]} videos */
function showList(videos) {
  const list = $("saved-videos");
  for (const [id, entry] of entries) if (!videos.some((video) => video.id === id)) entry.remove();
  videos.forEach((video, place) => {
    const entry = entries.get(video.id) ?? new Entry(video);
    if (entry.element !== list.children[place]) list.insertBefore(entry.element, list.children[place] ?? null);
    entry.show(video);
  });
  $("saved").hidden = videos.length === 0;
}

/** One video in the list: its picture, its name and its state as a link, and the button that deletes it. */
class Entry {
  element = document.createElement("li");
  #picture = Object.assign(new Image(), { src: "icon.svg", alt: "" });
  #state = document.createElement("small");
  #hasPicture = false;
  #video;

  /** @param {Video} video */
  constructor(video) {
    this.#video = video;
    const link = Object.assign(document.createElement("a"), { href: `#${video.id}` });
    link.append(this.#picture, Object.assign(document.createElement("b"), { textContent: video.name }), this.#state);
    const button = Object.assign(document.createElement("button"), { className: "quiet small", textContent: "Delete" });
    button.ariaLabel = `Delete ${video.name}`;
    button.onclick = () => this.#delete();
    this.element.append(link, button);
    entries.set(video.id, this);
  }

  /** @param {Video} video */
  show({ state, expires, bytes = 0 }) {
    const kept = expires ? `kept for another ${formatDuration(expires - Date.now() / 1000)}` : "kept until you delete it";
    this.#state.textContent = state ? (STATES[state] ?? `${kept}, ${formatBytes(bytes)}`) : "";
    if (!state) this.#hasPicture = false; // the start page is opened anew, and the masks may have changed
    if (state === "done" && !this.#hasPicture) this.#loadPicture();
  }

  remove() {
    this.element.remove();
    entries.delete(this.#video.id);
    $("saved").hidden = entries.size === 0;
  }

  async #loadPicture() {
    this.#hasPicture = true;
    try {
      const { thumbnails } = await read(`v1/jobs/${this.#video.id}/thumbnails?count=1`, "json");
      this.#picture.src = thumbnails[0].image;
    } catch (error) {
      console.warn(error); // the icon stays
    }
  }

  async #delete() {
    const { id, name } = this.#video;
    if (!(await confirmDeletion(name))) return;
    try {
      await request(`v1/jobs/${id}`, { method: "DELETE" });
    } catch (error) {
      if (!isGone(error)) return showNotice(`${error instanceof Error ? error.message : error} ${name} was not deleted.`);
    }
    showNotice("");
    forgetVideo(id);
    this.remove();
    $("file").focus();
  }
}

/** @param {unknown} error */
function isGone(error) {
  return error instanceof RefusedError && error.status === 404;
}

/** @param {number} bytes */
function formatBytes(bytes) {
  return bytes < 2 ** 30 ? `${(bytes / 2 ** 20).toFixed(1)} MiB` : `${+(bytes / 2 ** 30).toFixed(1)} GiB`;
}
