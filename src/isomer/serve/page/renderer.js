// Draws a frame and its mask, as isomer.media writes them. A preview has both in one picture: the frame above its
// probability map.

import { adjustMask } from "./mask-adjustments.js";

const VIEWS = { overlay: 0, mask: 1, cutout: 2, probability: 3, composite: 4, original: 5 };
const BLURRED_SIDE = 25; // pixels of the frame's shorter side that a blurred background keeps, as in downloads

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
uniform sampler2D adjusted;  // opacity of the object
uniform sampler2D background;
uniform vec2 size;  // of the frame, in pixels
uniform float threshold;
uniform bool isAdjusted;
uniform vec4 color;  // of the background; alpha 0 takes the texture
uniform int view;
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

bool isOutline() {
  vec2 step = max(1.0, floor(min(size.x, size.y) / 240.0 + 0.5)) / size;
  float here = mask(at);
  return here != mask(at + vec2(step.x, 0.0)) || here != mask(at - vec2(step.x, 0.0))
      || here != mask(at + vec2(0.0, step.y)) || here != mask(at - vec2(0.0, step.y));
}

// Black, violet, red, orange, pale yellow: brighter all the way.
vec3 heat(float p) {
  vec3 low = mix(vec3(0.02, 0.02, 0.05), vec3(0.31, 0.07, 0.48), smoothstep(0.0, 0.3, p));
  vec3 high = mix(vec3(0.98, 0.53, 0.38), vec3(0.99, 0.97, 0.75), smoothstep(0.75, 1.0, p));
  return mix(mix(low, vec3(0.71, 0.21, 0.47), smoothstep(0.25, 0.55, p)), high, smoothstep(0.5, 0.8, p));
}

