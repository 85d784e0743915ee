"""What tells the tracker its objects beside the votes: a user's point, and the detector's boxes."""

from collections.abc import Sequence
from typing import NamedTuple

from isomer.objects.detection.choice import Choice
from isomer.objects.geometry import Point


class ChosenPoint(NamedTuple):
    """A point on an object, with the position of its frame."""

    point: Point
    position: int = 0


class Search(NamedTuple):
    """The sources of the tracker's objects.

    Attributes:
        choices: The detected objects.
        has_votes: Whether the main network votes too.
        point: Point on the one object of its shot; None to let the votes choose in all shots.
    """

    choices: Sequence[Choice] = ()
    has_votes: bool = True
    point: ChosenPoint | None = None

    def limit_to(self, positions: range) -> Search:
        """Return the sources of one shot. A point takes the place of all others."""
        if self.point and self.point.position in positions:
            return Search(has_votes=False, point=self.point)
        choices = [choice for choice in self.choices if choice.obj.sightings[0].position in positions]
        return Search(choices, self.has_votes)
