"""Edges at the frame's size: a small network estimates alpha in tiles along the outline; see `weights/edges.md`.

    map ─▶ less doubt ─▶ first grid ─▶ pixels ─▶ finer grid in loose hair ─▶ no specks ─▶ alpha

Every map goes this way, whatever has drawn it. `EdgeRefiner._estimate` has the steps.
"""

import math
from collections.abc import Callable
from functools import cache, cached_property
from itertools import count
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.edges.edge_memory import EdgeMemory
from isomer.edges.edge_pixels import enlarge
from isomer.edges.grid import Grid, GridInputs, choose_cell
from isomer.edges.haze import clear_haze
from isomer.edges.ropes import keep_ropes
from isomer.edges.specks import cut_streaks, remove_specks
from isomer.edges.tiles import Tile, join_tiles, place_tiles, run_network, warm_up
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Window, find_outline, find_window, join_windows, probability_from_uint8
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import DecodedImage, Image
from isomer.media.matte import Matte, SoftAlpha
from isomer.objects.cropping import find_part, place_in_frame
from isomer.runtime import Runtime
from isomer.runtime.machine import usable_cores
from isomer.runtime.network import NetworkFunction, load_network
from isomer.runtime.networks.edges import TILE, TILE_WEIGHTS
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from isomer.system.timing import timed

_GRID = 384  # the first grid has about this many cells squared; a coarser one loses the limbs of small objects
_HAIR_GRID = 512  # the same for the finer grid in hair
_MIN_WEIGHT = 0.05  # of the tiles in a cell, below which the map takes over
_MIN_FINE_WEIGHT = 0.25  # the same on the finer grid, which fades into the first one in the margin of its tiles
_MIN_HAIR = 128  # value of the map of hair from which on an outline gets the finer grid
_LOOSE, _MIN_LOOSE = np.ones((25, 25), np.uint8), 0.25  # cells around loose hair, and their soft fraction
_PART_STEP = 32  # the part of a frame that has this grid moves by so many cells, so that its tiles can rest
_HAIR_GAIN = 1.25  # of the map of hair, which is timid at the tips of strands
_SMOOTH_HAIR = 0.66  # fraction of that map for the first grid; with all of it, smooth hair and short fur get a haze

type RefineEdges = Callable[[Frame, Image, Image | None], SegmentedFrame]
"""Takes the next frame of a video, its map and its map of hair."""


