"""Edges at the frame's size: a small network estimates alpha in tiles along the outline; see `weights/edges.md`.

It runs on a grid of a few pixels per cell, and in loose hair once more on a finer one. `edge_pixels` turns cells into
pixels, and `edge_memory` has what is kept from frame to frame.
"""

import math
from collections.abc import Callable, Iterator, Sequence
from functools import cache, cached_property
from itertools import count

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.edges.edge_memory import CarriedTiles, EdgeMemory, Tile
from isomer.edges.edge_pixels import Grid, enlarge
from isomer.edges.haze import clear_haze
from isomer.edges.specks import cut_streaks, remove_specks
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Window, find_outline, find_window, join_windows, locate_window, probability_from_uint8
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import DecodedImage, Image
from isomer.media.images.resize import downscale
from isomer.media.images.tiles import max_pool
from isomer.media.matte import Matte, SoftAlpha, to_alpha
from isomer.objects.cropping import find_part, place_in_frame
from isomer.runtime import Runtime
from isomer.runtime.machine import usable_cores
from isomer.runtime.network import Inputs, NetworkFunction, load_network
from isomer.runtime.networks.edges import INPUT_CHANNELS, TILE, TILE_WEIGHTS
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from isomer.system.timing import timed

_GRID = 384  # the first grid has about this many cells squared; a coarser one loses the limbs of small objects
_HAIR_GRID = 512  # the same for the finer grid in hair
_MARGIN = 8  # cells between the outline and the border of its tile, at least
# Tiles per network call. Each size is compiled on its own; a tile takes a fifth less time in the largest.
_BATCH_SIZES = (8, 4, 2)
_MIN_WEIGHT = 0.05  # of the tiles in a cell, below which the map takes over
_MIN_FINE_WEIGHT = 0.25  # the same on the finer grid, which fades into the first one in the margin of its tiles
_MIN_HAIR = 128  # value of the map of hair from which on an outline gets the finer grid
_LOOSE, _MIN_LOOSE = np.ones((25, 25), np.uint8), 0.25  # cells around loose hair, and their soft fraction
_PART_STEP = 32  # the part of a frame that has this grid moves by so many cells, so that its tiles can rest
_MIN_DRAWN = 0.03  # fraction of the outline; fewer hard pixels are chance
_NEIGHBORS = np.ones((3, 3), np.uint8)
_LINE = np.ones((5, 5), np.uint8)  # what is thinner is a rope or a spoke, and hides no edge beside it
_HAIR_GAIN = 1.25  # of the map of hair, which is timid at the tips of strands
_SMOOTH_HAIR = 0.56  # fraction of that map for the first grid; with all of it, smooth hair and short fur get a haze

type RefineEdges = Callable[[Frame, Image, Image | None], SegmentedFrame]
"""Takes the next frame of a video, its map and its map of hair."""


