// Shows the server's picture of a paused frame, and otherwise comes close to it with a picture of the preview, which has
// the frame above its probability map.

import { averageCells, chooseCell } from "./effects.js";
import { adjustMask, coverObject, growObject, invert } from "./mask-adjustments.js";
import { drawInBox } from "./placement.js";

const VIEWS = { overlay: 0, mask: 1, cutout: 2, original: 3, matte: 4 };
const EFFECTS = { original: 1, grayscale: 2 }; // backgrounds that the shader makes of the frame
const REST_OPACITY = 0.22; // of what is left out, while the user aims at it
const BOX_SAMPLES = 128; // along the longer side of a frame, from which the box of its objects is found
const MAX_SIDE = 2048; // of the canvas, in pixels
const MIN_SIDE = 512; // up to which a sticker is drawn with all its pixels
const SWATCH_SIDES = { blurred: 8, lens: 20, original: 48, grayscale: 48, pixelated: 5 }; // pixels of their shorter sides

const VERTEX_SHADER = `
attribute vec2 corner;
varying vec2 at;
void main() {
  at = vec2(corner.x, 1.0 - corner.y);
  gl_Position = vec4(2.0 * corner - 1.0, 0.0, 1.0);
}`;

const FRAGMENT_SHADER = `
precision highp float;
uniform sampler2D picture;  // the frame above its probability map
uniform sampler2D adjusted;  // opacity of the layer in front
uniform sampler2D background;
uniform vec2 backgroundScale;  // below 1 if its last cells reach beyond the frame
uniform sampler2D exact;  // the server's picture
uniform sampler2D behind;
uniform sampler2D rim;  // its opacity
uniform vec4 rimColor;  // transparent if there is none
uniform int effect;
uniform vec2 size;  // of the frame, in pixels
uniform float threshold;
uniform bool isAdjusted;
uniform bool isExact;
uniform float rest;  // opacity of what is not the object
uniform int view;
uniform vec4 area;  // the picture inside the bars
uniform bool hasBackground;
uniform bool replacesBars;
varying vec2 at;

const vec3 TINT = vec3(0.0, 0.588, 1.0);

// Half a pixel from the seam, where frame and map would mix.
vec2 inside(vec2 p) { return clamp(p, 0.5 / size, 1.0 - 0.5 / size); }
float probability(vec2 p) { return texture2D(picture, inside(p) * vec2(1.0, 0.5) + vec2(0.0, 0.5)).r; }
float opacity(vec2 p) {
  if (isAdjusted) return texture2D(adjusted, inside(p)).r;
  return clamp((probability(p) - threshold) * 0.5 / min(0.25, min(threshold, 1.0 - threshold)) + 0.5, 0.0, 1.0);
}
float mask(vec2 p) { return step(0.5, opacity(p)); }

// The back and the result are premultiplied.
vec4 over(vec4 back, vec4 front) { return mix(back, vec4(front.rgb, 1.0), front.a); }

bool isOutline() {
  vec2 step = max(1.0, floor(min(size.x, size.y) / 240.0 + 0.5)) / size;
  float here = mask(at);
  return here != mask(at + vec2(step.x, 0.0)) || here != mask(at - vec2(step.x, 0.0))
      || here != mask(at + vec2(0.0, step.y)) || here != mask(at - vec2(0.0, step.y));
}

void main() {
  vec3 c = texture2D(picture, inside(at) * vec2(1.0, 0.5)).rgb;
  float alpha = 1.0;
  bool isBar = any(lessThan(at, area.xy)) || any(greaterThan(at, area.xy + area.zw));
  if (isExact) {
    vec4 result = mix(over(vec4(0.0), texture2D(exact, at)), vec4(c, 1.0), rest * (1.0 - opacity(at)));
    c = result.rgb;
    alpha = result.a;
  } else if (isBar && view != 3) {
    if (view == 2 && !hasBackground) alpha = 0.0;
    if (view == 2 && replacesBars) c = texture2D(background, at * backgroundScale).rgb;
    if (view == 1 || view == 4 || alpha == 0.0) c = vec3(0.0);
  } else if (view == 0) {
    float gray = dot(c, vec3(0.299, 0.587, 0.114));
    c = isOutline() ? mix(vec3(1.0), TINT, 0.3)
      : mask(at) > 0.5 ? mix(c, TINT, 0.42) : 0.45 * c + 0.3 * gray;
  } else if (view == 1) {
    c = vec3(mask(at));
  } else if (view == 2) {
    vec4 back = effect == 1 ? vec4(c, 1.0)
      : effect == 2 ? vec4(vec3(dot(c, vec3(0.2126, 0.7152, 0.0722))), 1.0) : texture2D(background, at * backgroundScale);
    vec4 result = over(mix(back * back.a, vec4(c, 1.0), rest), texture2D(behind, at));
    result = over(over(result, vec4(rimColor.rgb, rimColor.a * texture2D(rim, at).r)), vec4(c, opacity(at)));
    c = result.rgb;
    alpha = result.a;
  } else if (view == 4) {
    c = vec3(opacity(at));
  }
  gl_FragColor = vec4(c, alpha);
}`;