class _Video(NamedTuple):
    """What the frames of one video share."""

    memory: EdgeMemory
    is_generous: bool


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
        return self.start_video()(frame, values, hair)

    def start_video(self, *, is_generous: bool = False) -> RefineEdges:
        """Return a refiner for the frames of one video, in order; each reads the one before, except at an anchor.

        Args:
            is_generous: Whether to keep streaks and specks, because nothing may be lost, and to make no guess from
                colors: in hiding and in corrections.
        """
        positions, memory = count(), EdgeMemory()
        picture: Window | None = None

        def refine(frame: Frame, values: Image, hair: Image | None = None) -> SegmentedFrame:
            nonlocal memory, picture
            if next(positions) % ANCHOR_INTERVAL == 0 or frame.picture != picture:
                memory, picture = EdgeMemory(), frame.picture
            return self._refine(frame, values, hair, _Video(memory, is_generous))

        return refine

    def warm_up(self) -> None:
        """Run the network once, because it is compiled at the first call."""
        if self.edges != "map":
            warm_up(self._network)

    @cached_property
    def _network(self) -> NetworkFunction:
        return (_load_once if self._keeps_network else _load)(self._runtime)

    @timed("edges")
    def _refine(self, frame: Frame, values: Image, hair: Image | None, video: _Video) -> SegmentedFrame:
        width, height = frame.size
        if self.edges == "map":
            if frame.picture:  # a correction may have reached into the bars
                values = place_in_frame(_cut_out(values, frame, frame.picture), frame.picture, frame)
            with timed("upsample"):
                return SegmentedFrame.from_frame(frame, resize_map(probability_from_uint8(values), height, width))
        if (window := find_part(frame.picture, self._window)) is None:
            alpha, is_far = self._estimate(frame.decoded, values, hair, video)
        else:
            part, hair = _cut_out(values, frame, window), None if hair is None else _cut_out(hair, frame, window)
            alpha, is_far = np.zeros((height, width), np.uint8), np.ones((height, width), np.uint8)
            alpha[window], is_far_in_part = self._estimate(frame.decoded.crop(window), part, hair, video)
            is_far[window] = cv2.resize(is_far_in_part, part.shape[::-1], interpolation=cv2.INTER_NEAREST)
        soft = SoftAlpha(alpha) if self.edges == "matte" else None
        return SegmentedFrame.from_frame(frame, Matte(alpha, values, is_far), alpha=soft)

    def _estimate(self, image: DecodedImage, values: Image, hair: Image | None, video: _Video) -> tuple[Image, Image]:
        """Return alpha times 255, and `Matte.is_far`."""
        cell, is_matte, has_hair = choose_cell(image, _GRID), self.edges == "matte", hair is not None
        hair = np.full((1, 1), UNKNOWN_HAIR, np.uint8) if hair is None else hair
        hair = opencv.resize(opencv.scale_to_uint8(hair, alpha=_HAIR_GAIN), [side // cell for side in image.size])

        first_hair = opencv.scale_to_uint8(hair, alpha=_SMOOTH_HAIR) if has_hair and not is_matte else hair
        inputs = GridInputs.from_image(image, values, first_hair, cell)
        grid = self._run_first(inputs if video.is_generous else inputs.settle_doubt(), cell, video)
        alpha = enlarge(grid, image)

        # A matte gets the finer grid everywhere. For others, cells of one pixel would show the noise of compression.
        finer = (cell + 1) // 2 if is_matte else max(choose_cell(image, _HAIR_GRID), 2)
        if finer < cell and is_matte:
            self._add_finer(alpha, image, grid, hair, 0, finer, video)
        elif finer < cell and has_hair:
            self._add_finer(alpha, image, grid, hair * _find_loose(grid.alpha), _MIN_HAIR, finer, video)

        if not video.is_generous:
            remove_specks(alpha, values, cell)
        if not is_matte:
            keep_ropes(alpha, values)
        return alpha, grid.is_far

    def _run_first(self, inputs: GridInputs, cell: int, video: _Video) -> Grid:
        """Run the network along the whole outline of the map."""
        memory = video.memory
        memory.tiles, tiles = self._cover(inputs, inputs.find_outline(), memory.tiles, memory)
        alpha = (inputs.rough > 127).astype(np.float32)
        slope, is_far = _join(tiles, inputs, alpha, _MIN_WEIGHT, video.is_generous)
        if tiles and self.edges != "matte":
            box = join_windows([tile.window for tile in tiles])
            clear_haze(alpha[box], slope[box], inputs.colors[box], math.hypot(*inputs.luma.shape))
        memory.keep(inputs.colors, alpha)
        return Grid(cell, alpha[inputs.inner], slope[inputs.inner], is_far[inputs.inner], inputs.luma)

    def _add_finer(
        self, alpha: Image, image: DecodedImage, first: Grid, hair: Image, min_hair: int, cell: int, video: _Video
    ) -> None:
        """Replace the alpha of the first grid by that of smaller cells, along the outline that has so much hair.

        The network reads that alpha as its map, but not the last alpha: on both grids, mistakes would last too long.
        """
        if not (cells := _find_finer_part(find_outline(first.alpha > 0.5) & (hair >= min_hair))):
            return
        rows, columns = (slice(side.start * first.cell, side.stop * first.cell) for side in cells)
        image, alpha, memory = image.crop((rows, columns)), alpha[rows, columns], video.memory
        inputs = GridInputs.from_image(image, alpha, hair[cells], cell)
        outline = inputs.find_outline() & (inputs.hair >= min_hair)
        memory.finer_tiles, tiles = self._cover(inputs, outline, memory.finer_tiles)
        finer = probability_from_uint8(inputs.rough)
        slope, is_far = _join(tiles, inputs, finer, _MIN_FINE_WEIGHT, video.is_generous)
        grid = Grid(cell, finer[inputs.inner], slope[inputs.inner], is_far[inputs.inner], inputs.luma)
        is_near = cv2.resize(1 - grid.is_far, image.size, interpolation=cv2.INTER_NEAREST)
        cv2.copyTo(enlarge(grid, image), is_near, alpha)

    def _cover(
        self, inputs: GridInputs, outline: Mask, earlier: list[Tile], memory: EdgeMemory | None = None
    ) -> tuple[list[Tile], list[Tile]]:
        """Return tiles that cover an outline: as the network has returned them, and as they hold for these inputs.

        The earlier tiles that are at rest stay, and the network runs on new ones.
        """
        at_rest = [tile for tile in earlier if tile.is_at_rest(inputs.colors)]
        windows = list(place_tiles(outline, [tile.window for tile in at_rest]))
        computed = self._compute_tiles(inputs, windows, memory) if windows else []
        return at_rest + computed, [tile.follow(inputs.colors) for tile in at_rest] + computed

    def _compute_tiles(self, inputs: GridInputs, windows: list[Window], memory: EdgeMemory | None) -> list[Tile]:
        """Run the network on tiles, with the last alpha if a memory has one."""
        colors = np.stack([inputs.colors[window] for window in windows])
        hair = np.stack([inputs.hair[window] for window in windows])[..., None]
        if carried := memory and memory.carry(inputs.colors, windows):
            outputs = run_network(self._network, tiles=colors, hair=hair, last=np.stack(carried, -1))
            carried.slow_patches(outputs[:, 0])
        else:
            outputs = run_network(self._network, tiles=colors, hair=hair)
        outputs *= TILE_WEIGHTS
        return list(map(Tile, windows, colors, outputs, strict=True))


def _join(
    tiles: list[Tile], inputs: GridInputs, alpha: NDArray[np.float32], min_weight: float, is_generous: bool
) -> tuple[NDArray[np.float32], Image]:
    """Lay tiles over the rough alpha of a grid; return its slope, and where no tile reaches."""
    slope, is_far = np.zeros(alpha.shape, np.float32), np.ones(alpha.shape, np.uint8)
    if tiles:
        box = join_windows([tile.window for tile in tiles])
        is_far[box] = join_tiles(tiles, box, alpha[box], slope[box], min_weight)
        if not is_generous:
            cut_streaks(alpha[box], slope[box], inputs.rough[box], inputs.hair[box])
    return slope, is_far


def _cut_out(values: Image, frame: Frame, window: Window) -> Image:
    return opencv.resize(values, frame.size)[window]


def _load(runtime: Runtime) -> NetworkFunction:
    threads = max(usable_cores() // 4, 1)
    return load_network("edges", runtime, threads=threads, is_light=True)


_load_once = cache(_load)  # only on request: videos in several threads would wait for a shared network


def _find_loose(alpha: NDArray[np.float32]) -> Image:
    """Return 1 around the places of a grid where the outline is wide or ragged. Smooth hair needs no second run."""
    soft = opencv.blur(opencv.in_range(alpha, (0.1,), (0.9,)), _LOOSE.shape)
    return opencv.dilate((soft > 255 * _MIN_LOOSE).view(np.uint8), _LOOSE)


def _find_finer_part(outline: Image) -> Window | None:
    """Return the cells around an outline, if it has any, in steps of `_PART_STEP`. They may end beyond the grid."""
    if not outline.any():
        return None
    rows, columns = (
        slice(side.start - side.start % _PART_STEP, side.stop + -side.stop % _PART_STEP)
        for side in find_window(outline, TILE // 4)
    )
    return rows, columns
