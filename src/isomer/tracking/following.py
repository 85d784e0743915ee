"""Follow a single object from the frames in which it is known into another one."""

from collections.abc import Mapping

from isomer.objects.geometry import Box, coverage, draw_box
from isomer.objects.rules import RULES
from isomer.tracking.close_up import WHOLE_FRAME, place_window
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.scenery import is_scenery
from isomer.tracking.tracks import Track

_REFERENCES = 2  # the object's example, and the nearest frame that shows it


class Trail:
    """The frames in which one object has been sought so far.

    Args:
        finder: Runs SAM 2.
        track: The object.
        known: Frames that show it or are known to lack it, by position; at least one.
        rules: The tuned numbers.
        windows: Close-ups that other objects have read, by position. They serve again if the object is in them.
    """

    def __init__(
        self,
        finder: Finder,
        track: Track,
        known: Mapping[int, Reference],
        rules: Rules,
        windows: Mapping[int, Box] = {},
    ) -> None:
        self.known = dict(known)
        self._finder, self._track, self._rules, self._windows = finder, track, rules, windows

    def follow(self, position: int) -> Reference:
        """Return the object in a frame; its mask is empty if it is not visible."""
        while position not in self.known:
            self._step_toward(position)
        return self.known[position]

    def follow_all(self, positions: list[int]) -> None:
        """Seek the object in some frames, in those first that are nearest to a known one."""
        while waiting := [position for position in positions if position not in self.known]:
            self.follow(min(waiting, key=lambda position: abs(self._find_nearest(position).position - position)))

    def complete(self, position: int) -> None:
        """Add to a first outline what SAM 2 finds there from another frame, such as legs below a table."""
        outline = self.known[position]
        others = [reference for reference in self.known.values() if reference.is_visible and reference is not outline]
        others.sort(key=lambda reference: abs(reference.position - position))
        found = self._finder.find(outline, others, _REFERENCES)
        if coverage(found.mask, outline.mask) > RULES.same_mask:
            self.known[position] = found

    def _step_toward(self, target: int) -> None:
        """Find the object in a frame. If it is not where it was, find it halfway there: it may have a double."""
        source = self._find_nearest(target)
        while True:
            found = self._search_near(source, target)
            has_stayed = coverage(source.mask, found.mask) > self._rules.min_overlap
            if has_stayed or not source.is_visible or abs(target - source.position) <= self._rules.max_jump:
                break
            target = (source.position + target) // 2
        if not has_stayed:
            found = found if found.is_visible else self._search_anywhere(source, target)
            is_checked = found.is_visible and not self._rules.keeps_doubtful
            if is_checked and is_scenery(self._finder.frames, found, [source, *self._track.examples]):
                found = self._finder.create_empty(target, found.window)
        self.known[target] = found

    def _search_near(self, source: Reference, position: int) -> Reference:
        if not source.is_visible:
            return self._finder.create_empty(position, WHOLE_FRAME)
        window = self._windows.get(position)
        if window is None or (source.mask & ~draw_box(window, self._finder.shape)).any():
            window = place_window(source.mask)
        return self._search(Reference(position, window, source.logits))

    def _search_anywhere(self, source: Reference, position: int) -> Reference:
        found = self._search(Reference(position, WHOLE_FRAME, source.logits))
        if not found.is_visible or self._windows.get(position) == WHOLE_FRAME:
            return found
        closer = self._search(Reference(position, place_window(found.mask), found.logits))
        return closer if closer.is_visible else found

    def _search(self, guess: Reference) -> Reference:
        if self._track.frames is not None and guess.position not in self._track.frames:
            return self._finder.create_empty(guess.position, guess.window)
        # If it has left, its last sighting counts: an arm that reaches back in is nothing like its example.
        visible = [reference for reference in self.known.values() if reference.is_visible]
        visible.sort(key=lambda reference: abs(reference.position - guess.position))
        return self._finder.find(guess, [*visible[:1], *self._track.examples], _REFERENCES)

    def _find_nearest(self, position: int) -> Reference:
        return self.known[min(self.known, key=lambda known: (abs(known - position), known))]