/**
 * Draws on a canvas.
 *
 * A frame is copied once, by `setFrame`: all that is drawn, measured or corrected afterwards is of that copy.
 */
export class Renderer {
  constructor(canvas) {
    this.canvas = canvas;
    [this.frame, this.moved] = [0, 1].map(() => document.createElement("canvas").getContext("2d", { willReadFrequently: true }));
    this.copy = this.frame; // one of the two, as `place` has left it
    this.opacity = null; // of the adjusted mask, if there are adjustments
    this.drawn = null; // the last look of `draw` as text, while the frame is the same
    const gl = canvas.getContext("webgl", { preserveDrawingBuffer: true }); // so that "save image as" has an image
    this.isSupported = gl !== null;
    if (this.isSupported) this.#prepare(gl);
  }

  get width() {
    return this.copy.canvas.width;
  }

  get height() {
    return this.copy.canvas.height / 2;
  }

  /** Width divided by height of the frame itself. */
  get frameAspect() {
    return (2 * this.frame.canvas.width) / this.frame.canvas.height;
  }

  /** Take over a picture of the preview. */
  setFrame(image) {
    const width = image.displayWidth ?? image.videoWidth ?? image.width;
    const height = image.displayHeight ?? image.videoHeight ?? image.height;
    resize(this.frame.canvas, width, height);
    this.frame.drawImage(image, 0, 0, width, height);
    this.placed = this.objectBox = null;
  }

  /** Put the frame into a `box` of a picture of a `size`, or for null leave it as it is; `draw` needs this first. */
  place(placement) {
    const { canvas } = this.frame;
    if (this.placed === JSON.stringify(placement) || !canvas.width) return;
    this.placed = JSON.stringify(placement);
    this.drawn = null;
    this.copy = placement ? this.moved : this.frame;
    if (placement) {
      const scale = Math.min(1, Math.max(canvas.width, canvas.height / 2, MIN_SIDE) / Math.max(...placement.size));
      const size = placement.size.map((side) => Math.max(1, Math.round(scale * side)));
      resize(this.moved.canvas, size[0], 2 * size[1]);
      this.moved.fillRect(0, 0, size[0], 2 * size[1]);
      for (const half of [0, 1]) drawInBox(this.moved, canvas, placement.box, size, half * size[1], [0, (half * canvas.height) / 2, canvas.width, canvas.height / 2]);
      if (placement.area) this.#restoreBars(placement.area, size);
    }
    this.#drawSwatches();
    if (!this.isSupported) return;
    this.gl.activeTexture(this.gl.TEXTURE0);
    this.gl.texImage2D(this.gl.TEXTURE_2D, 0, this.gl.RGB, this.gl.RGB, this.gl.UNSIGNED_BYTE, this.copy.canvas);
  }

  /** Show nothing until the next frame. */
  clear() {
    this.frame.canvas.width = this.moved.canvas.width = this.canvas.width = 0;
    this.drawn = null;
  }

