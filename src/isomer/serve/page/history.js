// What the user has changed, as steps that can be undone: corrections, which the server keeps, the choice of objects, and the look.

import { showNotice } from "./messages.js";
import { readWarnings, request } from "./server.js";

const MAX_STORED = 40_000; // characters of the stored steps; the settings of a job have 64 KiB
export const CHANGED_ELSEWHERE = "The corrections were changed in another window, and are shown now.";

/** A correction has changed nothing, and was taken back; the message says why. */
class NoChangeError extends Error {}

/**
 * A step has what is on its far side, and taking it swaps that with the present. So undoing and redoing are the same.
 *
 * Each step has the `dropped` objects, and perhaps a `look`. One about a correction has the `key` and the `number` of that,
 * and its `range`, or the `correction` itself while the job lacks it.
 */
export class History {
  /**
   * `dropped` has the IDs of the objects that are left out, or is null for the server's choice; while a click may still
   * split off objects, it can be `{ except }` with the IDs of the others. `stored` is an earlier result of `toJSON`.
   *
   * `onChange()` is called when the masks have changed, and resolves when the frame shows it; `onStep()` when there are other
   * steps to store; `onState()` when there is news. `swapLook(look)` sets the controls to another look, and returns the one that they had.
   */
  constructor({ job, dropped, stored, signal, onChange, onStep, onState, swapLook }) {
    Object.assign(this, { job, dropped, signal, onChange, onStep, onState, swapLook });
    this.revision = 0; // counts the changes of the corrections
    this.foreignChanges = 0; // counts those of them that were made elsewhere
    this.queue = Promise.resolve(); // of changes, which are made one after the other
    this.unfinished = 0; // number of those that are not made yet
    this.unread = new Set(); // the keys of corrections that the server reads only when the job is done
    this.#restore(stored);
  }

  /** Return the newest steps, as many as can be stored. */
  toJSON() {
    const [past, future] = [this.past, this.future].map((steps) => steps.map(({ click, ...step }) => step));
    while (JSON.stringify([past, future]).length > MAX_STORED) (future.length > past.length ? future : past).shift();
    return { past, future };
  }

  /** Make a change after the earlier ones. `change()` resolves with its step, or with nothing if there is none to add. */
  async make(change) {
    const made = this.queue.then(async () => {
      const step = await change();
      if (step) this.#record(step);
    });
    this.queue = made.catch(() => {});
    this.unfinished++;
    showNotice(""); // it was about an earlier change
    this.onState();
    const failure = await made.catch((error) => error);
    this.unfinished--;
    if (this.signal.aborted) return;
    if (failure) {
      showNotice(failure instanceof NoChangeError ? failure.message : `${failure.message} The change was not made.`);
      return this.onState();
    }
    this.onStep();
    await this.onChange();
  }

  /** Record that the look has changed from an earlier one, perhaps together with the choice of objects. */
  changeLook(look, dropped = this.dropped) {
    const step = { look, dropped: this.dropped };
    this.dropped = dropped;
    this.queue = this.queue.then(() => {
      this.#record(step);
      if (!this.signal.aborted) this.onStep();
    });
  }

  undo() {
    this.make(() => this.stepBack());
  }

  redo() {
    this.make(() => this.stepForward());
  }

  /** Delete the correction of a number, from 1. */
  delete(number) {
    return this.#changeCorrection(number, {});
  }

  /** Give the correction of a number another `start` or `end`; with null, it lasts as long as the flaw. */
  limit(number, range) {
    return this.#changeCorrection(number, { range });
  }

  /** Take back the corrections of the running job that have changed nothing, given the server's list of all. */
  async dropUnchanged(listed) {
    const isIdle = ({ correction, changed, is_complete: isComplete }) => isComplete && !changed.length && this.unread.has(toKey(correction));
    const keys = listed.filter(isIdle).map(({ correction }) => toKey(correction));
    this.unread.clear();
    if (!keys.length) return;
    await this.make(async () => {
      for (const key of keys) await this.#swapCorrection({ key });
      this.past = this.past.filter(({ key }) => !keys.includes(key));
    });
  }

