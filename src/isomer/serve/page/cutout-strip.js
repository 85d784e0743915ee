// Small cutouts of all frames, in which the eye finds flaws; while objects are hidden, the whole frames with their covers.
// Only those in sight exist, so the video may have any length.

import { drawCovered } from "./covered-frame.js";
import { adjustMask } from "./mask-adjustments.js";
import { FrameReader } from "./playback.js";

const TILE_PIXELS = 256; // of each side of a cutout; it is shown smaller
const COVERED_SCALE = 1.75; // of a covered frame, relative to a cutout: somebody who was missed is mostly small
const MARGIN = 1.15; // size of what a cutout shows, relative to the largest box around the objects
const GAP = 2; // pixels between two cutouts
const SHEET_SIDE = 170; // of a cutout on the screen while they fill the stage, in pixels, at most
const $ = (id) => document.getElementById(id);

export class CutoutStrip {
  /** `onSeek(index)` is called when the user chooses a frame, and `onColor()` after the choice of another color. */
  constructor(onSeek, onColor) {
    this.view = $("cutouts");
    this.scratch = new OffscreenCanvas(COVERED_SCALE * TILE_PIXELS, COVERED_SCALE * TILE_PIXELS).getContext("2d", { willReadFrequently: true });
    this.reset();
    this.view.onscroll = () => this.#arrange();
    new ResizeObserver(() => this.#reveal()).observe(this.view);
    this.view.onclick = ({ target }) => {
      const frame = target.closest("[data-frame]")?.dataset.frame;
      if (frame === undefined) return;
      this.toggleSheet(false);
      onSeek(Number(frame));
    };
    this.view.addEventListener("wheel", ({ deltaY }) => this.isSheet || this.view.scrollBy(deltaY, 0), { passive: true });
    $("cutout-color").oninput = () => (this.color = $("cutout-color").value);
    $("cutout-color").onchange = onColor;
    for (const button of document.querySelectorAll("[data-cutout-color]")) {
      button.onclick = () => {
        this.color = button.dataset.cutoutColor;
        onColor();
      };
    }
  }

  get color() {
    return $("cutout-color").value;
  }

  set color(color) {
    $("cutout-color").value = color;
    this.view.style.setProperty("--behind", color);
  }

  /** Whether the cutouts fill the stage, in rows. */
  get isSheet() {
    return $("stage").classList.contains("has-sheet");
  }

  toggleSheet(isSheet = !this.isSheet) {
    $("stage").classList.toggle("has-sheet", isSheet);
    $("all-frames").ariaPressed = isSheet;
  }

  reset() {
    this.reader?.close();
    Object.assign(this, { reader: null, source: null, cover: null, index: 0, tiles: new Map() }); // those in sight, by their frames
    $("tiles").replaceChildren();
    $("tiles").removeAttribute("style");
    this.toggleSheet(false);
  }

  /**
   * Show the cutouts of a `source`: the `video` of the preview, the `times` of its frames, and the `boxes` around their
   * objects. `findMask(height)` returns the adjustments for frames of a height. `isOutdated` says that another source will follow.
   * `cover` is the background that hides the objects, or null; it counts for a source that `hides` them.
   */
  show(source, findMask, isOutdated, cover) {
    cover = source?.hides ? (cover ?? this.cover) : null;
    const mask = JSON.stringify([findMask(1), cover]);
    this.view.ariaBusy = isOutdated;
    $("all-frames").disabled = !source;
    if (!source || (source === this.source && mask === this.mask)) return;
    if (source !== this.source) {
      this.reader?.close();
      this.reader = new FrameReader(source.video, source.times);
      this.largest = [2, 3].map((side) => source.boxes.reduce((largest, box) => Math.max(largest, box?.[side] ?? 0), 0) || 1);
    }
    const isFirst = !this.source || source.hides !== this.source.hides;
    Object.assign(this, { source, mask, findMask, cover });
    this.view.ariaLabel = cover ? "All frames with their covers" : "Small cutouts of all frames";
    $("cutout-color").parentElement.hidden = Boolean(cover);
    for (const tile of this.tiles.values()) tile.classList.add("outdated");
    if (isFirst) this.#reveal();
    else this.#arrange();
  }

  /** Mark the frame that the player shows. While it plays, the strip stays where it is. */
  showPosition(index, isPlaying) {
    const hasMoved = index !== this.index || this.wasPlaying;
    Object.assign(this, { index, wasPlaying: isPlaying });
    if (hasMoved && !isPlaying) this.#reveal();
    else this.#markPosition();
  }

  /** Return how many cutouts are side by side across the direction of scrolling, their distances, and the length in sight. */
  #measure() {
    const { clientWidth, clientHeight, scrollLeft, scrollTop } = this.view;
    const aspect = this.cover ? this.source.aspect : 1;
    const across = this.isSheet ? Math.ceil(clientWidth / (SHEET_SIDE * (this.cover ? COVERED_SCALE * Math.min(aspect, 1) : 1))) : 1;
    const width = this.isSheet ? clientWidth / across : (clientHeight + GAP) * aspect;
    const height = width / aspect;
    if (this.isSheet) return { across, width, height, pitch: height, offset: scrollTop, length: clientHeight };
    return { across, width, height, pitch: width, offset: scrollLeft, length: clientWidth };
  }

