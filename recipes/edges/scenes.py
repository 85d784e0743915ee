"""Composites with exact alpha, and the probability maps that the stream or the tracker gives for them."""

from collections.abc import Sequence

import cv2
import numpy as np

from isomer.datasets.synthetic.motion import similarity
from isomer.datasets.synthetic.scene import Image
from isomer.edges.edge_memory import estimate_flow
from isomer.flow import Flow
from isomer.flow.warp import pixel_grid, warp_backward
from isomer.masks import iou, probability_to_uint8
from isomer.media.images.decoded import as_decoded
from isomer.training.augmentation import compress_jpeg
from recipes.edges.hair import Values, add_hair
from recipes.edges.photographs import LabelledPhoto
from recipes.edges.ropes import draw_ropes
from recipes.edges.rough_maps import MapScene
from recipes.noise import smooth_noise

SIDE = 384
"""Side of a scene in pixels."""

_PHOTOGRAPHED = 0.35  # fraction of the scenes that are photographs as they are, with their light and shadows
_CUT_OUT = 0.45  # fraction of the others whose object is from a photograph; the rest are drawn
_LEAFY = 0.17  # fraction of the drawn ones with sharp gaps, so that not all that is busy counts as hair
_HAIRY = 0.75  # fraction of the other drawn ones with hair
_ROPED = 0.2  # fraction with ropes on the object; as many have lines behind it, such as the joints of a floor
_SHADED = 0.3  # fraction in which the object casts a shadow
_CAMOUFLAGED = 0.15  # fraction in which a part of the object has the background's color, as a wheel on asphalt
_CLUTTERED = 0.3  # fraction with drawn things behind the object, so that a drawn outline does not give it away
_PLAIN = 0.25  # fraction before a nearly plain wall or sky, where single hairs show
_SCREENED = 0.06  # fraction before a green or blue screen
_STILL = 0.4  # fraction whose background does not move
_DARK = 0.15  # fraction that is underexposed
_SMALL = 0.4  # fraction that is recorded at the size of the tiles, as videos with few pixels are read
_LABEL_ERROR, _STRAND = 2.5, 12  # pixels of a photograph by which its mask may be wrong, and by which it may miss hair
_ON_OUTLINE = 0.15  # weight of a photograph's mask within that error
_MAPPED = 0.5  # fraction that gets real maps, which take most of the time
_MIN_IOU = 0.7  # of the map's mask with the true one; below it the map shows another object


