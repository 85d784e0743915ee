// The objects of a video: a button each, which leaves the object out or takes it back.

const MAX_ID = 255; // objects with higher numbers are known only to the search for what to hide, and a point selects them

/** Among dropped IDs, it stands for all people who are not listed: only the chosen objects are hidden, not everybody. */
export const THE_REST = 0;

export class ObjectList {
  /** `container` holds the buttons; `onPress(id)` is called for each press. */
  constructor(container, onPress) {
    Object.assign(this, { container, onPress, objects: [], shots: [], hides: false }); // each shot as its first and last frame
  }

  /** Show the objects that the server found in a video of so many frames. A button stays, with its focus and a begun press. */
  show(objects, frameCount) {
    this.objects = objects;
    for (const button of [...this.container.children]) if (!this.find(Number(button.dataset.id))) button.remove();
    objects.forEach((object, place) => {
      const button = this.container.querySelector(`[data-id="${object.number}"]`) ?? this.#createButton(object.number);
      if (button !== this.container.children[place]) this.container.insertBefore(button, this.container.children[place] ?? null);
      button.replaceChildren(...describe(object, frameCount));
    });
  }

  find(id) {
    return this.objects.find(({ number }) => number === id);
  }

  /** Return the IDs of the objects that a choice leaves out: its own, all but those `except`, or for null the bystanders. */
  findDropped(dropped) {
    if (Array.isArray(dropped)) return dropped;
    const isKept = ({ number, holder, is_shown }) => dropped?.except.some((id) => this.#areAlike(id, number) || this.#areAlike(id, holder)) ?? is_shown;
    const ids = this.objects.filter((object) => !isKept(object)).map(({ number }) => number);
    return this.hides ? [THE_REST, ...ids] : ids;
  }

  /** Return a choice as parameters of a request; results with separate objects have bystanders unless these name them. */
  toParameters(dropped, areSeparate = false) {
    if (!dropped && !areSeparate && !this.hides) return [];
    if (dropped?.except?.length) return dropped.except.map((id) => ["keep", id]);
    const ids = this.findDropped(dropped).filter((id) => id !== THE_REST && id <= MAX_ID);
    if (this.hides && !this.hidesEverybody(dropped)) {
      const all = this.objects.map(({ number }) => number).filter((id) => id <= MAX_ID); // by their IDs, since `all` would search for everybody
      return [...all.map((id) => ["keep", id]), ...ids.map((id) => ["drop", id])];
    }
    const points = this.hides ? dropped.map((id) => this.find(id)?.point).filter(Boolean) : [];
    if (!ids.length && !points.length) return [["keep", "all"]];
    // The server would drop these too.
    const wouldFollow = ({ number }) => ids.some((id) => this.#areAlike(id, number));
    const staying = this.objects.filter((object) => !ids.includes(object.number) && wouldFollow(object));
    const kept = staying.length ? ["all", ...staying.map(({ number }) => number)] : [];
    return [...kept.map((id) => ["keep", id]), ...[...ids, ...points].map((id) => ["drop", id])];
  }

  /** Whether a choice hides all people, also those who are not listed yet. */
  hidesEverybody(dropped) {
    return this.hides && !this.findDropped(dropped).includes(THE_REST);
  }

  /** Whether an object may come along with another one, because it is held or probably the same. */
  isLinked(id) {
    return Boolean(this.find(id)?.holder) || this.objects.some(({ number }) => number !== id && this.#areAlike(id, number));
  }

  /** Return the shots that lack all kept objects or, if the video `hides` these, have the likeness of a shown one. */
  findUnsureShots(dropped) {
    const ids = dropped ? this.findDropped(dropped).filter((id) => id !== THE_REST) : [];
    if (!ids.length || this.shots.length < 2) return [];
    const isIn = ([start, end], { spans }) => spans.some(([first, last]) => first <= end && start <= last);
    const kept = this.objects.filter(({ number }) => !ids.includes(number));
    if (!this.hides) return this.shots.filter((shot) => !kept.some((object) => isIn(shot, object)));
    const doubles = kept.filter(({ number }) => ids.some((id) => this.#areAlike(id, number)));
    return this.shots.filter((shot) => doubles.some((object) => isIn(shot, object)));
  }

  /** Show which objects are kept. A thing goes with its dropped holder, but a child stays hidden if the video `hides`. */
  showChoice(dropped) {
    const ids = this.findDropped(dropped);
    for (const button of this.container.children) {
      const { number, holder, category } = this.find(Number(button.dataset.id));
      const staysHidden = this.hides && (category === "person" || ids.includes(THE_REST));
      button.disabled = !staysHidden && !dropped?.except?.length && ids.includes(holder);
      button.setAttribute("aria-pressed", !button.disabled && !ids.includes(number));
    }
  }

  #areAlike(id, other) {
    return (this.find(id)?.probably ?? id) === (this.find(other)?.probably ?? other);
  }

  #createButton(id) {
    const button = document.createElement("button");
    button.dataset.id = id;
    button.onclick = () => this.onPress(id);
    return button;
  }
}

function describe({ number: id, category: name, thumbnail, spans, point }, frameCount) {
  const timeline = document.createElement("span"); // when the object is visible
  for (const [first, last] of spans) {
    const span = timeline.appendChild(document.createElement("i"));
    span.style.left = `${(100 * first) / frameCount}%`;
    span.style.width = `${(100 * (last + 1 - first)) / frameCount}%`;
  }
  const label = `${name ? name[0].toUpperCase() + name.slice(1) : "Object"} ${point ? `+${id - MAX_ID}` : id}`;
  return [Object.assign(new Image(), { src: thumbnail, alt: "" }), label, timeline];
}
