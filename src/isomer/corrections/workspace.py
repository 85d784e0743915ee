"""What corrections work on: the frames of a video, its results, and the networks."""

import copy
from functools import cached_property, lru_cache, partial

from isomer.corrections.cover_results import CoverResults
from isomer.corrections.layers import Layers
from isomer.corrections.meanings import Click
from isomer.corrections.object_tracker import WholeObjectTracker
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Probability, probability_from_uint8
from isomer.objects.geometry import Point, cell_at
from isomer.options import QualityPreset
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2, load_sam2
from isomer.storage.results import Origin, Results
from isomer.storage.shots import AnyFrames, read_images


class Workspace:
    """Addresses frames by position, as the results do. For the arguments see `isomer.Session`."""

    def __init__(self, frames: AnyFrames, results: Results, preset: QualityPreset, runtime: Runtime) -> None:
        self.results, self._preset, self._runtime = results, preset, runtime
        self._read_images = partial(read_images, frames, results.frame_times)
        self._open_shot = lru_cache(maxsize=1)(self._create_tracker)
        self._clicks: dict[object, Click] = {}  # the last one, by all that it depends on

    def seen_for(self, is_for_cover: bool) -> Workspace:
        """Return the workspace with the masks that a user sees who corrects a cover, or a cutout."""
        if not is_for_cover:
            return self
        view = copy.copy(self)
        view.results = CoverResults(self.results)
        return view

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
        return self._open_shot(self.results.shot_at(position))

    def read_layers(self, position: int, step: int | None = None, has_bystanders: bool = True) -> Layers:
        """Return the objects of a frame at the size of the tracker's maps, as they are now or after some step."""
        shape = self.open_tracker(position).shot.map_shape(position)
        return Layers(self.results.at_step(step), position, shape, has_bystanders)

    def read_seen(self, position: int, adds: bool, step: int | None = None, has_bystanders: bool = True) -> Layers:
        """Return `read_layers` as a user sees them who adds or removes something."""
        layers = self.read_layers(position, step, has_bystanders)
        layers.show(self.read_alpha(position, step), adds)
        return layers

    def read_click(self, position: int, point: Point, adds: bool) -> Click:
        """Return a click on a frame as it is now. One whose meanings were just shown is not read again."""
        main = self.results.main_maps[position]
        key = position, point, adds, main.tobytes(), self.results.labels[position].tobytes()
        if key not in self._clicks:
            is_on_main = main[cell_at(point, main.shape)] >= 255 * self.results.threshold
            layers = self.read_seen(position, adds, has_bystanders=not is_on_main)
            self._clicks.clear()
            self._clicks[key] = Click(self.sam, self.open_tracker(position), position, layers, point, adds)
        return self._clicks[key]

    def read_alpha(self, position: int, step: int | None = None) -> Probability:
        """Return the alpha of a frame with the edges of an output, at the size of the tracker's maps."""
        shot, results = self.open_tracker(position).shot, self.results.at_step(step)
        refiner = EdgeRefiner("refined", self._runtime, keeps_network=True)
        segmented = refiner(shot.frame(position), results.main_maps[position], results.read_hair(position))
        return resize_map(probability_from_uint8(segmented.alpha_values()), *shot.map_shape(position))

    def close(self) -> None:
        """Free the features."""
        self._open_shot.cache_clear()
        self._clicks.clear()

    def _create_tracker(self, positions: range) -> WholeObjectTracker:
        shot, is_for_hiding = Shot.from_images(self._read_images, positions), self.results.origin is Origin.HIDING
        return WholeObjectTracker(self.sam, shot, self._preset, self._runtime, is_for_hiding=is_for_hiding)