class EdgeRefiner:
    """Turns the probability maps of frames into segmented frames.

    Args:
        edges: Kind of edges, see `isomer.options.SegmenterOptions.edges`.
        runtime: Backend and device.
        window: Part of the frames that has the objects; None for all of it. Bars never have any.
        keeps_network: Whether to use a network that stays in the process, for many short tasks in turn.
    """

    def __init__(
        self, edges: str, runtime: Runtime = Runtime(), window: Window | None = None, keeps_network: bool = False
    ) -> None:
        self.edges, self._runtime, self._window, self._keeps_network = edges, runtime, window, keeps_network

    def __call__(self, frame: Frame, values: Image, hair: Image | None = None) -> SegmentedFrame:
        """Return the segmented frame for a probability map times 255, uint8 [h, w] of any size, and that of hair."""
        return self._refine(frame, values, hair, EdgeMemory(), is_generous=False)

    def start_video(self, is_tracked: bool = True, is_generous: bool = False) -> RefineEdges:
        """Return a refiner for the frames of one video, in order; each knows the one before, except at an anchor.

        Args:
            is_tracked: Whether the maps are the tracker's.
            is_generous: Whether to keep streaks and specks, because nothing may be lost: in hiding and in corrections.
        """
        positions, memory = count(), EdgeMemory(is_tracked)
        picture: Window | None = None

        def refine(frame: Frame, values: Image, hair: Image | None = None) -> SegmentedFrame:
            nonlocal picture
            if next(positions) % ANCHOR_INTERVAL == 0 or frame.picture != picture:
                memory.clear()
            picture = frame.picture
            return self._refine(frame, values, hair, memory, is_generous)

        return refine

    @timed("edges")
    def _refine(
        self, frame: Frame, values: Image, hair: Image | None, memory: EdgeMemory, is_generous: bool
    ) -> SegmentedFrame:
        width, height = frame.size
        if self.edges == "map":
            if frame.picture:  # a correction may have reached into the bars
                values = place_in_frame(_cut_out(values, frame, frame.picture), frame.picture, frame)
            with timed("upsample"):
                return SegmentedFrame.from_frame(frame, resize_map(probability_from_uint8(values), height, width))
        if (window := find_part(frame.picture, self._window)) is None:
            alpha, is_far = self._estimate(frame.decoded, values, hair, memory, is_generous)
        else:
            part, hair = _cut_out(values, frame, window), None if hair is None else _cut_out(hair, frame, window)
            alpha, is_far = np.zeros((height, width), np.uint8), np.ones((height, width), np.uint8)
            alpha[window], is_far_in_part = self._estimate(frame.decoded.crop(window), part, hair, memory, is_generous)
            is_far[window] = cv2.resize(is_far_in_part, part.shape[::-1], interpolation=cv2.INTER_NEAREST)
        soft = SoftAlpha(alpha) if self.edges == "matte" else None
        return SegmentedFrame.from_frame(frame, Matte(alpha, values, is_far), alpha=soft)

    def warm_up(self) -> None:
        """Run the network once, because it is compiled at the first call."""
        if self.edges != "map":
            for size in _BATCH_SIZES:
                self._network(_create_batch(size))

    @cached_property
    def _network(self) -> NetworkFunction:
        return (_load_once if self._keeps_network else _load)(self._runtime)

    def _estimate(
        self, image: DecodedImage, values: Image, hair: Image | None, memory: EdgeMemory, is_generous: bool
    ) -> tuple[Image, Image]:
        """Return alpha times 255, and `Matte.is_far`."""
        cell, is_matte = _choose_cell(image, _GRID), self.edges == "matte"
        if is_matte:
            finer, min_hair = (cell + 1) // 2, 0
        else:  # cells of one pixel would show the noise of compression in fur
            finer, min_hair = cell if hair is None else max(_choose_cell(image, _HAIR_GRID), 2), _MIN_HAIR
        share = 1 if is_matte or hair is None else _SMOOTH_HAIR
        hair = np.full((1, 1), UNKNOWN_HAIR, np.uint8) if hair is None else hair
        size = image.size[0] // cell, image.size[1] // cell
        hair = np.asarray(cv2.resize(cv2.convertScaleAbs(hair, alpha=_HAIR_GAIN), size), np.uint8)
        first_hair = np.asarray(cv2.convertScaleAbs(hair, alpha=share), np.uint8)
        grid = self._run(image, values, first_hair, cell, memory, is_generous)
        alpha = enlarge(grid, image)
        if finer < cell and not is_matte:
            hair = hair * _find_loose(grid.alpha)
        if finer < cell and (cells := _find_finer_part(find_outline(grid.alpha > 0.5) & (hair >= min_hair))):
            rows, columns = (slice(side.start * cell, side.stop * cell) for side in cells)
            part, first = image.crop((rows, columns)), alpha[rows, columns]
            second = self._run(part, first, hair[cells], finer, memory, is_generous, min_hair)
            is_near = cv2.resize(1 - second.is_far, part.size, interpolation=cv2.INTER_NEAREST)
            cv2.copyTo(enlarge(second, part), is_near, first)
        if not is_generous:
            remove_specks(alpha, values, cell)
        return alpha if is_matte else _keep_drawn_outlines(alpha, values, cell), grid.is_far

    def _run(
        self,
        image: DecodedImage,
        values: Image,
        hair: Image,
        cell: int,
        memory: EdgeMemory,
        is_generous: bool,
        min_hair: int | None = None,
    ) -> Grid:
        """Run the network on a grid; the outline of the map is where it passes 127.5.

        With `min_hair` it is the finer grid, whose map is the first one's alpha. It leaves out the outline with less
        hair, and does not read the last alpha: on both grids, mistakes would last too long.
        """
        (width, height), is_finer = image.size, min_hair is not None
        columns, rows = width // cell, height // cell
        covered = values[: round(len(values) * rows * cell / height), : round(values.shape[1] * columns * cell / width)]
        rough, hair = downscale(covered, (columns, rows)), np.asarray(cv2.resize(hair, (columns, rows)), np.uint8)
        colors, luma = image.resize_with_luma((columns, rows), np.s_[0 : rows * cell, 0 : columns * cell])
        borders = _MARGIN, max(_MARGIN, TILE - rows), _MARGIN, max(_MARGIN, TILE - columns)
        inputs, padded, hair = (
            np.asarray(cv2.copyMakeBorder(plane, *borders, cv2.BORDER_REFLECT), np.uint8)
            for plane in (cv2.cvtColor(colors, cv2.COLOR_RGB2RGBA), rough, hair)
        )
        cv2.insertChannel(padded, inputs, 3)
        inner = np.s_[_MARGIN : _MARGIN + rows, _MARGIN : _MARGIN + columns]
        outline = np.zeros_like(padded)
        outline[inner] = find_outline(rough > 127) & (hair[inner] >= (min_hair or 0))
        at_rest = [tile for tile in memory.tiles[is_finer] if tile.is_at_rest(inputs)]
        for tile in at_rest:
            outline[tile.window][_MARGIN:-_MARGIN, _MARGIN:-_MARGIN] = 0
        stale = list(_place_tiles(outline))
        carried = memory.carry(inputs, stale) if stale and not is_finer else None
        computed = list(self._compute_tiles(inputs, hair, stale, carried)) if stale else []
        memory.tiles[is_finer] = at_rest + computed
        windows = [tile.window for tile in memory.tiles[is_finer]]
        outputs = [tile.follow(inputs) for tile in at_rest] + [tile.outputs for tile in computed]
        alpha = probability_from_uint8(padded) if is_finer else (padded > 127).astype(np.float32)
        slope, is_far = np.zeros(padded.shape, np.float32), np.ones_like(padded)
        if windows:
            box, min_weight = join_windows(windows), _MIN_FINE_WEIGHT if is_finer else _MIN_WEIGHT
            alpha[box], slope[box], is_far[box] = _join_tiles(windows, outputs, box, alpha[box], min_weight)
            if not is_generous:
                cut_streaks(alpha[box], slope[box], padded[box], hair[box])
            if self.edges != "matte" and not is_finer:
                clear_haze(alpha[box], slope[box], inputs[box], math.hypot(rows, columns))
        if not is_finer:
            memory.keep(inputs, alpha)
        return Grid(cell, alpha[inner], slope[inner], is_far[inner], luma)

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
            if carried:
                outputs[:, 0] = carried.slow_patches(some, outputs[:, 0])
            yield from map(Tile, [windows[n] for n in some], batch["tiles"], outputs * TILE_WEIGHTS, strict=False)


