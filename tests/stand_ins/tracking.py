"""Answers of single steps of tracking, for tests of what follows from them."""

from collections.abc import Callable

import numpy as np

from stand_ins._patches import answer, replace, replace_in_place, replace_item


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


def keep_tracked_maps_narrow() -> None:
    """Leave out the margin that tracked maps get for the edges."""
    replace_in_place("isomer.tracking.drawing.widen_map", lambda united, hair: united)


def limit_object_ids(highest_id: int) -> None:
    replace_in_place("isomer.objects.identities.MAX_ID", highest_id)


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
