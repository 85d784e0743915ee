"""Edges at the frame's size: a small network estimates alpha in tiles along the outline; see `weights/edges.md`.

It runs on a grid of a few pixels per cell, and returns alpha with its slope by luma. Only the soft pixels are computed
from these, so the time grows with the length of the outline, and hardly with the size of the frame. What it keeps from
frame to frame is in `edge_memory`.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from functools import cache, cached_property, lru_cache
from itertools import count, product
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.warp import resize_map
from isomer.masks import (
    Mask,
    Window,
    find_outline,
    join_windows,
    locate_window,
    probability_from_uint8,
)
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import DecodedImage, Image
from isomer.media.images.resize import downscale
from isomer.media.images.tiles import max_pool
from isomer.media.matte import Matte, SoftAlpha, to_alpha
from isomer.networks.edges import INPUT_CHANNELS, SLOPE_UNIT, TILE, TILE_WEIGHTS
from isomer.networks.hair import UNKNOWN_HAIR
from isomer.runtime import Runtime
from isomer.runtime.machine import usable_cores
from isomer.runtime.network import Inputs, NetworkFunction, load_network
from isomer.stream.cropping import find_part, place_in_frame
from isomer.stream.edge_memory import CarriedTiles, EdgeMemory, Tile
from isomer.stream.haze import clear_haze
from isomer.system.timing import timed

_GRID = 384  # the first grid has about this many cells squared; a coarser one loses the limbs of small objects
_MARGIN = 8  # cells between the outline and the border of its tile, at least
# Tiles per network call. Each size is compiled on its own; a tile takes a fifth less time in the largest.
_BATCH_SIZES = (8, 2)
_MIN_WEIGHT = 0.05  # of the tiles in a cell, below which the map takes over
_HAZE = 0.03  # alpha up to which a pixel is transparent, and 1 minus that from which it is opaque
_MIN_DRAWN = 0.03  # fraction of the outline; fewer hard pixels are chance
_BLOCK = 4  # side in cells of the squares whose pixels are computed if one of them is soft
_NEIGHBORS = np.ones((3, 3), np.uint8)
_LINE = np.ones((5, 5), np.uint8)  # what is thinner is a rope or a spoke, and hides no edge beside it
# The tracker's outline runs inside loose hair. Where a second run can take back what is too much, its odds are raised.
_HAIR_ODDS = 1.65
_WITH_HAIR = np.array([round(255 * _HAIR_ODDS * n / (_HAIR_ODDS * n + 255 - n)) for n in range(256)], np.uint8)
_HAIR_GAIN = 1.25  # of the map of hair, which is timid at the tips of strands; with more, short fur gets a haze


class _Grid(NamedTuple):
    """The network's result for the cells of a frame, [h, w] each."""

    cell: int  # side of a cell in pixels; the last pixels of the frame that fill none are left out
    alpha: NDArray[np.float32]  # before it is clipped to [0, 1]
    slope: NDArray[np.float32]  # of alpha by luma, in `SLOPE_UNIT`
    is_far: Image  # whether no tile reaches the cell


