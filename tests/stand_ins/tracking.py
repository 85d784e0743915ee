"""Answers of single steps of tracking, for tests of what follows from them."""

from collections.abc import Callable
from typing import Any

import numpy as np

from stand_ins._patches import answer, record, replace, replace_in_place, replace_item, wrap

_TRACKER = "isomer.objects.tracking.key_tracker.KeyFrameTracker"


def compare_objects_by(compare: Callable[[np.ndarray, np.ndarray], float]) -> None:
    """Let a function of two objects, each in the middle of a square RGBA image, tell how alike they are."""
    replace(
        "isomer.objects.likeness.ObjectView.compare", lambda view, other: compare(view._squares[0], other._squares[0])
    )


def cut_before_every_frame() -> None:
    """Let each frame begin a shot when objects are told apart."""
    name = "isomer.objects.regions.video_tracker.add_backward_flow"
    replace_in_place(name, lambda frames: ((frame, None) for frame in frames))


def find_no_cuts() -> None:
    """Take all frames for one shot, however much a drawn scene changes."""
    answer("isomer.flow.cuts._shows_the_same", True)


def outline_objects_by(outline: Callable[[Any, np.ndarray], list[np.ndarray]]) -> None:
    """Let a function of the close-up and the mask of the votes return the logits of each new object."""
    replace("isomer.objects.tracking.outline.outline_objects", lambda close_up, shown, *_: outline(close_up, shown))


def track_without_motion() -> None:
    """Let each object keep its outline from one key frame to the next."""

    def copy_masks(_: object, tracks: list[Any], source: int, target: int, *__: object, **___: object) -> None:
        for track in tracks:
            track.logits.setdefault(target, track.logits[source])

    replace(f"{_TRACKER}.advance", copy_masks)


def change_tracked_proposals(change: Callable[[int, Any], object]) -> None:
    """Call a function with the position of the frame and each of SAM 2's proposals for a tracked object."""
    targets = record(f"{_TRACKER}.advance", lambda _, tracks, source, target, *__, **___: target)

    def find_and_change(find_all: Callable[..., list[Any]], *arguments: object) -> list[Any]:
        proposals = find_all(*arguments)
        for proposal in proposals:
            change(targets[-1], proposal)
        return proposals

    wrap("isomer.objects.tracking.close_up.CloseUp.find_all", find_and_change)


def count_key_frames_by_shot() -> list[int]:
    """Return a list that gets, for each shot, the number of key frames into which objects are tracked."""
    counts: list[int] = []

    def count_key_frame(_: object, tracks: list[Any], *__: object, **___: object) -> None:
        if counts and tracks:
            counts[-1] += 1

    record(f"{_TRACKER}.begin", lambda *_: counts.append(0))
    record(f"{_TRACKER}.advance", count_key_frame)
    return counts


def distrust_small_close_ups() -> None:
    """Let no small close-up confirm that an object is where the flow has taken it."""
    answer(f"{_TRACKER}.confirm", False)


def keep_tracked_maps_narrow() -> None:
    """Leave out the margin that tracked maps get for the edges."""
    replace_in_place("isomer.objects.tracking.tracked_intervals.widen_map", lambda united, hair: united)


def limit_object_ids(highest_id: int) -> None:
    replace_in_place("isomer.objects.tracking.identities.MAX_ID", highest_id)


def doubt_every_meaning() -> None:
    """Let all meanings of a click count as likely, however far they score behind the first."""
    from isomer.objects.rules import RULES

    replace_item(vars(RULES), "doubt", 10)


def find_stroke_at(shape: np.ndarray) -> None:
    """Let the search for a painted shape succeed at one place in every frame."""
    answer("isomer.corrections.rigid_shape.RigidShape.find", shape)


def let_colors_tell_nothing() -> None:
    """Let the colors of all pixels speak a little for a correction, and none more than another."""
    name = "isomer.corrections.color_evidence.ColorModel.weigh"
    replace(name, lambda _, image, shape: np.full(shape, 0.1, np.float32))
