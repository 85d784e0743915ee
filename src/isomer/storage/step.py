"""A step in the results of a video: the result of the stream, or one correction of it."""

from dataclasses import dataclass, field, replace
from typing import Any

from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, TrackedObject


@dataclass
class Step:
    """The result of the network, or one correction of it.

    Attributes:
        correction: The correction; None in the first step.
        folder: Number of the folder with its files. It stays when an earlier step is deleted.
        targets: What the correction means in its frame, as JSON. None if the step has whole frames in place of
            patches, as the first one does, and the corrections of formats 1 and 2.
        objects: Objects of the video after this step.
        is_complete: Whether the step has reached all frames.
        visible: Positions at which its patches make a difference that can be seen; None if that is not known.
        is_described: Whether `objects` agree with the labels that the step has written so far; it is not stored.
    """

    correction: Correction | None = None
    folder: int = field(default=0, compare=False)
    targets: list[dict[str, Any]] | None = None
    objects: list[TrackedObject] = field(default_factory=list)
    is_complete: bool = False
    visible: set[int] | None = None
    is_described: bool = field(default=True, compare=False)

    @property
    def has_patches(self) -> bool:
        """Whether its files are patches, and not whole frames."""
        return self.targets is not None

    def renumber(self, frames: dict[int, FrameTime]) -> Step:
        """Return the step with other indices and times, given by the present index of each frame."""
        objects = [
            replace(
                obj,
                start=frames[obj.spans[0][0]].time,
                end=frames[obj.spans[-1][1]].time,
                spans=tuple((frames[first].index, frames[last].index) for first, last in obj.spans),
                best_frame=frames[obj.best_frame].index,
            )
            for obj in self.objects
        ]
        correction = self.correction and self.correction.renumber({old: new.index for old, new in frames.items()})
        return replace(self, correction=correction, objects=objects)

    def to_dict(self) -> dict[str, Any]:
        """Return the step as in `results.json`."""
        correction = self.correction and self.correction.to_dict()
        objects = [obj.to_dict() for obj in self.objects]
        return {
            "correction": correction,
            "folder": self.folder,
            "targets": self.targets,
            "objects": objects,
            "is_complete": self.is_complete,
            **({} if self.visible is None else {"visible": sorted(self.visible)}),
        }

    @classmethod
    def from_dict(cls, content: dict[str, Any], number: int) -> Step:
        """Create a step from the JSON of `to_dict`, given the number of steps before it."""
        targets = content.get("targets")
        return cls(
            correction=content["correction"] and Correction.from_dict(content["correction"]),
            folder=int(content.get("folder", number)),
            targets=None if targets is None else [dict(target) for target in targets],
            objects=[TrackedObject.from_dict(obj) for obj in content["objects"]],
            is_complete=bool(content["is_complete"]),
            visible=set(map(int, content["visible"])) if "visible" in content else None,
            is_described=bool(content["is_complete"]),
        )