def _cut_out(values: Image, frame: Frame, window: Window) -> Image:
    return np.asarray(cv2.resize(values, frame.size), np.uint8)[window]


def _load(runtime: Runtime) -> NetworkFunction:
    threads = max(usable_cores() // 4, 1)
    return load_network("edges", runtime, threads=threads, is_light=True)


_load_once = cache(_load)  # only on request: videos in several threads would wait for a shared network


def _create_batch(size: int) -> Inputs:
    return {name: np.zeros((size, TILE, TILE, channels), np.uint8) for name, channels in INPUT_CHANNELS.items()}


def _choose_cell(image: DecodedImage, grid: int) -> int:
    """Return the side in pixels of the cells of a grid that has about so many of them squared."""
    return min(max(int(math.sqrt(math.prod(image.size)) / grid + 0.5), 1), *image.size)


def _find_loose(alpha: NDArray[np.float32]) -> Image:
    """Return 1 around the places of a grid where the outline is wide or ragged. Smooth hair needs no second run."""
    soft = cv2.blur(cv2.inRange(alpha, (0.1,), (0.9,)), _LOOSE.shape)
    return np.asarray(cv2.dilate((soft > 255 * _MIN_LOOSE).view(np.uint8), _LOOSE), np.uint8)


def _find_finer_part(outline: Image) -> Window | None:
    """Return the cells around an outline, if it has any, in steps of `_PART_STEP`. They may end beyond the grid."""
    if not outline.any():
        return None
    rows, columns = (
        slice(side.start - side.start % _PART_STEP, side.stop + -side.stop % _PART_STEP)
        for side in find_window(outline > 0, TILE // 4)
    )
    return rows, columns


def _join_tiles(
    windows: Sequence[Window],
    outputs: Sequence[NDArray[np.float32]],
    box: Window,
    rough: NDArray[np.float32],
    min_weight: float,
) -> tuple[NDArray[np.float32], NDArray[np.float32], Mask]:
    """Return the weighted means of alpha and its slope, and where no tile reaches, all for the box around the tiles.

    A rough alpha of that box gets the weight by which the tiles fall short of `min_weight`.
    """
    sums, weights = np.zeros((2, *rough.shape), np.float32), np.zeros(rough.shape, np.float32)
    for window, output in zip(windows, outputs, strict=True):
        rows, columns = locate_window(window, box)
        sums[:, rows, columns] += output
        weights[rows, columns] += TILE_WEIGHTS
    total = np.maximum(weights, np.float32(min_weight))
    cv2.accumulateProduct(total - weights, rough, sums[0])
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
        return np.asarray(alpha, np.uint8)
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
    corners = _MARGIN + step * np.argwhere(max_pool(outline[_MARGIN:, _MARGIN:], step))
    for top, left in corners.tolist():
        x, y, columns, rows = cv2.boundingRect(outline[top : top + step, left : left + step])
        if columns:  # an earlier tile may have covered it
            y = min(max(top + y + (rows - TILE) // 2, 0), height - TILE)
            x = min(max(left + x + (columns - TILE) // 2, 0), width - TILE)
            outline[y + _MARGIN : y + TILE - _MARGIN, x + _MARGIN : x + TILE - _MARGIN] = 0
            yield slice(y, y + TILE), slice(x, x + TILE)
