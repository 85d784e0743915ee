"""Draw a tracked object into the frames of results."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

import numpy as np
from numpy.typing import NDArray

from isomer.flow.cuts import is_repeated
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.results import Results
from isomer.tracking.layers import Layers
from isomer.tracking.prompt import Prompt
from isomer.tracking.tracker import TrackedFrame

_MAX_GROWTH = 4  # times the largest area so far, above which a tracked mask is of another thing


def ignore_leaps(frames: Iterable[TrackedFrame]) -> Iterator[TrackedFrame]:
    """Yield tracked frames, but empty where the thing leaps in size: from a part, SAM 2 may go over to its whole."""
    largest = None
    for frame in frames:
        area = float(np.mean(frame.probability >= 0.5))
        if largest is not None and area > _MAX_GROWTH * largest:
            yield frame._replace(probability=np.zeros_like(frame.probability))
        else:
            largest = max(largest or 0, area)
            yield frame


def draw_tracked(
    shot: Shot,
    results: Results,
    prompt: Prompt,
    frames: Iterable[TrackedFrame],
    fixed: Collection[int] = (),
    unique: Collection[int] = (),
) -> Iterator[int]:
    """Store tracked frames but for `fixed` ones. A repeated frame gets the same result, unless it is `unique`."""
    held: dict[bool, tuple[int, NDArray[np.uint8]]] = {}  # the first of the equal frames on each side of the start
    start = None
    for frame in frames:
        position, image, shape = frame.position, shot.image(frame.position), shot.map_shape(frame.position)
        if start is None:
            start, held = position, dict.fromkeys((False, True), (position, image))
        source, source_image = held[position > start]
        is_same = position != start and is_repeated(source_image, image)
        if not is_same:
            held[position > start] = position, image
        if position in fixed:
            pass
        elif is_same and position not in unique:
            results.write(position, results.maps[source], results.labels[source], [prompt.object_id])
        else:
            Layers(results, position, shape).draw(prompt, resize_map(frame.probability, *shape))
        yield position
