"""Samples for the edge network: tiles on the outlines of scenes. They are cut out and varied on the device."""

from collections.abc import Callable
from typing import NamedTuple

import cv2
import numpy as np
import torch
import torch.nn.functional as F
from torch import Tensor

from isomer.datasets.synthetic.scene import Image
from isomer.media.images.yuv import LUMA
from isomer.runtime.networks.edges import TILE, TRUST_LEVELS
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from recipes.edges.scenes import SIDE, SceneMaker
from recipes.sample_pool import SamplePool, Samples

_PLACES = 24  # on the outline of a scene, around which its tiles lie
_POINTS = 200  # of an outline for which a scene is drawn once more, up to three times; with hair twice as often
_MINING = 8  # times as often a place is drawn at most, if it had stray alpha
_REAL = 0.85  # fraction of the samples that take their scene's map, if it has one; the others have simulated errors
_DOUBTED = 0.2  # fraction whose map is unsure of a large region, on either side of the outline
_PRINTED = 0.3  # fraction with spots on the object, so that another color alone is no evidence of a hole
_UNTOLD, _MISSED, _MISTAKEN = 0.08, 0.02, 0.12  # fractions whose map of hair is unknown, lacks hair, or has too much
_OFF_CENTER = 14  # standard deviation of the distance from the outline to the center of a sample, in its pixels


class Tiles(NamedTuple):
    """Some samples of one frame each. All planes are [B, channels, n, n] in [0, 1]."""

    colors: Tensor  # RGB; this and the next four have twice the size of a tile
    alpha: Tensor
    ropes: Tensor
    hair: Tensor
    known: Tensor  # how well alpha is known
    rough: Tensor  # the map; this and the next have the size of a tile
    found_hair: Tensor  # the map of hair


