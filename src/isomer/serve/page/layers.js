// The layers of the open job: its files and its title, where each lies, and how the user moves them.

import { BackgroundFile } from "./background-file.js";
import { LayerBoxes } from "./layer-boxes.js";
import { WHOLE, drawInBox, findBox, findPart, findWhole, findWithin, toPlace } from "./placement.js";
import { Title } from "./title.js";
import { Viewports } from "./viewports.js";
import * as settings from "./settings.js";

const $ = (id) => document.getElementById(id);
const sliders = [...document.querySelectorAll("[data-size]")];

export class Layers {
  /** `onDraw()` is called when there is something new to draw, `onChange()` when the user has changed a setting. */
  constructor(onDraw, onChange) {
    const addFile = (name, prompt, onChosen = onChange) => new BackgroundFile({ name, prompt, onDraw, onChange: onChosen });
    const showBehind = () => {
      settings.showLayerBehind();
      onChange();
    };
    this.background = addFile("background", "Choose a picture or video");
    this.behind = addFile("behind", "Add a picture", showBehind);
    this.font = addFile("font", "Use a font file");
    this.title = new Title(onDraw);
    this.viewports = new Viewports(onDraw);
    this.between = document.createElement("canvas").getContext("2d");
    this.area = WHOLE; // the picture inside the bars of the frame
    this.replacesBars = false; // whether the background spans them too
    this.boxes = {}; // by name, as they were drawn last, in fractions of that area
    this.objectBox = [0, 0, 1, 1]; // within its frame, which is what the server moves
    const move = (name, box) => {
      this.#place(name, box);
      onDraw();
    };
    this.handles = new LayerBoxes($("layer-boxes"), move, onChange);
    for (const slider of sliders) {
      slider.oninput = () => {
        const name = slider.dataset.size;
        if (!this.boxes[name]) return;
        const [[x, y, width, height], scale] = [this.boxes[name], slider.value / this.#readSize(name)];
        const top = name === "object" ? y + height * (1 - scale) : y + (height * (1 - scale)) / 2; // people keep standing
        move(name, [x + (width * (1 - scale)) / 2, top, scale * width, scale * height]);
      };
      slider.onchange = onChange;
    }
  }

  get files() {
    return [this.background, this.behind, this.font];
  }

  get isLoading() {
    return this.title.isLoading || this.files.some((file) => file.isLoading);
  }

  open(job, signal) {
    this.close();
    for (const file of this.files) file.open(job, signal);
  }

  close() {
    for (const file of this.files) file.close();
    this.title.request(null);
    this.viewports.request(null);
  }

  /**
   * Return where the frame lies in the result: its `box` there, and the `size` of the result in pixels of the download.
   * Null if it stays as it is, or if the `sticker` is not known yet. `frame` has the sides of the frame of this index.
   */
  placeFrame(index, frame, sticker) {
    if (settings.isSticker()) return sticker?.place(index, frame, settings.rimWidth()) ?? null;
    const [viewport, isMoved] = [this.viewports.boxes[index], settings.canMoveObject() && $("object_place").value];
    if (viewport) {
      const size = frame.map((side, axis) => Math.round(side * viewport[2 + axis]));
      return { size, box: findWhole(isMoved ? this.#findFrameBox() : WHOLE, viewport) };
    }
    if (!isMoved) return null;
    return { size: frame, box: findWhole(findPart(this.area, this.#findFrameBox()), this.area), area: this.area };
  }

  /**
   * Load what the settings need. `address` is that of the job, `choice` has the parameters of its objects, and `revision`
   * changes with its masks. `sticker` has the parameters of the crop in which the title is set.
   */
  update(address, choice, revision, sticker) {
    for (const file of this.files) file.update();
    const hasColor = Boolean($("title_color").value); // else the color depends on the place and the background
    const fixed = $("title_place").value ? [["title_size", $("title_size").value], ["title_place", hasColor ? "center" : $("title_place").value]] : [];
    const followsMasks = !fixed.length || sticker.length > 0;
    const text = settings.titleParameters();
    if (text.length && !hasColor && !settings.findMessenger()) text.push(settings.titleBackground());
    const query = new URLSearchParams([...text, ...fixed, ...sticker, ...(followsMasks ? choice : [])]);
    this.title.request(text.length ? `${address}/title?${query}#${followsMasks ? revision : ""}` : null);
  }

  /**
   * Return the images of the `background` file and of all that lies `between` it and the object; null for none.
   * `findObjectBox()` returns the box of the object within its frame. `area` is where the layers between lie.
   */
  render(frame, time, isPlaying, size, findObjectBox, area = this.area) {
    if (settings.canMoveObject() && !this.handles.isDragging) this.objectBox = findWithin(this.area, findObjectBox()); // the video may play on
    const [picture, background] = [this.behind, this.background].map((file) => file.follow(frame, time, isPlaying));
    const backgroundArea = this.replacesBars ? WHOLE : this.area;
    const fit = (image, choose, area = this.area) => {
      const sides = [(image.videoWidth ?? image.width) / size[0] / area[2], (image.videoHeight ?? image.height) / size[1] / area[3]];
      return sides.map((side) => side / choose(...sides));
    };
    this.boxes = {
      behind: picture && findBox(fit(picture, Math.max, area), $("behind_size").value, $("behind_place").value),
      title: this.title.findBox($("title_size").value, $("title_place").value),
      object: settings.canMoveObject() ? findPart(this.#findFrameBox(), this.objectBox) : null,
    };
    const paint = (context, layers, area = this.area, ground = "transparent") => {
      if (!layers.some(([, box]) => box)) return null;
      [context.canvas.width, context.canvas.height] = size;
      context.fillStyle = ground;
      context.fillRect(0, 0, ...size);
      for (const [image, box] of layers) if (box) drawInBox(context, image, findPart(area, box), size);
      return context.canvas;
    };
    return {
      background: paint(this.background.copy, [[background, background && findBox(fit(background, Math.min, backgroundArea))]], backgroundArea, "black"), // as in downloads
      between: paint(this.between, [[picture, this.boxes.behind], [this.title.layout?.image, this.boxes.title]], area),
    };
  }

  /** Show the sizes and the title's color on their controls, and the boxes if layers may be dragged. */
  showControls(canDrag) {
    if (this.title.layout && !$("title_color").value) $("title-color").value = this.title.layout.color;
    this.handles.show(canDrag ? this.boxes : {}, this.area);
    for (const slider of sliders) {
      slider.disabled = !this.boxes[slider.dataset.size];
      slider.value = this.#readSize(slider.dataset.size);
    }
  }

  /** Wait until the settings have the files that the user has chosen; rejects if one of them does not arrive. */
  async awaitFiles() {
    for (let file; (file = this.files.find(({ upload }) => upload)); ) {
      const { name, hasFailed } = file.upload;
      if (await hasFailed) throw new Error(`${name} could not be uploaded, so nothing is downloaded.`);
    }
  }

  /** Return the sizes and places as parameters of a download; the title gets those, and the color, that the page shows. */
  toParameters() {
    const { layout } = this.title;
    const has = { title: layout, behind: $("behind-id").value, object: settings.canMoveObject() };
    const read = (name) => ["size", "place"].map((key) => [`${name}_${key}`, $(`${name}_${key}`).value]);
    const moved = Object.keys(has).filter((name) => has[name] && $(`${name}_place`).value);
    const chosen = layout && !moved.includes("title") ? [["title_size", layout.size], ["title_place", toPlace(layout.box)]] : [];
    const color = layout && !$("title_color").value ? [["title_color", layout.color]] : [];
    return [...moved.flatMap(read), ...chosen, ...color];
  }

  #findFrameBox() {
    return findBox([1, 1], $("object_size").value, $("object_place").value);
  }

  #readSize(name) {
    return Number($(`${name}_size`).value) || (name === "title" ? (this.title.layout?.size ?? 0) : 100);
  }

  #place(name, box) {
    if (!this.boxes[name]) return;
    const scale = box[2] / this.boxes[name][2];
    const { min, max } = sliders.find(({ dataset }) => dataset.size === name);
    const size = this.#readSize(name) * scale;
    if (Math.abs(scale - 1) > 1e-6 && (size < min - 0.01 || size > Number(max) + 0.01)) return;
    $(`${name}_size`).value = size.toFixed(2);
    $(`${name}_place`).value = toPlace(name === "object" ? findWhole(box, this.objectBox) : box);
  }
}
