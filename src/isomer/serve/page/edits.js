// What the tools do: clicks, strokes and boxes become corrections and choices of objects, as steps of the history.

import { showNotice } from "./messages.js";
import { request } from "./server.js";

const NO_OBJECT = "There is no whole object here. Choose a tool that adds or removes a part.";
const STROKE_SAMPLES = 7; // points at which the server is asked whose object a stroke touches
const ONLY_LISTED = "To show this one, untick it in the list of hidden objects.";

export class Edits {
  /**
   * `objects` is the `ObjectList`; `onState()` is called when there is news.
   *
   * A click is `{ tool, frame, range, point, isOnObject }`. Once it is examined, it has `hide` if it is for a cover, the `id` of the object at its point,
   * the outlines of its `meanings`, and the number of the chosen `meaning`.
   */
  constructor({ job, history, objects, signal, onState }) {
    Object.assign(this, { job, history, objects, signal, onState });
    this.pending = []; // corrections that are not shown yet
    this.aimed = null; // the last click that was examined before it was made
  }

  /** The click of the last step, if it may mean something else. */
  get repeatable() {
    const { click, key } = this.history.past.at(-1) ?? {};
    return key && click && !(click.meanings?.length < 2) ? click : null;
  }

  /** Send a correction. */
  correct(marks) {
    const correction = { ...marks, for_cover: this.objects.hides };
    const paints = correction.brush && !correction.brush.erase;
    this.#make(correction, () => {
      if (correction.for_cover && (correction.box || paints)) return this.#addObject(correction);
      return paints ? this.#addInSight(correction, sample(correction.brush.points)) : this.history.add(correction);
    });
  }

  /** Make a click. A second one on the same place replaces the first by its next meaning, if there are several. */
  click(place) {
    const click = { ...place, hide: this.objects.hides }; // the look may change before its turn comes
    if (this.job.state !== "done") return this.correct(toCorrection(click)); // its objects have no IDs yet
    this.#make(toCorrection(click), async () => {
      const meant = (await this.#takeBack(click)) ?? this.#recall(click);
      const step = await (changesPart(meant) ? this.#changePart(meant) : this.#select(meant));
      return step && { ...step, click: meant };
    });
  }

  /** Return a click that is not made yet with its meanings, or nothing if it would repeat the last one. */
  async examine(place) {
    const click = { ...place, hide: this.objects.hides };
    if (isSamePlace(this.repeatable, click)) return null;
    if (!this.#recall(click).meanings) {
      const { revision } = this.history;
      this.aimed = { ...click, revision, ...(await this.#findMeanings(click)) };
    }
    return this.aimed;
  }

  /** Leave an object out, or take it back. */
  toggle(id) {
    this.#make(null, () => this.#choose(id, !this.#isDropped(id)));
  }

  /** Return a click as it was examined, if that was for the masks as they are. */
  #recall(click) {
    const { aimed } = this;
    const isKnown = isSamePlace(aimed, click) && aimed.isOnObject === click.isOnObject && aimed.revision === this.history.revision;
    return isKnown && aimed.hide === click.hide ? Object.assign(aimed, { range: click.range }) : click;
  }

  /** If a click repeats one with several meanings, undo that and return it with the next. */
  async #takeBack(click) {
    const first = this.repeatable;
    if (!isSamePlace(first, click)) return null;
    await this.history.stepBack();
    first.meanings ??= (await this.#findMeanings(first).catch(() => ({ meanings: [] }))).meanings; // a finger does not rest before it taps
    if (first.meanings.length > 1) return { ...first, meaning: ((first.meaning ?? 0) + 1) % first.meanings.length };
    await this.history.stepForward();
    return changesPart(first) ? { ...first, problem: "This spot has no other shape. Paint the rest with the brush or the eraser." } : null;
  }

  async #findMeanings(click) {
    const { tool, frame, point: [x, y], isOnObject, hide } = click;
    const id = tool === "remove" ? null : await this.#findObject(click);
    const hasNone = tool === "add" ? isOnObject : tool !== "remove" && (this.#isWhole(id, click) || (tool === "select" && id === null));
    if (hasNone) return { id, meanings: [] };
    const select = !changesPart(click) || this.#isLeftOut(id, click);
    return { id, ...(await this.#get("corrections/meanings", { frame, x, y, remove: tool === "remove", select, hide })) };
  }

  /** Add or remove what is at the point, as the tool says. */
  async #changePart(click) {
    const { history } = this;
    if (click.problem) return showNotice(click.problem);
    if (click.tool === "remove") return history.add(toCorrection(click));
    if (click.isOnObject) return showNotice("This spot is in the mask already. Click on what is missing, or use the brush.");
    if (this.#isLeftOut(await this.#findObject(click), click)) return this.#addObject(toCorrection(click));
    return this.#addInSight(toCorrection(click), [click.point]);
  }

  /** Send a correction that adds at some points. What would go to an object that is left out becomes one of its own. */
  async #addInSight(correction, points) {
    const { history, objects } = this;
    if (!history.dropped || this.job.state !== "done") return history.add(correction);
    const place = { frame: correction.frame, hide: correction.for_cover };
    const findIds = () => Promise.all(points.map((point) => this.#findObject({ ...place, point }).catch(() => null)));
    const isLeftOut = (id) => objects.find(id) && this.#isDropped(id);
    if ((await findIds()).some(isLeftOut)) return this.#addObject(correction);
    const step = await history.add(correction);
    const ids = await findIds();
    if (ids.some(isLeftOut)) { // it has gone to the nearest object
      await history.withdraw();
      return this.#addObject(correction);
    }
    for (const id of new Set(ids)) if (id !== null && !objects.find(id)) this.#choose(id, false); // the choice may lack a new one
    return step;
  }

  /** Things share IDs, also in frames other than the clicked one. So the thing first gets its own, which is then chosen. */
  async #select(click) {
    const { history, objects } = this;
    const { tool, frame, point, isOnObject, meaning } = click;
    let id = await this.#findObject(click);
    let step = { dropped: history.dropped };
    if (id === null && tool === "select") return showNotice(isOnObject && objects.objects.some(({ point }) => point) ? ONLY_LISTED : NO_OBJECT);
    if (!this.#isWhole(id, click)) {
      step = await history.add({ frame, add: [point], select: true, meaning, for_cover: click.hide });
      click.hasSplit = true; // so do its other meanings, although the list of objects has changed meanwhile
      id = (await this.#findObject(click).catch(() => null)) ?? id;
    }
    if (id === null) return step;
    const isInUnsureShot = objects.findUnsureShots(history.dropped).some(([first, last]) => first <= frame && frame <= last);
    if (tool === "select") this.#choose(id, isOnObject);
    else if (isInUnsureShot && !objects.hides) this.#choose(id, false); // it is the chosen one again
    else history.dropped = { except: [id] };
    return step;
  }

  /**
   * Whether a click means all of an object, which takes no tracking. It means a thing within one if that is the only one
   * shown, or if the same click has just kept all of it.
   */
  #isWhole(id, click) {
    const [object, last] = [this.objects.find(id), this.history.past.at(-1)];
    const isRepeated = click.tool === "only" && isSamePlace(last?.click, click);
    if (click.hasSplit) return false;
    if (!object || object.category || !click.isOnObject) return Boolean(object);
    const hasOthers = this.objects.objects.some(({ number }) => number !== id && !this.#isDropped(number));
    return isRepeated ? Boolean(last.key) : hasOthers;
  }

  /** Whether a click is on an object that the user has left out. What is added to that would be left out too. */
  #isLeftOut(id, click) {
    return id !== null && !click.isOnObject && (this.objects.hides || (this.history.dropped !== null && this.#isDropped(id)));
  }

  #isDropped(id) {
    return this.objects.findDropped(this.history.dropped).includes(id);
  }

  /** Leave an object out or take it back, and return that as a step. */
  #choose(id, isDropped) {
    const { history, objects } = this;
    const { dropped } = history;
    const except = objects.isLinked(id) ? undefined : dropped?.except; // it would come along again
    const others = (except ?? objects.findDropped(dropped)).filter((other) => other !== id);
    if (except) history.dropped = { except: isDropped ? others : [...others, id] };
    else history.dropped = isDropped ? [...others, id] : others;
    return { dropped };
  }

  /**
   * Make an object of its own of what a correction adds. Otherwise a box would replace the hidden person whom it touches,
   * and a stroke would become part of the shown one.
   */
  async #addObject(correction) {
    const step = await this.history.add({ ...correction, new_object: true });
    if (this.history.dropped) this.#choose(this.job.corrections.at(-1).number, false);
    return step;
  }

  async #findObject({ frame, point: [x, y], hide }) {
    return (await this.#get("objects/at", { frame, x, y, hide })).number;
  }

  async #get(path, parameters) {
    return (await request(`v1/jobs/${this.job.id}/${path}?${new URLSearchParams(parameters)}`, { signal: this.signal })).json();
  }

  /** Make a new step; its correction, if it has one, is pending until the frame shows it. */
  async #make(correction, createStep) {
    if (correction) this.pending.push(correction);
    await this.history.make(createStep);
    this.pending = this.pending.filter((other) => other !== correction);
    this.onState();
  }
}

/** Whether a click changes the mask at its point, rather than the choice of objects. */
export function changesPart({ tool }) {
  return tool === "add" || tool === "remove";
}

/** Whether a click takes something out of the mask. */
export function removes({ tool, isOnObject }) {
  return tool === "remove" || (tool === "select" && isOnObject);
}

/** Return a few points of a stroke, from its first to its last. */
function sample(points) {
  const count = Math.min(points.length, STROKE_SAMPLES);
  return Array.from({ length: count }, (_, number) => points[Math.round((number * (points.length - 1)) / Math.max(count - 1, 1))]);
}

function toCorrection(click) {
  return { frame: click.frame, [removes(click) ? "remove" : "add"]: [click.point], meaning: click.meaning, for_cover: click.hide, ...click.range };
}

function isSamePlace(click, other) {
  return click?.tool === other.tool && click.frame === other.frame && `${click.point}` === `${other.point}`;
}
