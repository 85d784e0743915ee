"""The timecode of a video, and the frame rate at which it counts."""

import re
from fractions import Fraction
from itertools import islice, pairwise
from statistics import median_low

from av import VideoStream
from av.container import InputContainer

from isomer.media.reading.demux import fraction, read_tag
from isomer.options.object_selector import count_frames

_TIMECODE = re.compile(r"(\d\d?)[:;](\d\d)[:;](\d\d)([:;.,])(\d{1,3})")
_MAX_INTERVALS = 600  # number of intervals between frames that tell the usual one
_JITTER = Fraction(1, 60)  # fraction by which that may differ from a camera's rate; 24 and 25 differ by 1/25


def read_timecode(container: InputContainer, stream: VideoStream, rate: Fraction) -> str | None:
    """Return the timecode of the first frame, such as 01:02:03:04, or 01:02:03;04 for drop frame; None if it has none.

    Sony's cameras state it only in a track of their own data. `rate` is the result of `find_timecode_rate`.
    """
    for tags in (stream.metadata, container.metadata, *(other.metadata for other in container.streams)):
        if match := _TIMECODE.fullmatch(read_tag(tags, "timecode") or ""):
            hours, minutes, seconds, separator, frames = match.groups()
            is_drop_frame = separator != ":" and round(rate) % 30 == 0  # which other rates do not have
            return f"{hours:0>2}:{minutes}:{seconds}{';' if is_drop_frame else ':'}{frames:0>2}"
    return None


def find_timecode_rate(stream: VideoStream, fps: Fraction) -> Fraction:
    """Return the frames per second that the camera was set to, given their mean, which dropped frames lower."""
    if "mp4" not in stream.container.format.name:  # other formats state that rate in place of the mean
        return fps
    stamps = [entry.timestamp for entry in islice(stream.index_entries, _MAX_INTERVALS)]
    intervals = [later - earlier for earlier, later in pairwise(stamps) if later > earlier]
    if not intervals:
        return fps
    usual = 1 / (median_low(intervals) * fraction(stream.time_base, 1))
    guessed = fraction(stream.guessed_rate)
    if guessed == fps or abs(guessed - usual) <= _JITTER * usual:
        return guessed
    return Fraction(round(usual)) or fps


def advance_timecode(timecode: str, fps: Fraction, count: int) -> str:
    """Return the timecode `count` frames after another one; see `count_frames`."""
    rate = max(1, round(fps))
    skipped = rate // 15 if ";" in timecode else 0
    number = count_frames(timecode, float(fps)) + count
    tens, rest = divmod(number, 600 * rate - 9 * skipped)
    number += skipped * (9 * tens + max(0, rest - skipped) // (60 * rate - skipped))
    seconds, frames = divmod(number, rate)
    separator = ";" if skipped else ":"
    return f"{seconds // 3600 % 24:02d}:{seconds // 60 % 60:02d}:{seconds % 60:02d}{separator}{frames:02d}"