class SceneMaker:
    """Creates random scenes from photographs of objects, and RGB textures for surfaces and backgrounds."""

    def __init__(self, objects: Sequence[LabelledPhoto], textures: Sequence[Image], map_scene: MapScene) -> None:
        self._objects, self._textures, self._map_scene = objects, textures, map_scene

    def __call__(self, rng: np.random.Generator) -> Image:
        """Return a scene, uint8 [SIDE, SIDE, 18].

        It has RGB, alpha, the map or 0, ropes, the lines behind, hair, and how well alpha is known; then the same of
        the frame before, carried along the estimated flow.
        """
        if is_photographed := rng.random() < _PHOTOGRAPHED:
            colors, alpha, hair = self._photograph(rng, zoom := rng.uniform(0.9, 1.7))
            front, background, known = colors * alpha[..., None], colors, _weigh_label(alpha, hair, zoom)
        else:
            (front, alpha, hair), known = self._draw_object(rng), np.ones((SIDE, SIDE), np.float32)
            background = self._draw_background(rng, front.sum((0, 1)) / (alpha.sum() + 1))
            if rng.random() < _SHADED:
                shadow = _blur(np.roll(alpha, rng.integers(-40, 41, 2).tolist(), (0, 1)), rng.uniform(2, 16))
                background = background * (1 - rng.uniform(0.2, 0.8) * shadow[..., None])
            if rng.random() < _CAMOUFLAGED:
                part = np.clip(20 * (smooth_noise(rng, SIDE, 3, 8) - 0.5), 0, 1)[..., None]
                like = (
                    _blur(background, 20)
                    * np.exp(rng.normal(-0.1, 0.3) + 0.1 * smooth_noise(rng, SIDE, 6, 60))[..., None]
                )
                front = np.asarray(front + part * (like * alpha[..., None] - front), np.float32)
        color, lines = draw_ropes(rng, (alpha if rng.random() < 0.6 else 1 - alpha) * (rng.random() < _ROPED))
        lines = _blur(lines, rng.uniform(0.3, 1)) * (1 - alpha)
        background = background + rng.uniform(0.3, 1) * lines[..., None] * (color - background)
        color, ropes = draw_ropes(rng, alpha * (rng.random() < _ROPED))
        ropes = _blur(ropes, rng.uniform(0.3, 1)) * (1 - alpha)
        front, alpha = front + ropes[..., None] * color, alpha + ropes
        flow = _draw_flow(rng)
        behind = flow if is_photographed else _draw_flow(rng) * np.float32(rng.random() >= _STILL)
        hair = _blur(cv2.dilate(hair, np.ones((41, 41), np.uint8)), 8)  # as coarse as the tracker finds it
        return self._film(rng, np.dstack([front, alpha, ropes, lines, hair, known]), flow, background, behind)

    def _film(self, rng: np.random.Generator, layers: Values, flow: Flow, background: Values, behind: Flow) -> Image:
        """Return a scene as the middle one of three frames, in which the object and its background move."""
        camera, is_small, images, truths = rng.integers(1 << 30), rng.random() < _SMALL, [], []
        for time in -1, 0, 1:
            moved = warp_backward(layers.astype(np.float32), time * flow)
            light = moved[..., :3] + (1 - moved[..., 3:4]) * warp_backward(background.astype(np.float32), time * behind)
            images.append(_record(np.random.default_rng(camera), rng, light, is_small))
            truths.append(_blur(moved[..., 3:], 0.6) if is_small else moved[..., 3:])
        mask = truths[1][..., 0] >= 0.5
        maps = self._map_scene(rng, images, mask) if rng.random() < _MAPPED and mask.any() else [0 * layers[..., 0]] * 2
        is_found = iou(maps[1] >= 0.5, mask) >= _MIN_IOU
        before, now = (
            np.dstack([images[n], probability_to_uint8(np.insert(truths[n], 1, maps[n] * is_found, 2))]) for n in (0, 1)
        )
        grays = (as_decoded(images[n]).gray((SIDE // 2, SIDE // 2)) for n in (1, 0))  # at the size of the tiles
        estimated = np.asarray(2 * cv2.resize(estimate_flow(*grays), (SIDE, SIDE)), np.float32)
        return np.dstack([now, warp_backward(before, estimated)])

    def _draw_object(self, rng: np.random.Generator) -> tuple[Values, Values, Values]:
        """Return the colors of an object times its alpha, the alpha, and where it has hair."""
        if rng.random() < _CUT_OUT:
            colors, alpha, hair = self._photograph(rng, rng.uniform(1.1, 2.5))
            inner = cv2.erode(alpha, np.ones((5, 5), np.uint8))[..., None] ** 4 + 1e-6
            around = _blur(colors * inner, 4) / _blur(inner, 4)[..., None]  # without a rim of its old background
            colors = around + _blur(inner, 1)[..., None] * (colors - around)
            colors, alpha, hair = add_hair(rng, colors, alpha, hair)  # for the strands that the mask has cut off
        else:
            colors, alpha = self._draw_surface(rng), _draw_shape(rng)
            for _ in range(rng.integers(3)):  # skin, sleeves and collars
                part = np.clip(30 * (smooth_noise(rng, SIDE, 2, 7) - 0.4), 0, 1)[..., None]
                colors = colors + part * (self._draw_surface(rng) - colors)
            light = 2 * (1 - _blur(alpha, rng.uniform(1, 6))).clip(0, 0.5) * smooth_noise(rng, SIDE, 2, 6)
            colors = colors * np.exp(rng.uniform(0, 0.5) * light)[..., None]  # round things, and light on their rim
            hair = np.zeros_like(alpha)
            if rng.random() < _LEAFY:
                colors, alpha = _draw_leaves(rng, colors) if rng.random() < 0.6 else colors, _cut_gaps(rng, alpha)
            elif rng.random() < _HAIRY:
                colors, alpha, hair = add_hair(rng, colors, alpha)
        layer = np.dstack([colors.clip(0, 255) * alpha[..., None], alpha]).astype(np.float32)
        if rng.random() < 0.3:
            part = np.clip(smooth_noise(rng, SIDE, 2, 5) + rng.uniform(0, 1.5), 0, 1)[..., None]
            layer += part * (cv2.filter2D(layer, -1, _draw_streak(rng)) - layer)
        layer = _blur(layer, np.exp(rng.uniform(-1.2, 1.0 if rng.random() < 0.3 else 0)))
        return layer[..., :3], np.ascontiguousarray(layer[..., 3].clip(0, 1)), hair

    def _draw_background(self, rng: np.random.Generator, object_color: Values) -> Values:
        if rng.random() < _SCREENED:
            color = np.array((40, 190, 60) if rng.random() < 0.7 else (30, 70, 200)) + rng.uniform(-35, 50, 3)
            return np.asarray(color * np.exp(0.05 * smooth_noise(rng, SIDE, 2, 5))[..., None], np.float32)
        background = self._crop_texture(rng) if rng.random() < 0.7 else self._draw_surface(rng)
        if rng.random() < 0.4:
            part = np.clip(20 * (smooth_noise(rng, SIDE, 2, 6) + 0.1 * smooth_noise(rng, SIDE, 20, 90)), 0, 1)
            background = background + part[..., None] * (_draw_leaves(rng, background) - background)
        if rng.random() < _CLUTTERED:
            clutter = np.roll(_draw_shape(rng), rng.integers(SIDE, size=2).tolist(), (0, 1))[..., None]
            background = background + clutter * (self._draw_surface(rng) - background)
        if rng.random() < _PLAIN:
            background = background + rng.uniform(0.7, 1) * (_blur(background, 25) - background)
        if rng.random() < 0.25:  # dark hair before dark trees
            gain = (object_color + 10) / (background.mean((0, 1)) + 10)
            background = background * gain ** np.float32(rng.uniform(0.4, 1))
        return _blur(background, np.exp(rng.uniform(-1.2, 1.5 if rng.random() < 0.4 else 0)))

    def _draw_surface(self, rng: np.random.Generator) -> Values:
        """Return a photograph, or cloth or skin: one color with the folds of a photograph."""
        texture = self._crop_texture(rng)
        if rng.random() < 0.35:
            return texture
        color = texture[rng.integers(SIDE), rng.integers(SIDE)] if rng.random() < 0.7 else rng.uniform(0, 255, 3)
        folds = (texture[..., 1] - texture[..., 1].mean()) / 128 * rng.uniform(0, 0.5)
        folds += rng.uniform(0, 0.25) * smooth_noise(rng, SIDE, 3, 16)
        folds += 0.15 * rng.random() ** 3 * smooth_noise(rng, SIDE, 60, 300)
        return np.asarray((color + 8) * np.exp(folds)[..., None], np.float32)

    def _crop_texture(self, rng: np.random.Generator) -> Values:
        is_object = rng.random() < 0.4 or not self._textures
        image = _pick(rng, self._objects).image if is_object else _pick(rng, self._textures)
        center = tuple(rng.uniform(0.2, 0.8, 2) * image.shape[1::-1])
        angle = rng.uniform(0, 2 * np.pi) if rng.random() < 0.5 else 0
        matrix = similarity(angle, np.exp(rng.uniform(-0.2, 0.9)), center, (SIDE / 2, SIDE / 2))
        crop = cv2.warpAffine(image, matrix[:2], (SIDE, SIDE), flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REFLECT)
        return np.asarray(crop * np.exp(rng.normal(0, 0.2) + rng.normal(0, 0.06, 3)).astype(np.float32), np.float32)

    def _photograph(self, rng: np.random.Generator, zoom: float) -> tuple[Values, Values, Values]:
        """Return the colors, the alpha and the hair of a part of a photograph."""
        photograph = _pick(rng, self._objects)
        x, y, width, height = cv2.boundingRect(photograph.mask)
        center = x + width * rng.uniform(0.35, 0.65), y + height * rng.uniform(0.15, 0.7)
        matrix = similarity(rng.normal(0, 0.2), zoom, center, (SIDE / 2, SIDE / 2))[:2]
        colors, mask, hair = (
            cv2.warpAffine(plane, matrix, (SIDE, SIDE), None, cv2.INTER_CUBIC, cv2.BORDER_REFLECT).astype(np.float32)
            for plane in (photograph.image, photograph.mask, photograph.find_hair())
        )
        alpha = np.clip(1.6 * (_blur(mask / 255, zoom) - 0.5) + 0.5, 0, 1)
        return colors, np.asarray(alpha, np.float32), _blur(hair / 255, 2)


def _weigh_label(alpha: Values, hair: Values, zoom: float) -> Values:
    """Return how well the mask of a photograph tells its alpha: not exactly where it ends, and not at all in hair."""
    mask = (alpha > 0.5).view(np.uint8)
    distance = sum(cv2.distanceTransform(side, cv2.DIST_L2, 3).clip(0, SIDE) for side in (mask, 1 - mask)) / zoom
    reach = np.ones((2 * round(_STRAND * zoom) + 1,) * 2, np.uint8)
    is_strand = (cv2.dilate(hair, reach) > 0.4) & (distance < _STRAND)
    return np.asarray(np.where(is_strand, 0, np.where(distance < _LABEL_ERROR, _ON_OUTLINE, 1)), np.float32)


def _draw_flow(rng: np.random.Generator) -> Flow:
    """Return the motion of a layer in one frame: it turns, shifts and sways."""
    angle, x, y = rng.normal(0, (0.015, 3, 3)) * np.exp(rng.uniform(-1.5, 1.8))
    sway = np.dstack([smooth_noise(rng, SIDE, 3, 10) + 0.4 * smooth_noise(rng, SIDE, 15, 50) for _ in range(2)])
    turn = (pixel_grid(SIDE, SIDE) - SIDE / 2)[..., ::-1] * (-angle, angle)
    return np.asarray(turn + (x, y) + 0.8 * np.hypot(x, y) ** 0.7 * rng.random() * sway, np.float32)


def _pick[Item](rng: np.random.Generator, items: Sequence[Item]) -> Item:
    return items[int(rng.integers(len(items)))]


def _draw_shape(rng: np.random.Generator) -> Values:
    """Return the alpha of a body with limbs, fingers, corners and gaps."""
    side = 2 * SIDE
    canvas = np.zeros((side, side), np.uint8)
    for _ in range(rng.integers(1, 4)):
        center, radii = side * rng.uniform(0.35, 0.65, 2), side * rng.uniform(0.1, 0.33, 2)
        angles = np.sort(rng.uniform(0, 2 * np.pi, 7)) if rng.random() < 0.25 else np.linspace(0, 2 * np.pi, 90)
        cv2.fillPoly(canvas, [(center + radii * np.column_stack([np.cos(angles), np.sin(angles)])).astype(int)], 255)
    for _ in range(rng.integers(5)):
        point, angle = side * rng.uniform(0.35, 0.65, 2), rng.uniform(0, 2 * np.pi)
        width = side * np.exp(rng.uniform(-4.3, -2.2))
        for _ in range(2):
            end = point + side * rng.uniform(0.12, 0.28) * np.array([np.cos(angle), np.sin(angle)])
            cv2.line(canvas, point.astype(int).tolist(), end.astype(int).tolist(), 255, int(width))
            point, angle, width = end, angle + rng.normal(0, 1), 0.8 * width
        for finger in angle + rng.uniform(0.15, 0.4) * np.arange(-2, 3) if rng.random() < 0.4 else ():
            end = point + rng.uniform(1.2, 2) * width * np.array([np.cos(finger), np.sin(finger)])
            cv2.line(canvas, point.astype(int).tolist(), end.astype(int).tolist(), 255, int(width / 4) + 2)
    smooth = _blur(cv2.resize(canvas, (SIDE, SIDE), interpolation=cv2.INTER_AREA) / np.float32(255), 0.8)
    x, y = (
        axis
        + rng.uniform(0, 12) * smooth_noise(rng, SIDE, 3, 8)
        + 2 * rng.random() ** 2 * smooth_noise(rng, SIDE, 9, 40)
        for axis in np.indices((SIDE, SIDE), np.float32)[::-1]
    )
    bent = cv2.remap(smooth, x.astype(np.float32), y.astype(np.float32), cv2.INTER_LINEAR)
    return np.asarray(np.clip(2 * bent - 0.5, 0, 1), np.float32)


def _cut_gaps(rng: np.random.Generator, alpha: Values) -> Values:
    """Return alpha with gaps as in a plant or a fringe: many near its outline, few inside."""
    grain = smooth_noise(rng, SIDE, 12, 40) + 0.4 * smooth_noise(rng, SIDE, 40, 100)
    depth = _blur(alpha, rng.uniform(6, 20)) - 0.5
    return np.asarray(alpha * np.clip(0.5 + 5 * (grain + rng.uniform(2, 4) * depth), 0, 1), np.float32)


def _draw_leaves(rng: np.random.Generator, texture: Values) -> Values:
    """Return foliage, gravel or grass in the colors of a texture: many small things that hide each other."""
    leaves, size = np.ascontiguousarray(texture[::-1]), np.exp(rng.uniform(0.5, 2.7))
    stretch, angle, spread = np.exp(rng.uniform(0, 2)), rng.uniform(0, np.pi), rng.uniform(0, 1.5)
    color = np.array([70, 95, 45]) * rng.uniform(0.4, 1.5) if rng.random() < 0.5 else texture[SIDE // 2, SIDE // 2]
    count = min(int(2 * SIDE**2 / size**2), 12_000)
    starts, angles = rng.uniform(0, SIDE, (count, 2)), rng.normal(angle, spread, count)
    ends = starts + (size * rng.uniform(0.3, 1.5, count) * np.array([np.cos(angles), np.sin(angles)])).T
    lines, contrast = np.stack([starts, ends], 1).astype(np.int32), rng.uniform(0.15, 0.6)
    for group in np.array_split(lines, 24):
        shade = (color + 8) * np.exp(rng.normal(0, contrast) + rng.normal(0, 0.06, 3))
        cv2.polylines(leaves, list(group), False, shade.tolist(), max(1, int(size / stretch)))
    return np.asarray(_blur(leaves, 0.6) * np.exp(0.35 * smooth_noise(rng, SIDE, 6, 40))[..., None], np.float32)


def _draw_streak(rng: np.random.Generator) -> Values:
    """Return a kernel of motion blur."""
    kernel, reach, angle = np.zeros((21, 21), np.uint8), np.exp(rng.uniform(0.5, 2.3)), rng.uniform(0, np.pi)
    offset = np.rint(reach * np.array([np.cos(angle), np.sin(angle)])).astype(int)
    cv2.line(kernel, (10 - offset).tolist(), (10 + offset).tolist(), 255, 1, cv2.LINE_AA)
    return np.asarray(kernel / kernel.sum(), np.float32)


def _record(camera: np.random.Generator, rng: np.random.Generator, light: Values, is_small: bool) -> Image:
    """Return an image as a camera stores it: perhaps dark or small, sharpened, noisy and compressed."""
    if is_small:
        light = np.asarray(cv2.resize(light, (SIDE // 2, SIDE // 2), interpolation=cv2.INTER_AREA), np.float32)
    if camera.random() < _DARK:
        light = light * np.float32(camera.uniform(0.15, 0.6))
    if camera.random() < 0.3:
        light = light + camera.uniform(0, 0.9) * (light - _blur(light, camera.uniform(0.8, 2)))
    noise = rng.standard_normal((*light.shape[:2], 1), np.float32) * 5 * camera.random() ** 2
    image = compress_jpeg(np.clip(light + noise + 0.5, 0, 255).astype(np.uint8), int(camera.integers(35, 98)))
    return np.asarray(cv2.resize(image, (SIDE, SIDE), interpolation=cv2.INTER_CUBIC), np.uint8)


def _blur(values: cv2.typing.MatLike, sigma: float) -> Values:
    return np.asarray(cv2.GaussianBlur(np.asarray(values, np.float32), (0, 0), sigma), np.float32)
