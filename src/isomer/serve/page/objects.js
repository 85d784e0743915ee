// The objects of a video: a button each, which leaves the object out or takes it back.

export class ObjectList {
  /** `container` holds the buttons; `onChange` is called when the user leaves an object out or takes it back. */
  constructor(container, onChange) {
    Object.assign(this, { container, onChange });
    this.dropped = null; // object IDs; null until the user chooses, and then only bystanders are left out
    this.bystanders = [];
  }

  get length() {
    return this.container.children.length;
  }

  /** The choice as parameters of a request; results with separate objects have bystanders unless these name them. */
  toParameters(areSeparate = false) {
    const ids = this.dropped ?? (areSeparate ? this.bystanders : null);
    if (!ids) return [];
    return ids.length ? ids.map((id) => ["drop", id]) : [["keep", "all"]];
  }

  /** Show the objects that the server found in a video of so many frames. */
  show(objects, frameCount) {
    this.container.replaceChildren(...objects.map((object) => this.#createButton(object, frameCount)));
    this.bystanders = objects.filter((object) => !object.is_shown).map(({ number }) => number);
    this.drop(this.dropped?.filter((id) => objects.some(({ number }) => number === id)) ?? null); // corrections remove some
  }

  clear() {
    this.container.replaceChildren();
    this.dropped = null;
  }

  /** Leave out exactly these objects, or with null the bystanders. */
  drop(ids) {
    this.dropped = ids;
    for (const button of this.container.children) {
      button.setAttribute("aria-pressed", !(ids ?? this.bystanders).includes(Number(button.dataset.id)));
    }
  }

  #createButton({ number: id, thumbnail, spans }, frameCount) {
    const button = document.createElement("button");
    button.dataset.id = id;
    button.setAttribute("aria-label", `Object ${id}`);
    const timeline = document.createElement("span"); // when the object is visible
    for (const [first, last] of spans) {
      const span = timeline.appendChild(document.createElement("i"));
      span.style.left = `${(100 * first) / frameCount}%`;
      span.style.width = `${(100 * (last + 1 - first)) / frameCount}%`;
    }
    button.append(Object.assign(new Image(), { src: thumbnail, alt: "" }), `${id}`, timeline);
    button.onclick = () => {
      const dropped = new Set(this.dropped ?? this.bystanders);
      if (!dropped.delete(id)) dropped.add(id);
      this.drop([...dropped]);
      this.onChange();
    };
    return button;
  }
}
