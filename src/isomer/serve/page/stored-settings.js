// @ts-check
// The settings that the server keeps with a job. Several windows may show one job, so each sends only what its user has
// changed, and follows the changes of the others. This browser keeps a change until the server has it.

import { findVideo, saveVideo } from "./saved-videos.js";
import { insist, request, sleep } from "./server.js";

const DELAY_MS = 200; // so that not every letter and every step of a slider is sent
const OWN_KEYS = ["view", "time"]; // which a window does not take from others

/** @typedef {Record<string, any>} Settings */

export class StoredSettings {
  /**
   * @param {{ id: string, settings: Settings }} job
   * @param {AbortSignal} signal It is aborted when the job is closed.
   */
  constructor(job, signal) {
    this.id = job.id;
    this.signal = signal;
    /** As the server has them, as far as this window knows. */
    this.stored = job.settings;
    /** @type {Settings} The changes of this window that the server lacks. */
    this.unsent = {};
    this.isSending = false;
    /** It changes whenever this window sends something, which makes earlier answers of the server outdated. */
    this.version = 0;

    // Earlier versions kept all settings in the browser. The earliest have no time, and count.
    const { settings: earlier, unsent } = findVideo(job.id) ?? {};
    const isNewerHere = earlier && !(earlier.time < job.settings.time);
    /** @type {Settings} As this window shows them. */
    this.values = { ...(isNewerHere ? earlier : job.settings), ...unsent };
    this.#keep(findChanges(this.stored, this.values));
    saveVideo(job.id, { settings: undefined });
  }

  /**
   * Store those of the window's settings that have changed.
   * @param {Settings} values
   */
  save(values) {
    const changes = findChanges(this.values, values);
    this.values = structuredClone({ ...this.values, ...values });
    this.#keep(changes);
  }

  /**
   * Take the server's settings, and return what other windows have changed in them.
   * @param {Settings} settings
   * @param {number} version The `version` from before they were requested.
   * @returns {Settings}
   */
  follow(settings, version) {
    if (this.isSending || version !== this.version) return {};
    const changes = findChanges(this.stored, settings);
    for (const key of OWN_KEYS) delete changes[key];
    this.stored = settings;
    this.values = structuredClone({ ...this.values, ...changes });
    return changes;
  }

  /** @param {Settings} changes */
  #keep(changes) {
    if (!Object.keys(changes).length) return;
    Object.assign(this.unsent, structuredClone(changes));
    saveVideo(this.id, { unsent: { ...findVideo(this.id)?.unsent, ...changes } });
    if (!this.isSending) this.#sendAll().catch(console.warn); // the next change sends these again
  }

  async #sendAll() {
    this.isSending = true;
    try {
      while (Object.keys(this.unsent).length) {
        await insist(() => this.#send(), this.signal);
        await sleep(DELAY_MS);
      }
    } finally {
      this.isSending = false;
      this.version++;
    }
  }

  async #send() {
    const sent = { ...this.unsent };
    const time = Math.max(Date.now(), (this.stored.time ?? 0) + 1); // clocks differ
    const body = JSON.stringify({ ...sent, time });
    await request(`v1/jobs/${this.id}/settings`, { method: "PATCH", body, keepalive: true });
    this.stored = { ...this.stored, ...sent, time };
    this.unsent = findChanges(sent, this.unsent);
    const video = findVideo(this.id); // the user may have deleted it meanwhile
    if (video) saveVideo(this.id, { unsent: findChanges(sent, video.unsent ?? {}) });
  }
}

/**
 * Return the entries of some settings that earlier ones lack, or have with another value.
 * @param {Settings} earlier
 * @param {Settings} settings
 * @returns {Settings}
 */
function findChanges(earlier, settings) {
  const entries = Object.entries(settings);
  return Object.fromEntries(entries.filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(earlier[key])));
}
