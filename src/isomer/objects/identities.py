"""The IDs of objects. One that returns, also after a cut, gets its ID back only if it is surely the same.

If that is only likely, it gets a new ID with a note. Keeping follows such notes, and hiding does not trust them.
"""

import json
from collections.abc import Collection, Sequence
from io import BytesIO
from itertools import batched, islice, starmap
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.errors import warn_about_maps
from isomer.masks import Mask
from isomer.media.labels import MAX_ID
from isomer.objects.likeness import CERTAIN, LIKELY, Describe, ObjectView, Patches

_BY_ID = "names", "holders", "guesses"
_VIEWS = 3  # that are kept of one ID: the first, and the latest ones


class Arrival(NamedTuple):
    """An object that needs an ID."""

    image: NDArray[np.uint8]  # RGB image of a frame that shows it well
    mask: Mask
    name: str | None = None
    is_thing: bool = False  # whether somebody holds it


class Identities:
    """Gives the objects of one video their IDs, from 1 in order of appearance.

    Attributes:
        names: Names of the objects that have one, by ID.
        holders: ID of the holder of each held thing, by its ID.
        guesses: ID of the earlier object that one probably is, by its own ID.
    """

    def __init__(self, describe: Describe) -> None:
        self.names: dict[int, str] = {}
        self.holders: dict[int, int] = {}
        self.guesses: dict[int, int] = {}
        self._describe = describe
        self._given: dict[str, list[int]] = {}
        self._views: dict[int, list[ObjectView]] = {}  # by ID; the one that was used longest ago comes first

    @property
    def version(self) -> int:
        """A number that grows whenever `recognize_once` learns something."""
        return len(self._given)

    def recognize_once(self, key: str, arrivals: Sequence[Arrival], present: Collection[int]) -> list[int]:
        """Return the IDs of `recognize` and note the names; for a key that it has had before, the same IDs again."""
        if key not in self._given:
            self._given[key] = self.recognize(arrivals, present)
            named = zip(self._given[key], arrivals, strict=True)
            self.names = self.names | {object_id: arrival.name for object_id, arrival in named if arrival.name}
        return self._given[key]

    def to_bytes(self) -> bytes:
        """Return all that it knows as a NumPy archive. That has the features of the views, but no picture."""
        listed = {name: getattr(self, name) for name in _BY_ID}
        listed |= {
            "given": self._given,
            "parts": {n: [len(v.parts) for v in views] for n, views in self._views.items()},
        }
        parts = (part for views in self._views.values() for view in views for part in view.parts)
        with BytesIO() as file:
            np.savez(
                file, np.array(json.dumps(listed)), *(array for part in parts for array in (part.features, part.colors))
            )
            return file.getvalue()

    def restore(self, data: bytes) -> None:
        """Take over what `to_bytes` has returned."""
        with np.load(BytesIO(data)) as archive:
            text, *arrays = archive.values()
        listed, parts = json.loads(str(text)), starmap(Patches, batched(arrays, 2, strict=True))
        for name in _BY_ID:
            setattr(self, name, {int(key): value for key, value in listed[name].items()})
        self._given = listed["given"]
        for key, counts in listed["parts"].items():
            self._views[int(key)] = [ObjectView.from_parts(list(islice(parts, count))) for count in counts]

    def recognize(self, arrivals: Sequence[Arrival], present: Collection[int] = ()) -> list[int]:
        """Return the IDs of objects that come beside the present ones; the largest first, and held things last."""
        views = [ObjectView(arrival.image, arrival.mask, self._describe) for arrival in arrivals]
        matches = self._match(arrivals, views, present)
        ids = {number: known for number, (known, likeness) in matches.items() if likeness >= CERTAIN}
        for number in sorted(range(len(arrivals)), key=lambda n: (arrivals[n].is_thing, -arrivals[n].mask.sum())):
            if number not in ids:
                ids[number] = self._find_free_id([*present, *ids.values()])
                self._views.pop(ids[number], None)
                self.guesses = {n: first for n, first in self.guesses.items() if ids[number] not in (n, first)}
                if number in matches and (first := self._find_first(matches[number][0])) != ids[number]:
                    self.guesses[ids[number]] = first
            earlier = self._views.pop(ids[number], [])
            first_view, later_views = earlier[:1], [*earlier[1:], views[number]]
            self._views[ids[number]] = first_view + later_views[-(_VIEWS - 1) :]
        return [ids[number] for number in range(len(arrivals))]

    def _match(
        self, arrivals: Sequence[Arrival], views: Sequence[ObjectView], present: Collection[int]
    ) -> dict[int, tuple[int, float]]:
        """Return the likely ID of arrivals, by their number, with the likeness. Nobody is in two places at once."""
        taken, matches = set(map(self._find_first, present)), {}
        likeness = {
            (number, known): max(map(views[number].compare, earlier))
            for number, (*_, name, is_thing) in enumerate(arrivals)
            for known, earlier in self._views.items()
            if self._find_first(known) not in taken and (known in self.holders) == is_thing
            if not name or self.names.get(known, name) == name
        }
        for (number, known), value in sorted(likeness.items(), key=lambda item: -item[1]):
            if value >= LIKELY and number not in matches and self._find_first(known) not in taken:
                matches[number] = known, value
                taken.add(self._find_first(known))
        return matches

    def _find_first(self, object_id: int) -> int:
        return self.guesses.get(object_id, object_id)

    def _find_free_id(self, taken: Collection[int]) -> int:
        if len(self._views) < MAX_ID:
            return len(self._views) + 1
        warn_about_maps(UserWarning(f"more than {MAX_ID} objects, so some share an ID; choose a part (start, end)"))
        return next((object_id for object_id in self._views if object_id not in taken), MAX_ID)