void main() {
  vec3 c = texture2D(picture, inside(at) * vec2(1.0, 0.5)).rgb;
  if (view == 0) {
    float gray = dot(c, vec3(0.299, 0.587, 0.114));
    c = isOutline() ? mix(vec3(1.0), TINT, 0.3)
      : mask(at) > 0.5 ? mix(c, TINT, 0.42) : 0.45 * c + 0.3 * gray;
  } else if (view == 1) {
    c = vec3(mask(at));
  } else if (view == 2) {
    vec2 square = floor(at * size / 12.0);
    c = mix(vec3(mod(square.x + square.y, 2.0) < 0.5 ? 0.16 : 0.22), c, opacity(at));
  } else if (view == 3) {
    c = heat(probability(at));
  } else if (view == 4) {
    c = mix(color.a > 0.5 ? color.rgb : texture2D(background, at).rgb, c, opacity(at));
  }
  gl_FragColor = vec4(c, 1.0);
}`;

/**
 * Draws on a canvas.
 *
 * A frame is copied once, by `setFrame`: all that is drawn, measured or corrected afterwards is of that copy.
 */
export class Renderer {
  constructor(canvas) {
    this.canvas = canvas;
    this.copy = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
    this.blurred = document.createElement("canvas").getContext("2d");
    this.opacity = null; // of the adjusted mask, if there are adjustments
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

  /** Take over a picture of the preview. */
  setFrame(image) {
    const width = image.displayWidth ?? image.videoWidth ?? image.width;
    const height = image.displayHeight ?? image.videoHeight ?? image.height;
    if (this.copy.canvas.width !== width || this.copy.canvas.height !== height) {
      Object.assign(this.copy.canvas, { width, height });
      Object.assign(this.canvas, { width, height: height / 2 });
    }
    this.copy.drawImage(image, 0, 0, width, height);
    if (!this.isSupported) return;
    this.gl.activeTexture(this.gl.TEXTURE0);
    this.gl.texImage2D(this.gl.TEXTURE_2D, 0, this.gl.RGB, this.gl.RGB, this.gl.UNSIGNED_BYTE, this.copy.canvas);
  }

  /**
   * Draw the frame.
   *
   * `mask` has the settings of `adjustMask`. `background` is a color, [r, g, b] up to 1, an image of the frame's size, or
   * null for the blurred frame.
   */
  draw(view, mask, background) {
    if (!this.isSupported || !this.width) return;
    const { gl, uniforms, width, height } = this;
    this.threshold = mask.threshold;
    this.opacity = this.#adjust(mask);
    if (this.opacity) {
      gl.activeTexture(gl.TEXTURE1);
      gl.texImage2D(gl.TEXTURE_2D, 0, gl.LUMINANCE, width, height, 0, gl.LUMINANCE, gl.UNSIGNED_BYTE, this.opacity);
    }
    const isColor = Array.isArray(background);
    if (view === "composite" && !isColor) {
      gl.activeTexture(gl.TEXTURE2);
      gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGB, gl.RGB, gl.UNSIGNED_BYTE, background ?? this.#blurFrame());
    }
    gl.viewport(0, 0, width, height);
    gl.uniform2f(uniforms.size, width, height);
    gl.uniform1f(uniforms.threshold, mask.threshold);
    gl.uniform1i(uniforms.isAdjusted, this.opacity ? 1 : 0);
    gl.uniform4f(uniforms.color, ...(isColor ? background : [0, 0, 0]), isColor ? 1 : 0);
    gl.uniform1i(uniforms.view, VIEWS[view]);
    gl.drawArrays(gl.TRIANGLE_STRIP, 0, 4);
  }

  /** Whether the mask that is shown covers a point, given as fractions of width and height. */
  isObject(x, y) {
    const column = Math.min(this.width - 1, Math.floor(x * this.width));
    const row = Math.min(this.height - 1, Math.floor(y * this.height));
    if (this.opacity) return this.opacity[row * this.width + column] > 127;
    return this.copy.getImageData(column, this.height + row, 1, 1).data[0] / 255 >= this.threshold;
  }

  /** Return the drawn picture as a small JPEG, a data URL. */
  createThumbnail(height) {
    const small = document.createElement("canvas");
    Object.assign(small, { width: Math.round((height * this.width) / this.height), height });
    small.getContext("2d").drawImage(this.canvas, 0, 0, small.width, small.height);
    return small.toDataURL("image/jpeg", 0.7);
  }

  #adjust(mask) {
    const { fillHoles, minArea, grow, shrink, feather } = mask;
    if (!(fillHoles || minArea || grow || shrink || feather)) return null; // the shader does the threshold alone
    const { data } = this.copy.getImageData(0, this.height, this.width, this.height);
    const probability = new Uint8Array(this.width * this.height);
    for (let i = 0; i < probability.length; i++) probability[i] = data[4 * i];
    return adjustMask(probability, this.width, this.height, mask);
  }

  #blurFrame() {
    const { canvas } = this.blurred;
    const scale = BLURRED_SIDE / Math.min(this.width, this.height);
    Object.assign(canvas, { width: Math.ceil(this.width * scale), height: Math.ceil(this.height * scale) });
    this.blurred.imageSmoothingQuality = "high";
    this.blurred.drawImage(this.copy.canvas, 0, 0, this.width, this.height, 0, 0, canvas.width, canvas.height);
    return canvas;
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
    const names = ["size", "threshold", "isAdjusted", "color", "view"];
    this.uniforms = Object.fromEntries(names.map((name) => [name, gl.getUniformLocation(program, name)]));
    for (const [unit, name] of ["picture", "adjusted", "background"].entries()) {
      gl.activeTexture(gl.TEXTURE0 + unit);
      gl.bindTexture(gl.TEXTURE_2D, gl.createTexture());
      for (const axis of [gl.TEXTURE_WRAP_S, gl.TEXTURE_WRAP_T]) gl.texParameteri(gl.TEXTURE_2D, axis, gl.CLAMP_TO_EDGE);
      gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_MIN_FILTER, gl.LINEAR);
      gl.uniform1i(gl.getUniformLocation(program, name), unit);
    }
  }
}
