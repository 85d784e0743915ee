// What the user changes in the masks: corrections, which the server keeps, and the choice of objects. Both can be undone.

import { showNotice } from "./messages.js";
import { request } from "./server.js";

export class Edits {
  /**
   * `dropped` has the IDs of those of the `objects` that are left out, or is null for the server's choice. `onChange()`
   * is called when the masks have changed, and resolves when the frame shows it; `onState()` when there is news.
   */
  constructor({ job, objects, dropped, signal, onChange, onState }) {
    Object.assign(this, { job, objects, dropped, signal, onChange, onState });
    // A step of the history may have a correction, and may have the `dropped` objects on its far side.
    this.past = job.corrections.map(() => ({ hasCorrection: true }));
    this.future = job.undone.map(() => ({ hasCorrection: true }));
    this.pending = []; // corrections that are not shown yet
    this.revision = 0; // counts the changes of the corrections
    this.queue = Promise.resolve(); // of edits, which are made one after the other
  }

  /** Send a correction. */
  correct(correction) {
    this.#make(correction, () => this.#add(correction));
  }

  /** Keep or drop the whole thing at the one point of a correction. */
  select(correction) {
    if (this.job.state !== "done") return this.correct(correction); // its objects have no IDs yet
    this.#make(correction, () => (correction.add ? this.#keepAt(correction) : this.#dropAt(correction)));
  }

  /** Leave an object out, or take it back. */
  toggle(id) {
    this.#make(null, () => this.#choose(id, !this.#isDropped(id)));
  }

  undo() {
    if (this.past.length || this.pending.length) this.#enqueue(() => this.#move(this.past, this.future, "/last", "DELETE"));
  }

  redo() {
    if (this.future.length) this.#enqueue(() => this.#move(this.future, this.past, "/redo", "POST"));
  }

  async #keepAt(correction) {
    const id = await this.#findObject(correction.frame, correction.add[0]);
    return this.#isDropped(id) ? this.#choose(id, false) : this.#add(correction);
  }

  /** Things that touch often share an ID. A point to add gives the clicked one its own; if it has, that is not needed. */
  async #dropAt(correction) {
    const { frame, remove: [point] } = correction;
    const id = await this.#findObject(frame, point);
    if (id === null) return this.#add(correction); // a speck
    if (this.objects.find(id)?.category) return this.#choose(id, true);
    const step = await this.#add({ frame, add: [point] });
    const ownId = (await this.#findObject(frame, point).catch(() => null)) ?? id;
    if (ownId !== id) return { ...step, ...this.#choose(ownId, true) };
    await this.#send("/last", "DELETE");
    return this.#choose(id, true);
  }

  #isDropped(id) {
    return this.objects.findDropped(this.dropped).includes(id);
  }

  #choose(id, isDropped) {
    const step = { dropped: this.dropped };
    const others = this.objects.findDropped(this.dropped).filter((other) => other !== id);
    this.dropped = isDropped ? [...others, id] : others;
    return step;
  }

  async #add(correction) {
    await this.#send("", "POST", correction);
    return { hasCorrection: true };
  }

  async #move(from, to, path, method) {
    const step = from.at(-1);
    if (!step) return;
    if (step.hasCorrection) await this.#send(path, method);
    if ("dropped" in step) [this.dropped, step.dropped] = [step.dropped, this.dropped];
    to.push(from.pop());
  }

  async #findObject(frame, [x, y]) {
    const path = `v1/jobs/${this.job.id}/objects/at?${new URLSearchParams({ frame, x, y })}`;
    return (await (await request(path, { signal: this.signal })).json()).number;
  }

  async #send(path, method, correction) {
    const options = { method, body: JSON.stringify(correction), headers: { "Content-Type": "application/json" }, signal: this.signal };
    const { corrections, undone } = await (await request(`v1/jobs/${this.job.id}/corrections${path}`, options)).json();
    Object.assign(this.job, { corrections, undone });
    this.revision++;
  }

  /** Make a new step; its correction, if it has one, is pending until the frame shows it. */
  async #make(correction, createStep) {
    if (correction) this.pending.push(correction);
    this.onState();
    await this.#enqueue(async () => {
      this.past.push(await createStep());
      this.future.length = 0;
    });
    this.pending = this.pending.filter((other) => other !== correction);
    this.onState();
  }

  async #enqueue(edit) {
    const made = this.queue.then(edit);
    this.queue = made.catch(() => {});
    try {
      await made;
      if (!this.signal.aborted) await this.onChange();
    } catch (error) {
      if (!this.signal.aborted) showNotice(`${error.message} The change was not made.`);
    }
  }
}