  /** Scroll to the frame of the player, unless it is in sight. */
  #reveal() {
    this.#arrange();
    const { across, pitch, offset, length } = this.#measure();
    const start = Math.floor(this.index / across) * pitch;
    if (start < offset || start + pitch > offset + length) this.view[this.isSheet ? "scrollTop" : "scrollLeft"] = start + (pitch - length) / 2;
  }

  /** Create and place the cutouts that are in sight, and remove the others. */
  #arrange() {
    if (!this.source || !this.view.clientWidth) return;
    const { across, width, height, pitch, offset, length } = this.#measure();
    const count = this.source.times.length;
    const total = `${Math.ceil(count / across) * pitch}px`;
    Object.assign($("tiles").style, this.isSheet ? { width: "", height: total } : { width: total, height: "" });
    const [first, end] = [Math.floor(offset / pitch) * across, Math.min(count, Math.ceil((offset + length) / pitch) * across)];
    for (const [frame, tile] of this.tiles) {
      if (first <= frame && frame < end) continue;
      tile.remove();
      this.tiles.delete(frame);
    }
    for (let frame = first; frame < end; frame++) {
      const [along, aside] = [Math.floor(frame / across) * pitch, (frame % across) * width];
      const [left, top] = this.isSheet ? [aside, along] : [along, aside];
      const tile = this.tiles.get(frame) ?? this.#createTile(frame);
      Object.assign(tile.style, { left: `${left}px`, top: `${top}px`, width: `${width - GAP}px`, height: `${height - GAP}px` });
    }
    this.#markPosition();
    this.#drawOutdated();
  }

  #createTile(frame) {
    const tile = Object.assign(document.createElement("div"), { className: "outdated" });
    tile.dataset.frame = frame;
    tile.append(Object.assign(document.createElement("canvas"), { width: TILE_PIXELS, height: TILE_PIXELS }));
    this.tiles.set(frame, $("tiles").appendChild(tile));
    return tile;
  }

  #markPosition() {
    for (const [frame, tile] of this.tiles) tile.classList.toggle("current", frame === this.index);
  }

  /** Draw the cutouts that need it, one after the other, since there is one video to read them from. */
  async #drawOutdated() {
    if (this.isDrawing) return;
    this.isDrawing = true;
    for (let tile; (tile = $("tiles").querySelector(".outdated")); ) {
      const { reader } = this;
      const frame = Number(tile.dataset.frame);
      const picture = await reader.read(frame);
      if (reader === this.reader) {
        if (picture && this.cover) this.#drawCovered(tile, picture);
        else if (picture) this.#drawTile(tile, picture, this.source.boxes[frame]);
        tile.classList.remove("outdated");
      }
      picture?.close?.();
    }
    this.isDrawing = false;
  }

  /** Draw a square around the objects of a frame. It has the same size in all frames, so that they can be compared. */
  #drawTile(tile, picture, box) {
    const [width, height] = [this.reader.width, this.reader.height / 2];
    const side = Math.min(Math.max(width, height), MARGIN * Math.max(this.largest[0] * width, this.largest[1] * height));
    const scale = TILE_PIXELS / side;
    const place = (center, length) => (side >= length ? (length - side) / 2 : Math.max(0, Math.min(length - side, center * length - side / 2)));
    const [x, y, across, down] = box ?? [0, 0, 1, 1];
    const [left, top] = [place(x + across / 2, width), place(y + down / 2, height)];
    Object.assign(tile.firstChild, { width: TILE_PIXELS, height: TILE_PIXELS });
    const { image, opacity } = this.#readPicture(picture, [-left * scale, -top * scale, width * scale, height * scale], tile.firstChild);
    opacity.forEach((value, pixel) => (image.data[4 * pixel + 3] = value));
    tile.firstChild.getContext("2d").putImageData(image, 0, 0);
  }

  #drawCovered(tile, picture) {
    const { aspect } = this.source;
    const [width, height] = [aspect, 1].map((side) => Math.ceil((COVERED_SCALE * TILE_PIXELS * side) / Math.max(aspect, 1)));
    Object.assign(tile.firstChild, { width, height });
    const { image, opacity } = this.#readPicture(picture, [0, 0, width, height], tile.firstChild);
    drawCovered(tile.firstChild.getContext("2d"), image, opacity, this.cover);
  }

  /** Return the frame of a picture and the opacity of its objects, when it is drawn into a box of a canvas. */
  #readPicture(picture, box, { width, height }) {
    const rows = this.reader.height / 2;
    const [image, map] = [0, rows].map((row) => {
      this.scratch.clearRect(0, 0, width, height);
      this.scratch.imageSmoothingQuality = "high";
      this.scratch.drawImage(picture, 0, row, this.reader.width, rows, ...box);
      return this.scratch.getImageData(0, 0, width, height);
    });
    const probability = Uint8Array.from({ length: width * height }, (_, pixel) => map.data[4 * pixel]);
    return { image, opacity: adjustMask(probability, width, height, this.findMask(box[3])) };
  }
}