  /**
   * Draw the frame.
   *
   * `mask` has the settings of `adjustMask`, and `layers` those of `layerSettings`. The others are for the view `cutout`:
   * `background` is a color such as "#00ff00", the name of an effect or an image of the frame's size, else there is none;
   * `behind` is such an image or null; `showsRest` lets the rest of the frame shine through. `area` is the box inside the
   * bars, and `replacesBars` puts the background in their place. `exact` is the server's picture of all this, or null.
   */
  draw(look) {
    if (!this.isSupported || !this.width || this.#isDrawn(look)) return;
    const { view, mask, layers, background, behind, exact, showsRest, area, replacesBars } = look;
    const { gl, uniforms, width, height } = this;
    const isCutout = view === "cutout";
    const [outline, hidesObject] = isCutout ? [layers.outline, layers.hidesObject] : [null, false];
    const hasEffect = isCutout && ["lens", "blur", "pixelate"].includes(background);
    this.threshold = mask.threshold;
    this.opacity = this.#adjust(mask, layers.isInverted || outline || hasEffect);
    const object = hidesObject ? coverObject(this.opacity, width, height) : this.opacity;
    const front = layers.isInverted ? invert(object) : object;
    if (front) this.#setOpacity(gl.TEXTURE1, front);
    if (exact) this.#setImage(gl.TEXTURE3, exact);
    else if (hasEffect) this.#setCells(this.copy, chooseCell(background, width, height, hidesObject ? object : null), hidesObject ? null : front, background !== "pixelate");
    else if (background.getContext && layers.defocus) this.#setCells(background.getContext("2d"), layers.defocus / 2.3, null, true);
    else this.#setBackground(toImage(background));
    this.#setImage(gl.TEXTURE4, behind || toImage(""));
    if (outline && !exact) this.#setOpacity(gl.TEXTURE5, growObject(front, width, outline.width));
    gl.uniform4fv(uniforms.rimColor, parseColor(outline?.color ?? "").map((value) => value / 255));
    gl.uniform1i(uniforms.effect, EFFECTS[background] ?? 0);
    const sides = exact ? [exact.width, exact.height] : [width, height];
    resize(this.canvas, ...sides.map((side) => Math.round(side * Math.min(1, MAX_SIDE / Math.max(...sides)))));
    gl.viewport(0, 0, this.canvas.width, this.canvas.height);
    gl.uniform2f(uniforms.size, width, height);
    gl.uniform1f(uniforms.threshold, mask.threshold);
    gl.uniform1i(uniforms.isAdjusted, this.opacity ? 1 : 0);
    gl.uniform1i(uniforms.isExact, exact ? 1 : 0);
    gl.uniform1f(uniforms.rest, showsRest ? REST_OPACITY : 0);
    gl.uniform4fv(uniforms.area, area);
    gl.uniform1i(uniforms.replacesBars, replacesBars ? 1 : 0);
    gl.uniform1i(uniforms.hasBackground, background ? 1 : 0);
    gl.uniform1i(uniforms.view, VIEWS[view]);
    gl.drawArrays(gl.TRIANGLE_STRIP, 0, 4);
  }

  /** Return the box around the objects in the frame itself, as fractions of its sides; without any, the whole frame. */
  findObjectBox() {
    if (this.objectBox) return this.objectBox;
    const [width, height] = [this.frame.canvas.width, this.frame.canvas.height / 2];
    const { data } = this.frame.getImageData(0, height, width, height);
    const step = Math.ceil(Math.max(width, height) / BOX_SAMPLES);
    let [left, top, right, bottom] = [width, height, 0, 0];
    for (let y = step >> 1; y < height; y += step) {
      for (let x = step >> 1; x < width; x += step) {
        if (data[4 * (y * width + x)] < 128) continue;
        [left, top, right, bottom] = [Math.min(left, x - step), Math.min(top, y - step), Math.max(right, x + step), y + step];
      }
    }
    [left, top, right, bottom] = [Math.max(left / width, 0), Math.max(top / height, 0), Math.min(right / width, 1), Math.min(bottom / height, 1)];
    return (this.objectBox = right ? [left, top, right - left, bottom - top] : [0, 0, 1, 1]);
  }

  /** Whether the mask that is shown covers a point, given as fractions of width and height; if `isOpaque`, almost fully. */
  isObject(x, y, isOpaque = false) {
    if (!this.width) return false;
    const column = Math.min(this.width - 1, Math.floor(x * this.width));
    const row = Math.min(this.height - 1, Math.floor(y * this.height));
    if (this.opacity) return this.opacity[row * this.width + column] > (isOpaque ? 204 : 127);
    return this.copy.getImageData(column, this.height + row, 1, 1).data[0] / 255 >= this.threshold + (isOpaque ? 0.15 : 0);
  }

  /** Whether the canvas has a look already. Without a graphics card, drawing it again would hold up the page. */
  #isDrawn(look) {
    const hasImages = look.behind || look.exact || typeof look.background !== "string"; // whose pixels may have changed
    const earlier = this.drawn;
    this.drawn = hasImages ? null : JSON.stringify(look);
    return !hasImages && this.drawn === earlier;
  }

