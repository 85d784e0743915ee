"""Answers of single steps of tracking, for tests of what follows from them."""

from collections.abc import Callable

import numpy as np

from stand_ins._patches import replace, replace_in_place


def compare_objects_by(compare: Callable[[np.ndarray, np.ndarray], float]) -> None:
    """Let a function of two objects, each in the middle of a square RGBA image, tell how alike they are."""
    replace(
        "isomer.objects.likeness.ObjectView.compare", lambda view, other: compare(view._squares[0], other._squares[0])
    )


def cut_before_every_frame() -> None:
    """Let each frame begin a shot when objects are told apart."""
    name = "isomer.objects.regions.video_tracker.add_backward_flow"
    replace_in_place(name, lambda frames: ((frame, None) for frame in frames))
