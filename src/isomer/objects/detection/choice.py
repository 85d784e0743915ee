"""Choose the detected objects that a user's options need. It reads no pixels."""

import json
from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from isomer.errors import ArgumentError, ArgumentWarning, warn_about_maps
from isomer.objects.detection.detected_objects import LIVING, DetectedObject, Sighting, kind_of
from isomer.objects.geometry import overlap
from isomer.objects.rules import RULES
from isomer.runtime.networks.detector import Detection

_MAX_OBJECTS = 12  # bystanders of a shot, and objects of a name in it; each adds to the time of tracking


class Wish(NamedTuple):
    """What a user has asked for.

    Attributes:
        keep: Names of the objects to keep.
        drop: Names of the objects to leave out.
        needs_main: Whether outputs show the main objects.
        needs_bystanders: Whether they may show others that have no name in `keep`.
        hidden: Names of which every object is tracked, however small, brief or doubtful it is.
    """

    keep: frozenset[str] = frozenset()
    drop: frozenset[str] = frozenset()
    needs_main: bool = True
    needs_bystanders: bool = False
    hidden: frozenset[str] = frozenset()


class Role(Enum):
    """What the tracker does with an object."""

    MAIN = auto()  # it is tracked as a main object
    WANTED = auto()  # it is tracked, inside of the mask of the votes or beside it
    OTHER = auto()  # it only gives its name to an object that has its box


class Choice(NamedTuple):
    """A chosen object.

    Attributes:
        obj: The object.
        role: What the tracker does with it.
        after: Position of the last frame before its first sighting that shows a rival, or -1. A rival has the same kind
            and another name, and is never visible together with it.
        before: Position of the first frame after its last sighting that shows a rival; None without one.
    """

    obj: DetectedObject
    role: Role
    after: int = -1
    before: int | None = None


def choose(shots: Sequence[Sequence[DetectedObject]], wish: Wish) -> list[list[Choice]]:
    """Return the choices for each shot, given its objects with the most important first.

    Raises:
        ArgumentError: No shot has an object of a name to keep.
    """
    known = list(dict.fromkeys(obj.name for objects in shots for obj in objects))
    if missing := sorted(wish.keep - set(known)):
        remedy = f"use {', '.join(known[:5])} or a point" if known else "use a point"
        raise ArgumentError("keep", missing[0], f"no {missing[0]} found; {remedy}")
    named = [obj for name in sorted(wish.keep - wish.hidden) for obj in _select_named(shots, name)]
    named += [obj for objects in shots for obj in objects if obj.name in wish.hidden]
    return [_choose_in_shot(objects, [obj for obj in objects if obj in named], wish) for objects in shots]


def write_choices(choices: Sequence[Choice]) -> bytes:
    """Return some choices as JSON."""
    listed = [(choice.obj.sightings, choice.role.name, choice.after, choice.before) for choice in choices]
    return json.dumps(listed, default=float).encode()


def read_choices(data: bytes) -> list[Choice]:
    """Return what `write_choices` has written."""
    choices = []
    for listed, role, *rivals in json.loads(data):
        sightings = [
            Sighting(position, Detection(tuple(box), names), motion) for position, (box, names), motion in listed
        ]
        choices.append(Choice(DetectedObject(sightings), Role[role], *rivals))
    return choices


def _choose_in_shot(objects: Sequence[DetectedObject], named: Sequence[DetectedObject], wish: Wish) -> list[Choice]:
    wanted = [*named, *(_select_notable(objects) if wish.needs_bystanders else [])]
    dropped = (obj for obj in objects if obj.is_certain and obj.name in wish.drop)
    wanted += [obj for obj in dropped if any(_is_part(obj, whole) for whole in wanted)]
    roles = dict.fromkeys(wanted, Role.WANTED if wish.needs_main else Role.MAIN)
    known = (obj for obj in objects if obj in roles or obj.is_certain)
    return [Choice(obj, roles.get(obj, Role.OTHER), *_find_rivals(obj, objects)) for obj in known]


def _select_notable(objects: Sequence[DetectedObject]) -> list[DetectedObject]:
    """Return the people, animals and vehicles that users may want to select."""
    notable = (obj for obj in objects if obj.is_certain and obj.weight >= RULES.bystander * objects[0].weight)
    return [obj for obj in notable if kind_of(obj.name) in (*LIVING, "vehicle")][:_MAX_OBJECTS]


def _select_named(shots: Sequence[Sequence[DetectedObject]], name: str) -> list[DetectedObject]:
    """Return the certain objects of a name or, if no shot has one, the most important."""
    groups = [[obj for obj in objects if obj.name == name] for objects in shots]
    certain = [[obj for obj in group if obj.is_certain] for group in groups]
    if any(len(group) > _MAX_OBJECTS for group in certain):
        problem = f"a shot has more than {_MAX_OBJECTS} of {name}; only the most prominent are kept"
        warn_about_maps(ArgumentWarning("keep", problem))
    if any(certain):
        return [obj for group in certain for obj in group[:_MAX_OBJECTS]]
    warn_about_maps(ArgumentWarning("keep", f"the object found may not be a {name}; check it"))
    return [max((obj for group in groups for obj in group), key=lambda obj: obj.weight)]


def _find_rivals(obj: DetectedObject, objects: Sequence[DetectedObject]) -> tuple[int, int | None]:
    """Return `Choice.after` and `before`: where a cat is absent, the tracker would take the dog for it."""
    rivals = (other for other in objects if other.name != obj.name and kind_of(other.name) == kind_of(obj.name))
    positions = [
        s.position for other in rivals if other.is_certain and not other.pair_boxes(obj) for s in other.sightings
    ]
    first, last = obj.sightings[0].position, obj.sightings[-1].position
    return max((n for n in positions if n < first), default=-1), min((n for n in positions if n > last), default=None)


def _is_part(obj: DetectedObject, whole: DetectedObject) -> bool:
    """Whether an object lies on another one, whose mask may include it."""
    return any(
        overlap(box, other) > max(overlap(other, box) * RULES.same_mask, 0.5) for box, other in obj.pair_boxes(whole)
    )
