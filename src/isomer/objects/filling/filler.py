"""The maps of a frame between two that have some, along the optical flow; with and without the tracker."""

from collections.abc import Callable, Hashable, Mapping
from typing import NamedTuple

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import Interpolator, find_way, interpolate_frame
from isomer.masks import Probability

_TRACE = 0.05  # probability up to which nothing is carried


class PreviousFrame(NamedTuple):
    """The frame before one that is being filled."""

    drawn: Probability
    estimate_link: Callable[[], Correspondence]  # to it; most frames do without


class Detail:
    """Makes the maps that filling returns out of rough ones. This base class leaves them as they are."""

    def draw_key(self, frames: FrameWindow, position: int, rough: Probability) -> Probability:
        """Return the map of a key frame."""
        return rough

    def draw_small(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Probability:
        """Return the map of a frame that has a small close-up, given the maps of a frame before it and after it."""
        return rough

    def draw_between(
        self, interpolator: Interpolator, before: Probability, after: Probability, previous: PreviousFrame | None
    ) -> Probability:
        """Return the map of a frame between two frames with maps; only the tracker gives the `previous` frame."""
        return interpolator.paste(interpolator.draw_object(before, after, trusts_flow=previous is None))


class FilledFrame(NamedTuple):
    """The maps of one frame."""

    united: Probability
    objects: Mapping[Hashable, Probability]  # of those that were asked for, without detail
    hair: Probability | None  # coarse map of hair and fur


def fill_frame(
    between: IntermediateFrame,
    before: FilledFrame,
    after: FilledFrame,
    detail: Detail,
    previous: PreviousFrame | None = None,
) -> FilledFrame:
    """Return the maps of a frame from those of a frame before it and after it, with or without the tracker."""
    way = find_way(between, before.united > _TRACE, after.united > _TRACE)
    interpolator = Interpolator(between, before.united.shape, way)
    objects = {
        track: interpolator.paste(interpolator.draw_object(values, after.objects[track], trusts_flow=False))
        for track, values in before.objects.items()
    }
    united = detail.draw_between(interpolator, before.united, after.united, previous)
    if before.hair is None or after.hair is None:
        return FilledFrame(united, objects, None)
    return FilledFrame(united, objects, interpolate_frame(before.hair, after.hair, between))
