// Enlarges the picture and moves it under the pointer.

const MAX_ZOOM = 8;
const STEP = 1.5;

export class Zoom {
  /** `picture` is enlarged within `viewport`. */
  constructor(viewport, picture) {
    Object.assign(this, { viewport, picture });
    this.reset();
    viewport.addEventListener(
      "wheel",
      (event) => {
        if (!event.ctrlKey && !event.metaKey) return; // the page scrolls; pinching a trackpad sends Ctrl
        event.preventDefault();
        this.zoomBy(Math.exp(-event.deltaY / 200), event.clientX, event.clientY);
      },
      { passive: false },
    );
  }

  get isZoomed() {
    return this.scale > 1;
  }

  reset() {
    Object.assign(this, { scale: 1, x: 0, y: 0 });
    this.#apply();
  }

  enlarge() {
    this.zoomBy(STEP);
  }

  reduce() {
    this.zoomBy(1 / STEP);
  }

  /** Zoom by a factor around a point of the window, by default the middle of the viewport. */
  zoomBy(factor, clientX, clientY) {
    const { left, top, width, height } = this.viewport.getBoundingClientRect();
    const [x, y] = [(clientX ?? left + width / 2) - left - width / 2, (clientY ?? top + height / 2) - top - height / 2];
    const scale = Math.max(1, Math.min(MAX_ZOOM, this.scale * factor));
    this.x = x - ((x - this.x) * scale) / this.scale;
    this.y = y - ((y - this.y) * scale) / this.scale;
    this.scale = scale;
    this.#apply();
  }

  moveBy(x, y) {
    this.x += x;
    this.y += y;
    this.#apply();
  }

  #apply() {
    const { offsetWidth: width, offsetHeight: height, style } = this.picture;
    const limit = (value, size) => Math.max((-size * (this.scale - 1)) / 2, Math.min((size * (this.scale - 1)) / 2, value));
    [this.x, this.y] = [limit(this.x, width), limit(this.y, height)];
    style.transform = this.isZoomed ? `translate(${this.x}px, ${this.y}px) scale(${this.scale})` : "";
    this.picture.classList.toggle("zoomed", this.isZoomed);
    style.setProperty("--zoom", this.scale);
  }
}
