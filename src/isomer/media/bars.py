"""Find the picture inside the black or blurred bars of a video.

Bars come in opposite pairs, and end in a straight, sharp seam that stays in its place. A dark stage and a night sky
lack these seams. A door in a plain wall may have them, so blurred bars also have to be an enlarged copy of the picture.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import islice, pairwise, product, starmap
from typing import TypeVar

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Window, intersect_windows
from isomer.media.frame import Frame
from isomer.media.images.resize import downscale, network_size
from isomer.options.values import MIN_CROP

_AnyFrame = TypeVar("_AnyFrame", bound=Frame)
_Gray = NDArray[np.uint8]
_Fractions = NDArray[np.float32]

_CONFIRMING = 3  # frames in a row that have to show other bars before these count
_MAX_WAITING, _MAX_WAITING_PIXELS = 96, 2**26  # of the dark frames that wait for the bars after a fade
_FADED = 48  # level that hardly any pixel of such a frame reaches
_SAMPLES = 64  # pixels that are read along each row or column
_PIXELS_PER_BLUR = 480  # of a frame's side, for each pixel by which scaling may have softened a seam
_MIN_PAIR = 0.03  # width of two bars together, as a fraction of the frame's side; thinner ones do no harm
_MIN_BLURRED = 0.08  # the same for one blurred bar: the rim of any image is like that image slightly enlarged
_MIN_PICTURE, _MIN_SPAN = 0.2, 0.6  # fractions of the frame that the picture has along both axes, and along one
_MAX_BLACK, _MAX_NOISE = 40, 10  # of a black bar: its level, and the range of the middle half of its pixels
_MAX_SHADE = 4  # levels by which most of a line may differ from the rest of a black bar
_ECHO_FRACTION = 6  # beside the picture, a black bar may be brighter by the picture's level divided by this
_MIN_STEP = 5  # levels by which compression changes a plain area
_MAX_FOREIGN, _MAX_CROSSING = 0.45, 0.25  # fractions that subtitles may take: of a bar, and of a black one's seam
_CLEAR_SEAM, _FAINT_SEAM = 0.4, 0.15  # visible fraction of the clearer seam of a pair, and of the other
_COPY_SIDE = 40  # bars are compared with the picture in an image of about this many pixels squared
_COPY_ZOOMS, _COPY_BLURS = (1, 1.1, 1.2, 1.35, 1.5, 1.75, 2), (0.7, 1.5, 3)  # that are tried; blurs in its pixels
_MIN_LIKENESS, _MIN_UNUSUAL_LIKENESS = 0.88, 0.97  # correlation with the enlarged picture: of usual bars, and of others


def mark_bars(
    frames: Iterable[_AnyFrame], known: Sequence[Window | None] = (), *, waits: bool = True
) -> Iterator[_AnyFrame]:
    """Yield the frames of a video, each with its `picture`: the rows and columns inside its bars.

    Bars stay for as long as nothing contradicts them, so a dark scene does not lose them. New bars count once several
    frames in a row have them.

    Args:
        frames: Frames of the video.
        known: Pictures of the first frames, from a run that was stopped.
        waits: Whether frames are held back until new bars are confirmed. If not, they keep the earlier bars meanwhile,
            and the bars of the first frame count at once.
    """
    frames, picture = iter(frames), known[-1] if known else None
    yield from map(_mark, islice(frames, len(known)), known)
    proposal: Window | None = None
    waiting, count = deque[_AnyFrame](), 0  # the last `count` frames have shown the proposal, those before are dark
    for position, frame in enumerate(frames):
        gray = _read_gray(frame)
        shown = _update_picture(gray, picture) if frame.input_alpha is None else None
        if shown == picture:
            count = 0
        elif count and _is_near(shown, proposal, gray.shape):
            count += 1
        else:
            proposal, count = shown, 1
        waiting.append(frame)
        if count == _CONFIRMING or (count and not waits and not position):
            while count < len(waiting) and _fits(waiting[-count - 1], proposal):
                count += 1
            while len(waiting) > count:
                yield _mark(waiting.popleft(), picture)
            picture, count = proposal, 0
        may_fade_in = picture is None and (count > 0 or _is_faded(gray))
        limit = max(min(_MAX_WAITING, _MAX_WAITING_PIXELS // gray.size) * may_fade_in, count) * waits
        del frame, gray  # large frames fill the memory
        while len(waiting) > limit:
            yield _mark(waiting.popleft(), picture)
    while waiting:  # two frames have to do at the end
        picture = proposal if len(waiting) == count > 1 else picture
        yield _mark(waiting.popleft(), picture)


def _mark(frame: _AnyFrame, picture: Window | None) -> _AnyFrame:
    return frame if frame.picture == picture else frame.replace(picture=picture)


def _fits(frame: Frame, picture: Window | None) -> bool:
    return picture is not None and _still_has_bars(_read_gray(frame), picture)


def _update_picture(gray: _Gray, known: Window | None) -> Window | None:
    """Return the picture of a frame, given that of the frames before."""
    picture = _find_picture(gray)
    if known is None or not _still_has_bars(gray, known):
        return known if _is_near(picture, known, gray.shape) else picture
    common = picture and intersect_windows(picture, known)
    return common if common and _is_large(common, gray.shape) and not _is_near(common, known, gray.shape) else known


def _is_near(first: Window | None, second: Window | None, shape: tuple[int, ...]) -> bool:
    if first is None or second is None:
        return first == second
    sides = zip(first, second, shape, strict=True)
    return all(max(abs(a.start - b.start), abs(a.stop - b.stop)) <= _find_reach(length) for a, b, length in sides)


def _is_large(picture: Window, shape: tuple[int, ...]) -> bool:
    fractions = [(side.stop - side.start) / length for side, length in zip(picture, shape, strict=True)]
    return bool(min(fractions) >= _MIN_PICTURE and max(fractions) >= _MIN_SPAN)


def _is_centered(extent: slice, length: int) -> bool:
    return bool(abs(extent.start + extent.stop - length) <= 2 * _find_reach(length))


def _find_reach(length: int) -> int:
    """Return the pixels on each side of a seam that may be mixed, along an axis of this length."""
    return math.ceil(length / _PIXELS_PER_BLUR)


def _read_gray(frame: Frame) -> _Gray:
    """Return the brightness above black. Stretching it to 255, as `DecodedImage.gray` does, takes far longer."""
    black = frame.decoded.luma_range[0]
    luma = frame.decoded.luma(frame.size)
    return np.asarray(cv2.subtract(luma, np.full(1, black, np.float64)), np.uint8) if black else luma


def _sample(gray: _Gray) -> _Gray:
    """Return evenly spaced rows."""
    return gray[(2 * np.arange(_SAMPLES) + 1) * len(gray) // (2 * _SAMPLES)]


def _is_faded(gray: _Gray) -> bool:
    samples = _sample(gray)
    return bool(np.count_nonzero(samples >= _FADED) < samples.size / 100)


def _measure_fractions(flags: Mask) -> _Fractions:
    return np.asarray(flags.view(np.uint8).sum(0, np.uint8) / np.float32(_SAMPLES), np.float32)


class _Side:
    """One side of an image, as samples that run from there across it, [_SAMPLES, length].

    Each measure is an array with a fraction of the samples for every width that a bar could have: up to the middle, or
    up to the `width` of a known bar.
    """

    def __init__(self, samples: _Gray, width: int) -> None:
        self.length = samples.shape[1]
        self._gap = 2 * _find_reach(self.length) + 1  # pixels from one side of a seam to the other
        self._samples = samples[:, : max(width, self.length // 2) + 4 * self._gap]

    @cached_property
    def _levels(self) -> list[_Gray]:
        """The samples two and a half, one and a half and half a gap before each width, and the last two after it."""
        padded = cv2.copyMakeBorder(self._samples, 0, 0, 5 * self._gap // 2 + 1, 2 * self._gap, cv2.BORDER_REPLICATE)
        return [np.asarray(padded, np.uint8)[:, n * self._gap :][:, : self._samples.shape[1]] for n in range(5)]

    @cached_property
    def seam(self) -> _Fractions:
        """How much of the line at the end of the bar is a sharp step."""
        outer, step, inner = (cv2.absdiff(*pair) for pair in pairwise(self._levels[1:]))
        return _measure_fractions(cv2.subtract(step, cv2.max(cv2.add(outer, outer), inner)) > _MIN_STEP)

    @cached_property
    def not_black(self) -> _Fractions | None:
        """How much of the line before the end is unlike a black bar; None if the side itself is not black."""
        rim = np.sort(self._samples[:, : self._gap], axis=None)
        low, level, high = (int(rim[len(rim) * quarter // 4]) for quarter in (1, 2, 3))
        if level > _MAX_BLACK or high - low > _MAX_NOISE:
            return None
        # Compression leaves an echo of a bright picture beside the seam.
        offsets, echo = self._levels[2].astype(np.int16) - level, self._levels[3] // _ECHO_FRACTION
        # Noise leaves the middle of a line at that level, but the folds of a dark curtain do not.
        shaded = abs(_measure_fractions(offsets > echo + _MAX_SHADE) - _measure_fractions(offsets < -_MAX_SHADE))
        foreign = _measure_fractions(abs(offsets) > echo + _MIN_STEP + 2 * (high - low))
        return np.where(shaded > 0.5, shaded, foreign)

    @cached_property
    def not_blurred(self) -> _Fractions:
        """How much of the line before the end is unlike a blurred bar."""
        first, middle, last = self._levels[:3]
        return _measure_fractions(cv2.absdiff(cv2.addWeighted(first, 0.5, last, 0.5, 0), middle) > _MIN_STEP)

    def rate(self, is_black: bool) -> _Fractions:
        """Return how well each width fits a black or a blurred bar: 0 if it cannot be one; a seam raises the rate."""
        if (line := self.not_black if is_black else self.not_blurred) is None:
            return np.zeros(self._samples.shape[1], np.float32)
        area = line.cumsum() / np.arange(1, len(line) + 1, dtype=np.float32)
        is_possible = (line <= (_MAX_CROSSING if is_black else _MAX_FOREIGN)) & (area <= _MAX_FOREIGN)
        return np.asarray((2 + self.seam - line - 2 * area) * is_possible, np.float32)

    def choose_width(self, is_black: bool) -> int:
        """Return the most likely width of its bar; 0 if it has none."""
        if is_black and self.not_black is None:
            return 0
        rates = (self.rate(is_black) * (self.seam > _FAINT_SEAM / 2))[: self.length // 2 + 1]
        rates[: 0 if is_black else round(_MIN_BLURRED * self.length)] = 0
        if not (rough := int(rates.argmax())):
            return 0
        first = max(rough - self._gap, 0)
        steps = np.abs(np.diff(self._samples[:, first : rough + self._gap].astype(np.float32)))
        return first + 1 + int(np.sqrt(steps).sum(0).argmax())


def _read_sides(gray: _Gray, picture: Window, axis: int) -> list[tuple[_Side, int]]:
    """Return the two sides of an axis as far as they border on a picture, each with the width of its bar."""
    samples = np.ascontiguousarray(_sample(gray[picture[0]] if axis else gray[:, picture[1]].T))
    mirrored = np.asarray(cv2.flip(samples, 1), np.uint8)
    first, last = picture[axis].start, gray.shape[axis] - picture[axis].stop
    return [(_Side(samples, first), first), (_Side(mirrored, last), last)]


def _find_picture(gray: _Gray) -> Window | None:
    """Return the picture inside all bars that one image shows; those of one kind may lie within those of the other."""
    whole = rows, columns = slice(0, gray.shape[0]), slice(0, gray.shape[1])
    while inner := next(_propose_pictures(gray[rows, columns]), None):
        top, left = rows.start, columns.start
        moved = slice(top + inner[0].start, top + inner[0].stop), slice(left + inner[1].start, left + inner[1].stop)
        if not _is_large(moved, gray.shape):
            break
        rows, columns = moved
    return None if (rows, columns) == whole else (rows, columns)


def _propose_pictures(gray: _Gray) -> Iterator[Window]:
    """Yield the pictures inside the outermost bars of an image: black before blurred, four sides before two."""
    whole = slice(0, gray.shape[0]), slice(0, gray.shape[1])
    pairs = [[side for side, _ in _read_sides(gray, whole, axis)] for axis in (0, 1)]
    for is_black in True, False:
        choices = [[extent] for extent in whole]
        for (one, other), extents in zip(pairs, choices, strict=True):
            first = one.choose_width(is_black)
            last = first and other.choose_width(is_black)
            is_wide = last and _MIN_PAIR <= (first + last) / one.length <= 1 - _MIN_PICTURE
            if is_wide and max(one.seam[first], other.seam[last]) >= _CLEAR_SEAM / 2:  # other bars may take the rest
                extents.insert(0, slice(first, one.length - last))
        for rows, columns in product(*choices):
            picture, inside = (rows, columns), gray[rows, columns]
            axes = [axis for axis in (0, 1) if picture[axis].start]
            if axes and all(_is_pair(_read_sides(gray, picture, axis), is_black) for axis in axes):
                if min(inside.shape) < MIN_CROP or np.ptp(_sample(inside[2:-2, 2:-2])) <= _MIN_STEP:
                    return  # a plain card on a black table is no picture
                if is_black or _is_enlarged_copy(gray, picture):
                    yield picture


def _is_pair(sides: list[tuple[_Side, int]], is_black: bool) -> bool:
    """Whether two sides have bars. If these are equally wide, only one of their seams has to be clear."""
    fainter, clearer = sorted(side.seam[width] * (side.rate(is_black)[width] > 0) for side, width in sides)
    (side, first), (_, last) = sides
    is_centered = _is_centered(slice(first, side.length - last), side.length)
    return bool(fainter >= _FAINT_SEAM and (clearer if is_centered else fainter) >= _CLEAR_SEAM)


def _still_has_bars(gray: _Gray, picture: Window) -> bool:
    """Whether an image may have the bars of earlier ones. Black ones need no seam, unless something crosses it."""

    def is_black(side: _Side, width: int) -> bool:
        crossing = 1 if side.not_black is None else side.not_black[width]
        return bool(side.rate(is_black=True)[width] and crossing <= side.seam[width] + 1 / _SAMPLES)

    for sides in (_read_sides(gray, picture, axis) for axis in (0, 1) if picture[axis].start):
        if not all(starmap(is_black, sides)):
            is_smooth = all(side.rate(is_black=False)[width] for side, width in sides)
            if not (is_smooth and (max(side.seam[width] for side, width in sides) >= _FAINT_SEAM or _is_faded(gray))):
                return False
    return True


def _is_enlarged_copy(gray: _Gray, picture: Window) -> bool:
    """Whether the area around a picture is that picture again: enlarged about its center, blurred, perhaps darker."""
    width, height = size = network_size(gray.shape[1], gray.shape[0], _COPY_SIDE, 1, fewest=4)
    is_other = cv2.inRange(cv2.absdiff(gray, cv2.blur(gray, (7, 7))), (2 * _MIN_STEP,), (255,))  # such as subtitles
    is_other[picture] = 0
    is_other = cv2.morphologyEx(is_other, cv2.MORPH_CLOSE, np.ones((min(gray.shape) // 6 | 1,) * 2, np.uint8))  # logos
    is_other[picture] = 255
    is_bar = cv2.resize(is_other, size, interpolation=cv2.INTER_AREA) == 0
    along = 1 if picture[0].start else 0

    def read_bars(image: cv2.typing.MatLike) -> NDArray[np.float64]:
        """Return how the bars vary along their seams. Across them, any sky over a road is like itself enlarged."""
        means = (image * is_bar).sum(along, keepdims=True) / np.maximum(is_bar.sum(along, keepdims=True), 1)
        return np.asarray((image - means)[is_bar], np.float64)

    bars = read_bars(downscale(gray, size))
    if len(bars) < _COPY_SIDE or bars.std() < 1:
        return False
    # A little of the bars is easily like the picture by chance, as some tiles of a wall are.
    is_mostly_blurred = is_bar.mean() > 0.4 * (1 - gray[picture].size / gray.size)
    is_usual = is_mostly_blurred and all(map(_is_centered, picture, gray.shape))
    needed = _MIN_LIKENESS if is_usual else _MIN_UNUSUAL_LIKENESS
    stretched, stretch = downscale(gray[picture], size).astype(np.float32), np.divide(gray.shape, gray[picture].shape)
    for zoom in np.ones(2), *np.outer(_COPY_ZOOMS, stretch.max() / stretch[::-1]):
        matrix = np.column_stack([np.diag(zoom), np.array([width - 1, height - 1]) / 2 * (1 - zoom)])
        enlarged = cv2.warpAffine(stretched, matrix, size, borderMode=cv2.BORDER_REPLICATE)
        for copy in (read_bars(cv2.GaussianBlur(enlarged, (0, 0), blur)) for blur in _COPY_BLURS):
            if copy.std() >= 1 and np.corrcoef(copy, bars)[0, 1] >= needed:
                return True
    return False
