"""What corrections work on: the frames of a video, its results, and the networks."""

from __future__ import annotations

from functools import cached_property, partial

from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Probability, find_outline, probability_from_uint8
from isomer.objects.geometry import Point, cell_at
from isomer.options import QualityPreset
from isomer.pipeline.edges.edge_refiner import EdgeRefiner
from isomer.pipeline.editing.layers import Layers
from isomer.pipeline.editing.meanings import Click
from isomer.pipeline.editing.object_tracker import WholeObjectTracker
from isomer.pipeline.editing.parts import grow
from isomer.pipeline.editing.shots import AnyFrames, read_images
from isomer.pipeline.results import Results
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2, load_sam2

_OPAQUE = 0.8  # alpha below which a click can add what is half transparent
_EDGE_REACH = 16  # pixels of a map by which the edges of an output may lie beside its outline


class Workspace:
    """Addresses frames by position, as the results do. For the arguments see `isomer.Session`."""

    def __init__(self, frames: AnyFrames, results: Results, preset: QualityPreset, runtime: Runtime) -> None:
        self.results, self._preset, self._runtime = results, preset, runtime
        self._read_images = partial(read_images, frames, results.frame_times)
        self._tracker: WholeObjectTracker | None = None
        self._click: tuple[object, Click] | None = None  # the last one, with all that it depends on

    @property
    def sam(self) -> Sam2:
        """The network that outlines and tracks."""
        return load_sam2(self._runtime)

    @cached_property
    def frame_shape(self) -> tuple[int, ...]:
        """Height and width of the frames."""
        return next(self._read_images(range(1))).shape[:2]

    def open_tracker(self, position: int) -> WholeObjectTracker:
        """Return the tracker of a frame's shot; it keeps its features until another shot is used."""
        if self._tracker is None or position not in self._tracker.shot.positions:
            shot = Shot(self._read_images, self.results.shot_at(position))
            self._tracker = WholeObjectTracker(self.sam, shot, self._preset, self._runtime)
        return self._tracker

    def read_layers(self, position: int, step: int | None = None, has_bystanders: bool = True) -> Layers:
        """Return the objects of a frame at the size of the tracker's maps, as they are now or after some step."""
        results = self.results if step is None else self.results.at_step(step)
        return Layers(results, position, self.open_tracker(position).shot.map_shape(position), has_bystanders)

    def read_click(self, position: int, point: Point, adds: bool) -> Click:
        """Return a click on a frame as the user sees it now. One whose meanings were just shown is not read again."""
        results = self.results
        key = position, point, adds, results.main_maps[position].tobytes(), results.labels[position].tobytes()
        if self._click is None or self._click[0] != key:
            self._click = key, self._create_click(position, point, adds)
        return self._click[1]

    def _create_click(self, position: int, point: Point, adds: bool) -> Click:
        layers = self.read_layers(position)
        cell, is_near_outline = cell_at(point, layers.shape), grow(find_outline(layers.main_mask) > 0, _EDGE_REACH)
        if layers.main_mask[cell]:
            layers = self.read_layers(position, has_bystanders=False)
        if is_near_outline[cell]:
            alpha = self.read_alpha(position)
            is_half_there = adds and 0.5 < alpha[cell] < _OPAQUE
            layers.show(alpha, _OPAQUE if is_half_there else 0.5, cell)
        return Click(self.sam, self.open_tracker(position), position, layers, point)

    def read_alpha(self, position: int) -> Probability:
        """Return the alpha of a frame with the edges of an output, at the size of the tracker's maps."""
        shot = self.open_tracker(position).shot
        refiner = EdgeRefiner("refined", self._runtime, keeps_network=True)
        segmented = refiner(shot.frame(position), self.results.main_maps[position], self.results.read_hair(position))
        return resize_map(probability_from_uint8(segmented.alpha_values()), *shot.map_shape(position))

    def close(self) -> None:
        """Free the features."""
        self._tracker = self._click = None
