"""The detector's proposer: prompts for the things of a shot."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import numpy as np

from isomer.masks import iou, to_probability
from isomer.media import LabelMap
from isomer.media.labels import object_ids
from isomer.results import Results
from isomer.tracking.geometry import box_around, draw_box
from isomer.tracking.prompt import Prompt
from isomer.tracking.things import Sighting, Thing, kind_of
from isomer.tracking.tracker import Tracker

_MAX_PROMPTS = 6  # of a thing; the tracker's time grows with their square
_SAME_BOX = 0.6  # IoU of the boxes of one thing in one frame


def propose_thing(tracker: Tracker, thing: Thing, object_id: int) -> Iterator[list[Prompt]]:
    """Yield prompts for a thing: rough ones that must confirm each other; then, in case they do not, the best box."""
    count = min(len(thing.sightings), _MAX_PROMPTS)
    sightings = [thing.sightings[n] for n in np.linspace(0, len(thing.sightings) - 1, count).round().astype(int)]
    sightings.sort(key=lambda sighting: -sighting.weight)
    boxes = [Prompt(sighting.position, object_id, box=sighting.detection.box) for sighting in sightings]
    if len(boxes) > 1:
        yield [Prompt(box.position, object_id, rough=to_probability(tracker.segment(box))) for box in boxes]
    yield boxes[:1]


def is_tracked(thing: Thing, results: Results, names: Mapping[int, str]) -> bool:
    """Whether an object with one of these IDs is this thing, whose sightings were not linked with the object's."""
    ids = {n for n, name in names.items() if kind_of(name) == kind_of(thing.name) or not name or not thing.name}

    def shows(labels: LabelMap, sighting: Sighting) -> bool:
        box = draw_box(sighting.detection.box, labels.shape)
        boxes = (draw_box(box_around(labels == n), labels.shape) for n in ids.intersection(object_ids(labels)))
        return any(iou(box, other) > _SAME_BOX for other in boxes)

    return bool(np.mean([shows(results.labels[sighting.position], sighting) for sighting in thing.sightings]) > 0.5)
