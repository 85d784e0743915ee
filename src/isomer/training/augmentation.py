"""Augmentation of a frame together with its flow and mask."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.motion import Matrix, Point, similarity
from isomer.datasets.synthetic.scene import Image
from isomer.flow import Flow


def random_crop(
    rng: np.random.Generator,
    source: tuple[int, int],
    size: tuple[int, int],
    focus: Point | None = None,
    zoom: float = 0.6,
) -> Matrix:
    """Return the transform of a random crop of a frame to another size, (width, height) each, float64 [3, 3].

    The center of the crop is as near as possible to `focus`, (x, y) in pixels of the frame, if that is given.
    The largest crop that fits is enlarged by up to exp(`zoom`).
    """
    angle = rng.normal(0, 0.08) if rng.random() < 0.5 else 0.0
    cosine, sine = abs(np.cos(angle)), abs(np.sin(angle))
    box = (size[0] * cosine + size[1] * sine, size[0] * sine + size[1] * cosine)  # around the rotated crop
    scale = max(box[0] / source[0], box[1] / source[1]) * np.exp(rng.uniform(0, zoom))
    middle, room = np.divide(source, 2), source - np.divide(box, scale)
    offset = (rng.random(2) - 0.5) * room if focus is None else np.clip(focus - middle, -room / 2, room / 2)
    center = middle + offset - 0.5
    target = ((size[0] - 1) / 2, (size[1] - 1) / 2)
    return similarity(angle, scale, (center[0], center[1]), target, mirror=rng.random() < 0.5)


def random_object_point(rng: np.random.Generator, mask: NDArray[np.uint8]) -> Point | None:
    """Return (x, y) of a random pixel of the object in a mask, uint8 [H, W]; None if it has no object."""
    pixels = np.flatnonzero(mask == 255)
    if not pixels.size:
        return None
    y, x = divmod(int(rng.choice(pixels)), mask.shape[1])
    return x, y


def warp_image(
    image: NDArray[np.uint8], matrix: Matrix, size: tuple[int, int], *, nearest: bool = False
) -> NDArray[np.uint8]:
    """Transform an image, [H, W] or [H, W, 3], to `size` (width, height); use `nearest` for masks."""
    flags = cv2.INTER_NEAREST if nearest else cv2.INTER_LINEAR
    warped = cv2.warpAffine(image, matrix[:2], size, flags=flags, borderMode=cv2.BORDER_REFLECT_101)
    return warped.astype(np.uint8, copy=False)


def warp_flow(
    flow: Flow, frame: tuple[int, int], matrix: Matrix, size: tuple[int, int], camera: Matrix | None = None
) -> Flow:
    """Transform a flow field together with its vectors.

    A vector v at p becomes matrix (p + v) - matrix p at matrix p: a mirror, rotation or scale changes the vectors too.
    The grid of the flow can be coarser than the frame. `camera` is an additional motion of the second frame, from
    result pixels to result pixels.
    """
    height, width = flow.shape[:2]
    grow = np.diag([frame[0] / width, frame[1] / height, 1.0])
    grow[:2, 2] = (np.diag(grow)[:2] - 1) / 2  # pixel centers
    from_grid = matrix @ grow
    vectors = cv2.warpAffine(flow, from_grid[:2], size, flags=cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    vectors = vectors @ from_grid[:2, :2].T.astype(np.float32)
    if camera is not None:
        grid = np.stack(np.meshgrid(np.arange(size[0]), np.arange(size[1])), -1).astype(np.float32)
        vectors = (grid + vectors) @ camera[:2, :2].T + camera[:2, 2] - grid
    return np.asarray(vectors, np.float32)


def degrade(rng: np.random.Generator, *frames: Image) -> list[Image]:
    """Change light and color of all frames alike, blur them, and add noise and compression to each."""
    gain, offset, gamma = np.exp(rng.normal(0, 0.15)), rng.normal(0, 12), np.exp(rng.normal(0, 0.2))
    levels = 255 * (np.arange(256) / 255) ** gamma
    tint = np.exp(rng.normal(0, 0.04, 3))
    table = np.clip(levels[:, None] * gain * tint + offset, 0, 255).astype(np.uint8)[:, None]
    saturation = float(np.clip(rng.normal(1, 0.3), 0, 1.6)) if rng.random() < 0.5 else 1.0
    blur = rng.uniform(0.4, 1.6) if rng.random() < 0.25 else 0.0
    streak = motion_blur_kernel(rng) if rng.random() < 0.1 else None
    noise = rng.uniform(1, 8) if rng.random() < 0.3 else 0.0
    quality = int(rng.integers(30, 90)) if rng.random() < 0.35 else None

    def distort(image: Image) -> Image:
        result = cv2.LUT(image, table)
        if saturation != 1:
            gray = cv2.cvtColor(cv2.cvtColor(result, cv2.COLOR_RGB2GRAY), cv2.COLOR_GRAY2RGB)
            result = cv2.addWeighted(result, saturation, gray, 1 - saturation, 0)
        if blur:
            result = cv2.GaussianBlur(result, (0, 0), blur)
        if streak is not None:
            result = cv2.filter2D(result, -1, streak, borderType=cv2.BORDER_REFLECT_101)
        if noise:
            result = np.clip(result + rng.normal(0, noise, result.shape), 0, 255).astype(np.uint8)
        if quality is not None:
            result = compress_jpeg(np.asarray(result, np.uint8), quality)
        return np.asarray(result, np.uint8)

    return list(map(distort, frames))


def distort_colors(rng: np.random.Generator, image: Image) -> Image:
    """Change brightness, contrast, saturation and hue of an RGB image, each with probability 0.5.

    Ranges and order are those of MMSegmentation's `PhotoMetricDistortion`: the contrast comes second or last.
    """
    changes_brightness, changes_contrast, changes_saturation, changes_hue, is_contrast_last = rng.random(5) < 0.5
    contrast = rng.uniform(0.5, 1.5) if changes_contrast else 1.0
    if changes_brightness:
        image = _map_levels(image, offset=rng.uniform(-32, 32))
    if not is_contrast_last:
        image = _map_levels(image, contrast)
    if changes_saturation or changes_hue:
        hsv = np.asarray(cv2.cvtColor(image, cv2.COLOR_RGB2HSV), np.uint8)
        if changes_saturation:
            hsv[..., 1] = _map_levels(hsv[..., 1], rng.uniform(0.5, 1.5))
        if changes_hue:
            hsv[..., 0] = (hsv[..., 0].astype(int) + rng.integers(-18, 18)) % 180  # in steps of two degrees
        image = np.asarray(cv2.cvtColor(hsv, cv2.COLOR_HSV2RGB), np.uint8)
    return _map_levels(image, contrast) if is_contrast_last else image


def _map_levels(image: Image, gain: float = 1.0, offset: float = 0.0) -> Image:
    table = np.clip(np.arange(256) * gain + offset, 0, 255).astype(np.uint8)
    return np.asarray(cv2.LUT(image, table), np.uint8)


def compress_jpeg(image: Image, quality: int) -> Image:
    """Return an RGB image after JPEG compression with a quality of 0 to 100, uint8 [H, W, 3]."""
    data = cv2.imencode(".jpg", image, [cv2.IMWRITE_JPEG_QUALITY, quality])[1]
    return np.asarray(cv2.imdecode(data, cv2.IMREAD_COLOR), np.uint8)


def motion_blur_kernel(rng: np.random.Generator) -> NDArray[np.float32]:
    """Return a random kernel for motion blur, a line of 3 to 9 pixels, float32 [9, 9] with sum 1."""
    length, angle = rng.uniform(3, 9), rng.uniform(0, np.pi)
    kernel = np.zeros((9, 9), np.float32)
    reach = length / 2 * np.array([np.cos(angle), np.sin(angle)])
    ends = np.rint((4 + np.stack([-reach, reach])) * 16).astype(int).tolist()
    cv2.line(kernel, tuple(ends[0]), tuple(ends[1]), 1.0, 1, cv2.LINE_8, 4)
    return np.asarray(kernel / kernel.sum(), np.float32)


def reflect(
    rng: np.random.Generator, first: Image, second: Image, mask: NDArray[np.uint8]
) -> tuple[Image, Image, NDArray[np.uint8]]:
    """Set two frames into water or on a shiny floor; the mirror image moves like the object but is no part of it.

    Frames without an object, or without room below it, are returned as they are: a person whom the frame cuts reaches
    down to its border.
    """
    height, width = mask.shape
    rows = np.flatnonzero((mask == 255).any(1))
    if not len(rows) or rows[-1] == height - 1:
        return first, second, mask
    level = int(rows[-1] - rng.uniform(0, 0.35) * (rows[-1] - rows[0]))
    if not 0.2 * height < level < 0.9 * height:
        return first, second, mask
    x, depth = np.meshgrid(np.arange(width, dtype=np.float32), np.arange(height - level, dtype=np.float32))
    strength, ripple, blur = rng.uniform(0.35, 0.9), height * rng.uniform(0.002, 0.025), rng.uniform(0.4, 2.0)
    color = first[level:].mean((0, 1)) * rng.uniform(0.5, 1.1)
    nodes = rng.normal(0, ripple, (int(rng.integers(8, 32)), int(rng.integers(4, 16)), 2))
    frames = []
    for frame in (first, second):
        nodes = nodes + rng.normal(0, 0.4 * ripple, nodes.shape)
        waves = cv2.resize(nodes.astype(np.float32), x.shape[::-1], interpolation=cv2.INTER_CUBIC)
        lookup = x + waves[..., 0], level - depth + waves[..., 1]
        mirrored = cv2.remap(frame, *lookup, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REFLECT_101)
        water = strength * cv2.GaussianBlur(mirrored, (0, 0), blur) + (1 - strength) * color
        frames.append(np.concatenate([frame[:level], np.clip(water, 0, 255).astype(np.uint8)]))
    return frames[0], frames[1], np.concatenate([mask[:level], np.zeros_like(mask[level:])])


def recolor(rng: np.random.Generator, frame: Image, mask: NDArray[np.uint8]) -> Image:
    """Give a part of the object, or of its background, another color: clothes may be as dark as the wall behind."""
    part = _draw_blob(rng, mask.shape) & (mask == (255 if rng.random() < 0.65 else 0))
    gain = np.exp(rng.uniform(-1.8, 0.5) + rng.normal(0, rng.choice((0.05, 0.4)), 3))
    recolored = np.clip(frame * gain + rng.choice((0, 0, 120)) * max(1 - gain.mean(), 0), 0, 255).astype(np.uint8)
    return _paste(frame, recolored, part)


def add_clutter(
    rng: np.random.Generator, frame: Image, mask: NDArray[np.uint8], texture: Image
) -> tuple[Image, NDArray[np.uint8]]:
    """Put a piece of another image behind the object, like a blanket, or before it, like leaves or bars."""
    height, width = mask.shape
    zoom = rng.uniform(1, 3)  # so that it shows a material, not a thing that could be the object
    texture = np.asarray(cv2.resize(texture, None, fx=zoom, fy=zoom), np.uint8)
    scale = max(width / texture.shape[1], height / texture.shape[0], 1)
    source = rng.uniform(0.3, 0.7, 2) * texture.shape[1::-1]
    matrix = similarity(rng.uniform(0, 2 * np.pi), scale, (source[0], source[1]), (width / 2, height / 2))
    texture, kind = warp_image(texture, matrix, (width, height)), rng.random()
    if kind < 0.75:
        return _paste(frame, texture, _draw_blob(rng, mask.shape) & (mask == 0)), mask
    cover = _draw_blob(rng, mask.shape, 0.25) if kind < 0.92 else _draw_bars(rng, mask.shape)
    if np.count_nonzero(mask[cover]) > 0.4 * np.count_nonzero(mask):
        return frame, mask
    return _paste(frame, texture, cover), np.where(cover, 0, mask).astype(np.uint8)


def _draw_blob(rng: np.random.Generator, shape: tuple[int, ...], max_area: float = 0.7) -> NDArray[np.bool_]:
    """Return a few regions with a ragged outline."""
    coarse, fine = (rng.standard_normal(rng.integers(*cells, 2), np.float32) for cells in ((2, 5), (8, 40)))
    noise = cv2.resize(coarse, shape[::-1], interpolation=cv2.INTER_CUBIC)
    noise = noise + rng.uniform(0, 0.15) * cv2.resize(fine, shape[::-1], interpolation=cv2.INTER_CUBIC)
    return np.asarray(noise < np.quantile(noise[::4, ::4], rng.uniform(0.3, 1) * max_area), bool)


def _draw_bars(rng: np.random.Generator, shape: tuple[int, ...]) -> NDArray[np.bool_]:
    rows, columns = np.ogrid[: shape[0], : shape[1]]
    angle, spacing = rng.normal(0, 0.2) + np.pi / 2 * (rng.random() < 0.3), max(shape) * rng.uniform(0.12, 0.4)
    phase = (columns * np.cos(angle) + rows * np.sin(angle)) / spacing + rng.random()
    return np.asarray(phase % 1 < rng.uniform(0.06, 0.2), bool)


def _paste(frame: Image, other: Image, where: NDArray[np.bool_]) -> Image:
    weight = cv2.GaussianBlur(where.astype(np.float32), (3, 3), 0)
    return np.asarray(cv2.blendLinear(other, frame, weight, 1 - weight), np.uint8)