  /** Bars do not move with the object, so copy them from the frame. */
  #restoreBars([x, y, across, down], [width, height]) {
    const [context, bars] = [this.moved, new Path2D()];
    bars.rect(0, 0, width, height);
    bars.rect(x * width, y * height, across * width, down * height);
    context.save();
    context.clip(bars, "evenodd");
    context.drawImage(this.frame.canvas, 0, 0, width, 2 * height);
    context.restore();
  }

  #setImage(unit, image) {
    const { gl } = this;
    gl.activeTexture(unit);
    gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGBA, gl.RGBA, gl.UNSIGNED_BYTE, image);
  }

  #setOpacity(unit, opacity) {
    const { gl, width, height } = this;
    gl.activeTexture(unit);
    gl.texImage2D(gl.TEXTURE_2D, 0, gl.LUMINANCE, width, height, 0, gl.LUMINANCE, gl.UNSIGNED_BYTE, opacity);
  }

  #adjust(mask, isNeeded) {
    const { fillHoles, minArea, grow, shrink, feather } = mask;
    if (!(isNeeded || fillHoles || minArea || grow || shrink || feather)) return null; // the shader does the threshold alone
    const { data } = this.copy.getImageData(0, this.height, this.width, this.height);
    const probability = new Uint8Array(this.width * this.height);
    for (let i = 0; i < probability.length; i++) probability[i] = data[4 * i];
    return adjustMask(probability, this.width, this.height, mask);
  }

  #setCells(context, cellSide, object, isSoft) {
    const { width, height } = this;
    const side = Math.max(cellSide, 1);
    const cells = averageCells(context.getImageData(0, 0, width, height), side, object, isSoft);
    this.#setBackground(cells, [width / side / cells.width, height / side / cells.height], isSoft);
  }

  #setBackground(image, scale = [1, 1], isSoft = true) {
    const { gl } = this;
    this.#setImage(gl.TEXTURE2, image);
    gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_MAG_FILTER, isSoft ? gl.LINEAR : gl.NEAREST);
    gl.uniform2fv(this.uniforms.backgroundScale, scale);
  }

  #drawSwatches() {
    const { width, height } = this;
    for (const [id, side] of Object.entries(SWATCH_SIDES)) {
      const [swatch, scale] = [document.getElementById(id), side / Math.min(width, height)];
      resize(swatch, Math.ceil(width * scale), Math.ceil(height * scale));
      const context = swatch.getContext("2d");
      context.imageSmoothingQuality = ["blurred", "lens"].includes(id) ? "high" : "low";
      context.drawImage(this.copy.canvas, 0, 0, width, height, 0, 0, swatch.width, swatch.height);
    }
  }

  #prepare(gl) {
    this.gl = gl;
    const program = gl.createProgram();
    for (const [type, source] of [[gl.VERTEX_SHADER, VERTEX_SHADER], [gl.FRAGMENT_SHADER, FRAGMENT_SHADER]]) {
      const shader = gl.createShader(type);
      gl.shaderSource(shader, source);
      gl.compileShader(shader);
      if (!gl.getShaderParameter(shader, gl.COMPILE_STATUS)) throw new Error(gl.getShaderInfoLog(shader));
      gl.attachShader(program, shader);
    }
    gl.bindAttribLocation(program, 0, "corner");
    gl.linkProgram(program);
    gl.useProgram(program);
    gl.bindBuffer(gl.ARRAY_BUFFER, gl.createBuffer());
    gl.bufferData(gl.ARRAY_BUFFER, new Float32Array([0, 0, 1, 0, 0, 1, 1, 1]), gl.STATIC_DRAW);
    gl.enableVertexAttribArray(0);
    gl.vertexAttribPointer(0, 2, gl.FLOAT, false, 0, 0);
    gl.pixelStorei(gl.UNPACK_ALIGNMENT, 1);
    const names = ["size", "threshold", "isAdjusted", "isExact", "backgroundScale", "rest", "view", "rimColor", "effect", "area", "replacesBars", "hasBackground"];
    this.uniforms = Object.fromEntries(names.map((name) => [name, gl.getUniformLocation(program, name)]));
    for (const [unit, name] of ["picture", "adjusted", "background", "exact", "behind", "rim"].entries()) {
      gl.activeTexture(gl.TEXTURE0 + unit);
      gl.bindTexture(gl.TEXTURE_2D, gl.createTexture());
      for (const axis of [gl.TEXTURE_WRAP_S, gl.TEXTURE_WRAP_T]) gl.texParameteri(gl.TEXTURE_2D, axis, gl.CLAMP_TO_EDGE);
      gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_MIN_FILTER, gl.LINEAR);
      gl.uniform1i(gl.getUniformLocation(program, name), unit);
    }
  }
}

/** Return an image itself, or one pixel of a color. */
function toImage(background) {
  return typeof background === "string" ? new ImageData(Uint8ClampedArray.from(parseColor(background)), 1, 1) : background;
}

/** Return red, green, blue and alpha of a color such as "#00ff00", 0 to 255; any other text is transparent. */
function parseColor(text) {
  return text.startsWith("#") ? `${text}ff`.match(/\w\w/g).map((digits) => parseInt(digits, 16)) : [0, 0, 0, 0];
}

/** Give a canvas a size; setting the same one would clear it. */
function resize(canvas, width, height) {
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
}
