"""Find the objects of a video with the detector, and choose those to track."""

import math
from collections.abc import Sequence

import numpy as np

from isomer.flow.shot import Shot
from isomer.objects.detection.choice import Choice, Wish, choose
from isomer.objects.detection.detected_objects import DetectedObject, link_sightings
from isomer.objects.detection.sightings import detect_in_frame, is_named_again, search_closely
from isomer.objects.rules import RULES
from isomer.options import VideoOptions
from isomer.options.object_names import find_name
from isomer.options.object_selector import list_names
from isomer.runtime import Runtime
from isomer.runtime.networks.detector import load_detector
from isomer.system.steps import SEARCHING, advance
from isomer.tracking.anchors import list_anchors
from isomer.tracking.rules import Rules

_MIN_SAMPLES = 3  # frames of a shot in which objects are sought; the quality `fast` needs only one


def choose_objects(shots: Sequence[Shot], options: VideoOptions, wish: Wish) -> list[Choice]:
    """Find the objects of each shot, and return the choice among them.

    Raises:
        InputError: The detector cannot be downloaded, or finds nothing of a name to keep.
    """
    detect = load_detector(Runtime.from_options(options))
    total = shots[-1].positions.stop if shots else 1

    def find_in_shot(shot: Shot) -> list[DetectedObject]:
        sightings = []
        samples = _select_samples(shot.positions, 1 if options.quality == "fast" else _MIN_SAMPLES)
        sampled = ((position, detect_in_frame(shot, position, detect)) for position in samples)
        for position, found in search_closely(shot, detect, wish.hidden) if wish.hidden else sampled:
            sightings.append(found)
            advance(SEARCHING, position, total)
        objects = link_sightings(sightings)
        for obj in objects:
            if obj.name in (wish.keep | wish.drop) - wish.hidden and RULES.certainty <= obj.confidence < RULES.proof:
                obj.is_doubted = not is_named_again(obj, shot, detect)
        return objects

    objects = list(map(find_in_shot, shots))
    advance(SEARCHING, total, total)
    return [choice for choices in choose(objects, wish) for choice in choices]


def _select_samples(positions: range, fewest: int) -> list[int]:
    """Return the frames of a shot in which objects are sought: the anchors nearest to the middles of equal parts.

    Other frames would become anchors, and so change the main mask.
    """
    anchors = np.array(list_anchors(positions, Rules()))
    count = max(math.ceil(len(positions) / Rules.max_spacing), fewest)
    middles = (positions[(2 * part + 1) * len(positions) // (2 * count)] for part in range(count))
    return sorted({int(anchors[np.abs(anchors - middle).argmin()]) for middle in middles})


def read_wish(options: VideoOptions, only_selected: bool) -> Wish:
    """Return the objects that the options ask for. Without `only_selected`, add those that later outputs may need."""
    keeps_only_names = bool(options.keep) and all(find_name(str(text)) for text in options.keep)
    shows_ids = options.objects or options.names or not all(find_name(str(text)) for text in options.drop)
    needs_main = not (only_selected and keeps_only_names and not shows_ids) or bool(options.searched_names)
    needs_bystanders = needs_main and options.uses_detector and (options.needs_ids or not only_selected)
    keep, drop = (frozenset(list_names(selectors)) for selectors in (options.keep, options.drop))
    return Wish(keep, drop, needs_main, needs_bystanders, options.searched_names)