  /** Take over what another window has done to the corrections. */
  async refresh() {
    const takingOver = this.queue.then(() => this.#takeOver());
    this.queue = takingOver.catch(() => {});
    await takingOver;
  }

  /** Take over the choice of objects and the steps, where another window has changed them. */
  follow({ dropped = this.dropped, history }) {
    this.dropped = dropped;
    if (history) this.#restore(history);
  }

  /** Whether a job from the server has other masks than those that are shown. */
  differsFrom({ corrections, revision }) {
    return revision !== this.job.revision || JSON.stringify(corrections) !== JSON.stringify(this.job.corrections);
  }

  // --- The parts of a change, for `make` ---

  /** Send a correction, and return its step. If it changes nothing, it is taken back, and this rejects with the reason. */
  async add(correction) {
    const step = { dropped: this.dropped };
    await this.#checkCurrent();
    const response = await this.#request("", "POST", correction);
    const [job, [reason]] = [await response.json(), readWarnings(response)];
    this.#takeCorrections(reason ? await (await this.#request(`/${job.corrections.length}`, "DELETE")).json() : job);
    if (reason) throw new NoChangeError(reason);
    this.revision++;
    if (job.state !== "done") this.unread.add(toKey(job.corrections.at(-1)));
    return { ...step, key: toKey(job.corrections.at(-1)), number: job.corrections.length };
  }

  /** Delete the correction that `add` has just sent. */
  withdraw() {
    return this.#send(`/${this.job.corrections.length}`, "DELETE");
  }

  stepBack() {
    return this.#move(this.past, this.future);
  }

  stepForward() {
    return this.#move(this.future, this.past);
  }

  #record(step) {
    this.past.push(step);
    this.future.length = 0;
  }

  /** Set the steps. The corrections that these lack, such as those of a project, get steps of their own. */
  #restore({ past = [], future } = {}) {
    const count = (hasStep) => past.filter((step) => "key" in step && !step.range && hasStep(step)).length;
    const unknown = this.job.corrections.length - count((step) => !step.correction) + count((step) => step.correction);
    this.past = [...Array.from({ length: Math.max(0, unknown) }, () => ({ key: null })), ...past];
    this.future = future ? [...future] : this.job.undone.map((correction) => ({ key: toKey(correction), correction })).reverse();
  }

  #changeCorrection(number, change) {
    const key = toKey(this.job.corrections[number - 1]); // an earlier change may still give it another number
    return this.make(async () => {
      const step = { ...change, key, number, dropped: this.dropped };
      return (await this.#swapCorrection(step)) ? step : null;
    });
  }

  async #move(from, to) {
    const step = from.at(-1);
    if (!step) return;
    if ("key" in step) await this.#swapCorrection(step);
    [this.dropped, step.dropped] = ["dropped" in step ? step.dropped : this.dropped, this.dropped];
    if (step.look) step.look = this.swapLook(step.look);
    to.push(from.pop());
  }

  /** Restore, limit or delete the correction of a step; return false if the job no longer has it. */
  async #swapCorrection(step) {
    await this.#checkCurrent();
    const { corrections, undone } = this.job;
    if (step.correction) {
      const number = Math.min(step.number ?? Infinity, corrections.length + 1);
      const isNext = number > corrections.length && JSON.stringify(undone[0]) === JSON.stringify(step.correction);
      await (isNext ? this.#send("/redo", "POST") : this.#send(`/${number}/restore`, "POST", step.correction));
      Object.assign(step, { correction: null, number });
      return true;
    }
    const isMeant = (correction) => correction && (step.key === null || toKey(correction) === step.key);
    const number = isMeant(corrections[step.number - 1]) ? step.number : corrections.findLastIndex(isMeant) + 1;
    const correction = corrections[number - 1];
    if (!correction) return false;
    if (step.range) {
      await this.#send(`/${number}`, "PATCH", step.range);
      step.range = { start: correction.start ?? null, end: correction.end ?? null };
    } else {
      await this.#send(number === corrections.length ? "/last" : `/${number}`, "DELETE");
      Object.assign(step, { correction, key: toKey(correction), number });
    }
    return true;
  }

  /** Refuse a change that the user has meant for masks which the job no longer has. */
  async #checkCurrent() {
    if (await this.#takeOver()) throw new Error(CHANGED_ELSEWHERE);
  }

  async #takeOver() {
    const job = await (await request(`v1/jobs/${this.job.id}`, { signal: this.signal })).json();
    const hasChanged = this.differsFrom(job);
    this.#takeCorrections(job);
    if (!hasChanged) return false;
    this.revision++;
    this.foreignChanges++;
    if ("dropped" in job.settings) this.dropped = job.settings.dropped; // a click changes both
    this.#restore(job.settings.history);
    this.onChange();
    return true;
  }

  async #send(path, method, content) {
    this.#takeCorrections(await (await this.#request(path, method, content)).json());
    this.revision++;
  }

  #request(path, method, content) {
    const options = { method, body: JSON.stringify(content), headers: { "Content-Type": "application/json" }, signal: this.signal };
    return request(`v1/jobs/${this.job.id}/corrections${path}`, options);
  }

  #takeCorrections({ corrections, undone, revision }) {
    Object.assign(this.job, { corrections, undone, revision });
  }
}

/** Return a short text that tells a correction from others, whatever its range. Its first point is enough for that. */
export function toKey({ frame, add, remove, box, brush, mask, meaning }) {
  return JSON.stringify([frame, add?.[0], remove?.[0], box, brush?.points[0], brush?.points.length, mask?.counts.length, meaning]);
}