def draw_scenes(maker: SceneMaker, rng: np.random.Generator) -> Samples:
    """Return some scenes for a pool, each with places (y, x) on its outline, and with how often it is to be drawn."""
    scenes = maker(rng)
    points = _find_outline(scenes[0])
    turns = min(-(-len(points) // _POINTS), 3) * (1 + _has_strands(scenes[0]))
    points = points if len(points) else np.zeros((1, 2), np.int64)
    return {
        "scenes": np.stack(scenes),
        "places": rng.choice(points, (len(scenes), _PLACES)),
        "turns": np.full((len(scenes), _PLACES), turns, np.float32),
        "mined": np.zeros((len(scenes), _PLACES), np.float32),
    }


def _find_outline(scene: Image) -> np.ndarray:
    """Return some points (y, x) of a scene, [n, 2]: on its true outline, and in its soft pixels."""
    alpha = scene[::2, ::2, 3]
    mask = (alpha > 127).view(np.uint8)
    is_soft = cv2.blur(((alpha > 12) & (alpha < 243)).astype(np.float32), (7, 7)) > 0.6
    points = np.argwhere(mask > cv2.erode(mask, np.ones((3, 3), np.uint8)))[::4], np.argwhere(is_soft)[::10]
    return 2 * np.concatenate(points)


def _has_strands(scene: Image) -> bool:
    """Return whether a scene has much hair whose alpha is known."""
    alpha, hair, known = scene[::4, ::4, 3], scene[::4, ::4, 7], scene[::4, ::4, 8]
    return bool(np.mean((alpha > 12) & (alpha < 243) & (hair > 127) & (known > 127)) > 0.02)


class TileSampler:
    """Draws batches from a pool of `draw_scenes`, without waiting for its device."""

    def __init__(self, pool: SamplePool, batch: int) -> None:
        self._pool, self._batch = pool, batch
        self._chosen = torch.zeros(batch, dtype=torch.long, device=pool.device)

    def __call__(self) -> tuple[Tiles, Tiles]:
        """Return a batch, and the same places in the frames before. Both get the same variations."""
        planes = self._cut_out()  # [2, B, 9, n, n]; the random numbers have no first axis
        colors, alpha, mapped, ropes, lines, hair, known = torch.split(planes, [3, 1, 1, 1, 1, 1, 1], 2)
        colors = self._recolor(self._add_prints(colors, alpha))
        rough = self._draw_map(*(_halve(values) for values in (alpha, mapped, ropes, lines)))
        found_hair = self._draw_hair(_halve(hair))
        now, before = (
            Tiles(*frame) for frame in zip(colors, alpha, ropes, hair, known, rough, found_hair, strict=True)
        )
        return now, before

    def mine(self, weights: Tensor) -> None:
        """Draw the places of the last batch more often, by weights [B] from 0 to 1."""
        self._pool.tensors["mined"].view(-1).scatter_(0, self._chosen, weights)

    def _cut_out(self) -> Tensor:
        scenes, places, turns, mined = (self._pool.tensors[name] for name in ("scenes", "places", "turns", "mined"))
        sums = (turns * (1 + _MINING * mined)).flatten().double().cumsum(0)
        self._chosen = torch.searchsorted(sums, self._uniform(0, 1).flatten().double() * sums[-1]).clamp(
            max=len(sums) - 1
        )
        centers = places.view(-1, 2)[self._chosen] + self._normal(_OFF_CENTER, 2).flatten(1)
        corners = (centers - TILE).clamp(0, SIDE - 2 * TILE).long()
        steps = torch.arange(2 * TILE, device=scenes.device)
        down, right = (
            torch.where(self._chance(0.5)[:, 0], ramp.flip(0, 1), ramp) for ramp in (steps[:, None], steps[None])
        )
        is_turned = self._chance(0.5)[:, 0]
        rows = corners[:, 0, None, None] + torch.where(is_turned, right, down)
        columns = corners[:, 1, None, None] + torch.where(is_turned, down, right)
        parts = scenes[(self._chosen // _PLACES)[:, None, None], rows, columns]
        return torch.unflatten(parts, 3, (2, -1)).permute(3, 0, 4, 1, 2).contiguous() / 255

    def _add_prints(self, colors: Tensor, alpha: Tensor) -> Tensor:
        """Return colors with spots where the object is opaque, in about the color of some place of the tile."""
        spots = (self._uniform(2, 10) * (self._noise(5, 16, 2 * TILE) - self._uniform(0.3, 1.2))).clamp(0, 1)
        inside = (8 * _each(F.avg_pool2d, alpha, 7, 1, 3) - 7).clamp(0, 1) ** 2
        color = colors[0, :, :, 8:9, 8:9] * self._normal(0.3, 3).exp()
        around = _each(F.interpolate, _each(F.avg_pool2d, colors, 8), None, 8, "bilinear")
        return (colors + spots * inside * self._chance(_PRINTED) * (color - around)).clamp(0, 1)

    def _recolor(self, colors: Tensor) -> Tensor:
        colors = torch.where(self._chance(0.1), colors.roll(1, 2), colors)
        colors = torch.where(self._chance(0.06), colors.flip(2), colors)
        gray = colors.mean(2, keepdim=True)
        gain = (self._normal(0.2) - 0.1 + self._normal(0.05, 3)).exp()
        return ((gray + self._normal(0.3).exp() * (colors - gray)) * gain + (4 + self._normal(8)) / 255).clamp(0, 1)

    def _draw_map(self, alpha: Tensor, mapped: Tensor, ropes: Tensor, lines: Tensor) -> Tensor:
        """Return the scene's map or a simulated one, a little out of place, and with ropes and false lines."""
        is_real = self._chance(_REAL) & (mapped[0].amax((1, 2, 3), keepdim=True) > 0.5)
        smooth = _blur(alpha, self._uniform(-0.5, 1.4).exp())
        level = (self._uniform(0.15, 0.6) + 0.12 * self._noise(3, 6)).clamp(0.1, 0.85)
        simulated = (self._uniform(7, 14) * (smooth - level)).sigmoid() * (4 * smooth / level).clamp(max=1)
        rough = self._displace(torch.where(is_real, mapped, simulated), 3 * self._uniform(0, 1) ** 3)

        # The tracker knows the object better than a tile can, so a map that is unsure stays on the right side of 0.5.
        region = (self._uniform(1, 4) * (self._noise(2, 4) - 0.4)).clamp(0, 1) * self._chance(_DOUBTED)
        certainty = (self._uniform(-0.3, 0.35) + 0.1 * self._noise(4, 12)).abs()
        rough = rough + region * (0.5 + certainty * (2 * rough - 1) - rough)

        # A tile cannot tell a leash from a joint of the floor; the tracker can, and is less sure of the joint.
        for thin, strength in (ropes, self._uniform(0.7, 1.6)), (lines, self._uniform(0, 0.6)):
            wide = _blur(thin, self._uniform(0.6, 1.6))
            peak = strength * (1 + 0.25 * self._noise(2, 8)) / (wide.amax((3, 4), keepdim=True) + 0.02)
            rough = torch.maximum(rough, self._displace((peak * wide).clamp(0, 1), self._uniform(0, 1)))
        return rough.clamp(0, 1)

    def _draw_hair(self, hair: Tensor) -> Tensor:
        """Return a map of hair with the mistakes of the tracker's."""
        found = hair * self._uniform(0.45, 0.9) * ~self._chance(_MISSED) + 0.25 * self._uniform(0, 1) ** 2
        mistaken = (self._noise(2, 3) + 0.5).clamp(0, 1) * self._uniform(0, 0.9) * self._chance(_MISTAKEN)
        return torch.where(self._chance(_UNTOLD), UNKNOWN_HAIR / 255, torch.maximum(found, mistaken).clamp(0, 1))

    def _displace(self, values: Tensor, reach: Tensor) -> Tensor:
        """Return maps as after interpolation along a flow that is wrong by about so many cells."""
        ramp = ((2 * torch.arange(TILE, device=values.device) + 1) / TILE - 1).expand(TILE, TILE)
        grid = torch.stack([axis + 2 * reach / TILE * self._noise(2, 4) for axis in (ramp, ramp.T)], -1)[:, 0]
        moved = F.grid_sample(values[:, :, 0].transpose(0, 1), grid, padding_mode="border", align_corners=False)
        return moved.transpose(0, 1)[:, :, None]

    def _noise(self, fewest: int, most: int, side: int = TILE) -> Tensor:
        """Return smooth noise with a variance of about 1, [B, 1, side, side]: a mix of a coarse and a fine one."""
        coarse, fine = (
            F.interpolate(torch.randn(self._batch, 1, cells, cells, device=self._pool.device), side, mode="bilinear")
            for cells in (fewest, most)
        )
        angle = self._uniform(0, np.pi / 2)
        return 1.3 * (angle.cos() * coarse + angle.sin() * fine)

    def _uniform(self, low: float, high: float) -> Tensor:
        return low + (high - low) * torch.rand(self._batch, 1, 1, 1, device=self._pool.device)

    def _normal(self, deviation: float, channels: int = 1) -> Tensor:
        return deviation * torch.randn(self._batch, channels, 1, 1, device=self._pool.device)

    def _chance(self, probability: float) -> Tensor:
        return self._uniform(0, 1) < probability


def to_luma(colors: Tensor) -> Tensor:
    """Return the luma [B, 1, n, n] of RGB [B, 3, n, n]."""
    red, green, blue = colors.chunk(3, 1)
    return LUMA[0] * red + LUMA[1] * green + LUMA[2] * blue


def compute_trust(now: Tiles, before: Tiles) -> Tensor:
    """Return `isomer.runtime.networks.edges.compute_trust` of tiles, in [0, 1]."""
    difference = F.avg_pool2d(to_luma(now.colors - before.colors), 2).abs()
    return (-((255 / TRUST_LEVELS * F.avg_pool2d(difference, 3, 1, 1, count_include_pad=False)) ** 2)).exp()


def _each(function: Callable[..., Tensor], planes: Tensor, *arguments: object) -> Tensor:
    """Apply a function of batches of images to those of both frames."""
    return torch.unflatten(function(planes.flatten(0, 1), *arguments), 0, (2, -1))


def _halve(planes: Tensor) -> Tensor:
    return _each(F.avg_pool2d, planes, 2)


def _blur(planes: Tensor, sigma: Tensor) -> Tensor:
    """Return tiles with a Gaussian blur that is each one's own."""
    cells = torch.arange(TILE, device=planes.device)
    weights = (-0.5 * ((cells[:, None] - cells) / sigma) ** 2).softmax(-1)
    return weights @ planes @ weights.mT