class EdgeRefiner:
    """Turns the probability maps of frames into segmented frames.

    Args:
        edges: Kind of edges, see `isomer.options.SegmenterOptions.edges`.
        runtime: Backend and device.
        window: Part of the frames that has the objects; None for all of it. Bars never have any.
        keeps_network: Whether to use a network that stays in the process, for many short tasks in turn.
        is_tracked: Whether the maps are the tracker's. They have weights of their own, which trust them more.
    """

    def __init__(
        self,
        edges: str,
        runtime: Runtime = Runtime(),
        window: Window | None = None,
        keeps_network: bool = False,
        *,
        is_tracked: bool = False,
    ) -> None:
        self._is_tracked = is_tracked
        self._edges, self._runtime, self._window, self._keeps_network = edges, runtime, window, keeps_network

    def __call__(self, frame: Frame, values: Image, hair: Image | None = None) -> SegmentedFrame:
        """Return the segmented frame for a probability map times 255, uint8 [h, w] of any size, and that of hair."""
        return self._refine(frame, values, hair, EdgeMemory())

    def start_video(self) -> Callable[[Frame, Image, Image | None], SegmentedFrame]:
        """Return a refiner for the frames of one video, in order; each knows the one before."""
        positions, memory = count(), EdgeMemory()
        picture: Window | None = None

        def refine(frame: Frame, values: Image, hair: Image | None = None) -> SegmentedFrame:
            nonlocal picture
            if next(positions) % get_memory_length(self._is_tracked) == 0 or frame.picture != picture:
                memory.clear()
            picture = frame.picture
            return self._refine(frame, values, hair, memory)

        return refine

    @timed("edges")
    def _refine(self, frame: Frame, values: Image, hair: Image | None, memory: EdgeMemory) -> SegmentedFrame:
        width, height = frame.size
        if self._edges == "map":
            if frame.picture:  # a correction may have reached into the bars
                values = place_in_frame(_cut_out(values, frame, frame.picture), frame.picture, frame)
            with timed("upsample"):
                return SegmentedFrame.from_frame(frame, resize_map(probability_from_uint8(values), height, width))
        hair = np.full((1, 1), UNKNOWN_HAIR, np.uint8) if hair is None else hair
        hair = np.asarray(cv2.convertScaleAbs(hair, alpha=_HAIR_GAIN), np.uint8)
        if (window := find_part(frame.picture, self._window)) is None:
            alpha, is_far = self._estimate(frame.decoded, values, hair, memory)
        else:
            part, hair = _cut_out(values, frame, window), _cut_out(hair, frame, window)
            alpha, is_far = np.zeros((height, width), np.uint8), np.ones((height, width), np.uint8)
            alpha[window], is_far_in_part = self._estimate(frame.decoded.crop(window), part, hair, memory)
            is_far[window] = cv2.resize(is_far_in_part, part.shape[::-1], interpolation=cv2.INTER_NEAREST)
        soft = SoftAlpha(alpha) if self._edges == "matte" else None
        return SegmentedFrame.from_frame(frame, Matte(alpha, values, is_far), alpha=soft)

    def warm_up(self) -> None:
        """Run the network once, because it is compiled at the first call."""
        if self._edges != "map":
            for size in _BATCH_SIZES:
                self._network(_create_batch(size))

    @cached_property
    def _network(self) -> NetworkFunction:
        return (_load_once if self._keeps_network else _load)(self._runtime, self._is_tracked)

    def _estimate(self, image: DecodedImage, values: Image, hair: Image, memory: EdgeMemory) -> tuple[Image, Image]:
        """Return alpha times 255, and `Matte.is_far`."""
        cell = min(max(int(math.sqrt(math.prod(image.size)) / _GRID + 0.5), 1), *image.size)
        runs_twice = self._edges == "matte" and cell > 1
        rough = _WITH_HAIR[values] if runs_twice and self._is_tracked else values
        grid = first = self._run(image, rough, hair, cell, memory, is_first=True)
        if runs_twice:
            grid = self._run(image, _enlarge(first, image), hair, (cell + 1) // 2, memory, is_first=False)
        alpha = _enlarge(grid, image)
        return alpha if self._edges == "matte" else _keep_drawn_outlines(alpha, values, cell), first.is_far

    def _run(
        self, image: DecodedImage, values: Image, hair: Image, cell: int, memory: EdgeMemory, is_first: bool
    ) -> _Grid:
        """Run the network on a grid; the outline of the map is where it passes 127.5.

        Only the first grid of a frame reads its last alpha: on both, mistakes last too long.
        """
        width, height = image.size
        columns, rows = width // cell, height // cell
        covered = values[: round(len(values) * rows * cell / height), : round(values.shape[1] * columns * cell / width)]
        rough = downscale(covered, (columns, rows))
        colors = image.resize((columns, rows), np.s_[0 : rows * cell, 0 : columns * cell])
        borders = _MARGIN, max(_MARGIN, TILE - rows), _MARGIN, max(_MARGIN, TILE - columns)
        inputs = np.asarray(
            cv2.copyMakeBorder(cv2.cvtColor(colors, cv2.COLOR_RGB2RGBA), *borders, cv2.BORDER_REFLECT), np.uint8
        )
        padded = np.asarray(cv2.copyMakeBorder(rough, *borders, cv2.BORDER_REFLECT), np.uint8)
        cv2.insertChannel(padded, inputs, 3)
        inner = np.s_[_MARGIN : _MARGIN + rows, _MARGIN : _MARGIN + columns]
        outline = np.zeros_like(padded)
        outline[inner] = find_outline(rough > 127)
        at_rest = [tile for tile in memory.tiles.get(cell, ()) if tile.is_at_rest(inputs)]
        for tile in at_rest:
            outline[tile.window][_MARGIN:-_MARGIN, _MARGIN:-_MARGIN] = 0
        stale = list(_place_tiles(outline))
        carried = memory.carry(inputs, stale) if is_first and stale else None
        hair = np.asarray(cv2.copyMakeBorder(cv2.resize(hair, (columns, rows)), *borders, cv2.BORDER_REFLECT), np.uint8)
        computed = list(self._compute_tiles(inputs, hair, stale, carried)) if stale else []
        memory.tiles[cell] = at_rest + computed
        windows = [tile.window for tile in memory.tiles[cell]]
        outputs = [tile.follow(inputs) for tile in at_rest] + [tile.outputs for tile in computed]
        is_object = padded > 127
        alpha, slope, is_far = is_object.astype(np.float32), np.zeros(padded.shape, np.float32), np.ones_like(padded)
        if windows:
            box = join_windows(windows)
            alpha[box], slope[box], is_far[box] = _join_tiles(windows, outputs, is_object[box])
            if self._is_tracked and self._edges != "matte":
                clear_haze(alpha[box], slope[box], inputs[box], math.hypot(rows, columns))
        if is_first:
            memory.keep(inputs, alpha)
        return _Grid(cell, alpha[inner], slope[inner], is_far[inner])

    def _compute_tiles(
        self, inputs: Image, hair: Image, windows: list[Window], carried: CarriedTiles | None
    ) -> Iterator[Tile]:
        """Run the network on tiles."""
        tiles, waiting = np.stack([inputs[window] for window in windows]), np.arange(len(windows))
        while len(waiting):
            size = next((size for size in _BATCH_SIZES if size <= len(waiting) + 1), _BATCH_SIZES[-1])
            some, waiting, batch = waiting[:size], waiting[size:], _create_batch(size)
            batch["tiles"][: len(some)] = tiles[some]
            batch["hair"][: len(some), ..., 0] = [hair[windows[n]] for n in some]
            if carried:
                batch["last"][: len(some)] = np.stack([carried.alpha[some], carried.trust[some]], -1)
            outputs = self._network(batch)[0][: len(some)]
            if carried and self._is_tracked:
                outputs[:, 0] = carried.slow_patches(some, outputs[:, 0])
            yield from map(Tile, [windows[n] for n in some], batch["tiles"], outputs * TILE_WEIGHTS)


def get_memory_length(is_tracked: bool) -> int:
    """Return the number of frames after which the edges begin anew, so that a frame needs only these.

    Outlines may jump there. That happens less often on the tracker's maps, which have no mistakes to get rid of.
    """
    return ANCHOR_INTERVAL if is_tracked else MAX_KEY_DISTANCE


def _cut_out(values: Image, frame: Frame, window: Window) -> Image:
    return np.asarray(cv2.resize(values, frame.size), np.uint8)[window]


def _load(runtime: Runtime, is_tracked: bool) -> NetworkFunction:
    threads = max(usable_cores() // 4, 1)
    return load_network("edges", runtime, "tracked" if is_tracked else "", threads=threads, is_light=True)


_load_once = cache(_load)  # only on request: videos in several threads would wait for a shared network


def _create_batch(size: int) -> Inputs:
    return {name: np.zeros((size, TILE, TILE, channels), np.uint8) for name, channels in INPUT_CHANNELS.items()}


def _join_tiles(
    windows: Sequence[Window], outputs: Sequence[NDArray[np.float32]], is_object: Mask
) -> tuple[NDArray[np.float32], NDArray[np.float32], Mask]:
    """Return the weighted means of alpha and its slope, and where no tile reaches, all for the box around the tiles."""
    sums, weights = np.zeros((2, *is_object.shape), np.float32), np.zeros(is_object.shape, np.float32)
    box = join_windows(windows)
    for window, output in zip(windows, outputs, strict=True):
        rows, columns = locate_window(window, box)
        sums[:, rows, columns] += output
        weights[rows, columns] += TILE_WEIGHTS
    total = np.maximum(weights, np.float32(_MIN_WEIGHT))
    cv2.accumulate(total - weights, sums[0], is_object.view(np.uint8))
    alpha, slope = np.divide(sums, total, out=sums)
    return alpha, slope, weights == 0


def _keep_drawn_outlines(alpha: Image, values: Image, cell: int) -> Image:
    """Return alpha as the map has it where that goes from 0 to 255 at once: on a rope, and around a user's brush."""
    if not (is_drawn := _find_steps(values)).any():
        return alpha
    drawn = to_alpha(resize_map(probability_from_uint8(values), *alpha.shape), 0.5)
    bodies = np.asarray(cv2.morphologyEx(values, cv2.MORPH_OPEN, _LINE), np.uint8)
    # A rope has no steps where it crosses the soft outline of its holder.
    is_line = cv2.dilate(cv2.dilate(is_drawn, _LINE, iterations=8) & (values == 255) & (bodies < 224), _NEIGHBORS)
    alpha = np.maximum(alpha, drawn * cv2.resize(is_line, alpha.shape[::-1], interpolation=cv2.INTER_NEAREST))
    is_drawn &= cv2.dilate(bodies, _NEIGHBORS) > 127
    length = np.count_nonzero(is_drawn)
    if not length or length < _MIN_DRAWN * np.count_nonzero(find_outline(values > 127)):
        return alpha
    distances = cv2.distanceTransform(1 - is_drawn, cv2.DIST_C, 3) * (len(alpha) / len(values))
    is_near = cv2.resize(
        (distances < TILE // 2 * cell).view(np.uint8), alpha.shape[::-1], interpolation=cv2.INTER_NEAREST
    )
    return np.asarray(cv2.copyTo(drawn, is_near, alpha), np.uint8)


def _find_steps(values: Image) -> Image:
    return np.asarray(cv2.morphologyEx(values, cv2.MORPH_GRADIENT, _NEIGHBORS[:2, :2]) == 255).view(np.uint8)


def _place_tiles(outline: Image) -> Iterator[Window]:
    """Yield tiles that cover an outline, which they erase. Each is centered on its part, to show both sides."""
    step, (height, width) = TILE - 2 * _MARGIN, outline.shape
    for top, left in product(range(_MARGIN, height, step), range(_MARGIN, width, step)):
        x, y, columns, rows = cv2.boundingRect(outline[top : top + step, left : left + step])
        if columns:
            y = min(max(top + y + (rows - TILE) // 2, 0), height - TILE)
            x = min(max(left + x + (columns - TILE) // 2, 0), width - TILE)
            outline[y + _MARGIN : y + TILE - _MARGIN, x + _MARGIN : x + TILE - _MARGIN] = 0
            yield slice(y, y + TILE), slice(x, x + TILE)


@timed("upsample")
def _enlarge(grid: _Grid, image: DecodedImage) -> Image:
    """Return alpha times 255 at the size of the image: that of the cells, plus their slope times the detail of luma."""
    if grid.cell == 1:  # the cells have all detail
        return _to_levels(grid.alpha, grid.slope, 0)
    (width, height), (rows, columns), side = image.size, grid.alpha.shape, _BLOCK * grid.cell
    down, across = -(-height // side), -(-width // side)  # blocks

    def pad(values: NDArray[Any]) -> NDArray[Any]:
        bottom, right = down * _BLOCK - rows, across * _BLOCK - columns
        return cv2.copyMakeBorder(values, 0, bottom, 0, right, cv2.BORDER_REPLICATE)

    mask = pad((grid.alpha > 0.5) * np.uint8(255))
    is_soft = pad(cv2.inRange(grid.alpha, (_HAZE,), (1 - _HAZE,))) | find_outline(mask > 0)
    y, x = np.nonzero(max_pool(cv2.dilate(is_soft, _NEIGHBORS), _BLOCK))
    result = mask[::_BLOCK, ::_BLOCK].repeat(side, 1).repeat(side, 0)
    if len(y):
        luma, (black, white) = image.luma(image.size), image.luma_range
        means = image.luma((columns, rows), np.s_[0 : rows * grid.cell, 0 : columns * grid.cell])
        cells = (columns * _list_cells(y, rows)[..., None] + _list_cells(x, columns)[:, None]).reshape(len(y), -1)
        alpha, slope, smooth = (
            plane.take(cells).astype(np.float32) @ _bilinear_weights(grid.cell) for plane in (*grid[1:3], means)
        )
        slope *= _take_blocks(luma, y, x, side) - smooth
        soft = _to_levels(alpha, slope, SLOPE_UNIT / (white - black))
        result.reshape(down, side, across, side)[y, :, x] = soft.reshape(-1, side, side)
    return np.ascontiguousarray(result[:height, :width], np.uint8)


def _take_blocks(plane: Image, y: NDArray[np.intp], x: NDArray[np.intp], side: int) -> Image:
    """Return the pixels of blocks, [n, side * side]; the last row and column of the plane continue outside."""
    if missing := -plane.shape[1] % side:  # the usual widths need no copy
        plane = np.asarray(cv2.copyMakeBorder(plane, 0, 0, 0, missing, cv2.BORDER_REPLICATE), np.uint8)
    rows = np.minimum(side * y[:, None] + np.arange(side), len(plane) - 1)
    pixels: Image = plane.reshape(-1, side).take(rows * (plane.shape[1] // side) + x[:, None], 0)
    return pixels.reshape(len(y), -1)


def _to_levels(alpha: NDArray[np.float32], detail: NDArray[np.float32], weight: float) -> Image:
    """Return 255 times the sum of alpha and its weighted detail, without the haze."""
    scale = 255 / (1 - 2 * _HAZE)
    levels = cv2.addWeighted(alpha, scale, detail, scale * weight, -scale * _HAZE, dtype=cv2.CV_8U)
    return np.asarray(levels, np.uint8)


def _list_cells(blocks: NDArray[np.intp], count: int) -> NDArray[np.intp]:
    """Return the rows, or the columns, of the cells in and around blocks, of a grid that has `count`."""
    return np.asarray((_BLOCK * blocks[:, None] + np.arange(-1, _BLOCK + 1)).clip(0, count - 1), np.intp)


@lru_cache
def _bilinear_weights(cell: int) -> NDArray[np.float32]:
    """Return the weights of a block's cells, and of those around it, at its pixels."""
    positions = (np.arange(_BLOCK * cell) + 0.5) / cell + 0.5
    weights = np.maximum(1 - np.abs(np.arange(_BLOCK + 2)[:, None] - positions), 0)
    return np.kron(weights, weights).astype(np.float32)
