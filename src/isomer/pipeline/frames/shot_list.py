"""The shots of a video, as the tracker takes them. It is plain data, so the shards of a video can share it."""

import json
from collections.abc import Iterable, Iterator
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from isomer.flow.cuts import is_blank, split_into_shots
from isomer.masks import Window
from isomer.media import Frame
from isomer.objects.cropping import CroppedFrame


class Span(NamedTuple):
    """Frames in which objects are tracked without a break, or blank frames between such.

    Attributes:
        start: Position of the first frame.
        starts_shot: Whether that is the first frame after a cut.
        is_blank: Whether the frames have one flat color, and so no object.
    """

    start: int
    starts_shot: bool
    is_blank: bool


def split_into_spans(frames: Iterable[Frame], ends_at_blank: bool = True) -> Iterator[tuple[Span, Iterator[Frame]]]:
    """Yield each span with its frames. What follows a fade may be another scene, so blank frames usually end one."""
    marked = (
        (shot, ends_at_blank and is_blank(frame.decoded), position, frame)
        for shot, position, frame in split_into_shots(frames)
    )

    def find_spans() -> Iterator[tuple[Span, Frame]]:
        last_shot, span = None, None
        for shot, is_flat, position, frame in marked:
            if not span or shot != last_shot or is_flat != span.is_blank:
                last_shot, span = shot, Span(position, shot != last_shot, is_flat)
            yield span, frame

    return ((span, map(itemgetter(1), items)) for span, items in groupby(find_spans(), itemgetter(0)))


class ShotList(NamedTuple):
    """The spans of a whole video, and for each of its frames `Frame.index` and `Frame.picture`."""

    spans: list[Span]
    indices: list[int]
    pictures: list[Window | None]

    @classmethod
    def read(cls, frames: Iterable[Frame], ends_at_blank: bool = True) -> ShotList:
        """Return the list of some frames, which may be cropped."""
        shots = cls([], [], [])
        for span, own_frames in split_into_spans(frames, ends_at_blank):
            shots.spans.append(span)
            for frame in own_frames:
                shots.indices.append(frame.index)
                shots.pictures.append(frame.whole.picture if isinstance(frame, CroppedFrame) else frame.picture)
        return shots

    def list_positions(self) -> list[tuple[Span, range]]:
        """Return each span with the positions of its frames."""
        stops = [*(span.start for span in self.spans[1:]), len(self.indices)]
        return [(span, range(span.start, stop)) for span, stop in zip(self.spans, stops, strict=True)]

    def to_bytes(self) -> bytes:
        """Return it as JSON."""
        return json.dumps(self, default=lambda side: (side.start, side.stop)).encode()

    @classmethod
    def from_bytes(cls, data: bytes) -> ShotList:
        """Return what `to_bytes` has written."""
        spans, indices, pictures = json.loads(data)
        windows = [picture and (slice(*picture[0]), slice(*picture[1])) for picture in pictures]
        return cls([Span(*span) for span in spans], indices, windows)
