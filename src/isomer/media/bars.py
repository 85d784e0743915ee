"""Find the picture inside the black or blurred bars of a video.

Bars are a guess, and the networks never read what lies in them. So in doubt there are none. Bars are opposite, equally
wide, and end in straight, sharp seams. They are either pure black, which no filmed cloth or hall is, or an enlarged
copy of the picture. Subtitles and logos may lie in them, but no object.
"""

import logging
import math
from collections import deque
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import closing
from functools import cached_property
from itertools import islice, product

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window, touched_regions, window_size
from isomer.media.frame import Frame
from isomer.media.images.resize import downscale, network_size
from isomer.options.values import MIN_CROP

_log = logging.getLogger(__name__)

type _Gray = NDArray[np.uint8]

_MAX_WAITING, _MAX_WAITING_PIXELS = 96, 2**26  # frames for which new bars are on trial, and their pixels together
_SAMPLES = 64  # rows or columns that are read across each bar
_PIXELS_PER_BLUR = 480  # of a frame's side, for each pixel by which scaling may have softened a seam
_NOISE = 5  # levels by which compression changes a plain area
_FADED = 48  # level that no pixel reaches at the bottom of a fade
_CLEAR_SEAM, _FAINT_SEAM = 0.3, 0.15  # visible fraction of the clearer seam of a pair, and of the other
_MIN_BLACK, _MIN_BLURRED = 0.015, 0.08  # width of a bar, as a fraction of the frame's side
_MIN_LIT = 0.7  # fraction of the rim of a picture that is brighter than its black bars
_MIN_PICTURE = 0.2  # area of the picture as a fraction of the frame, for each pair of bars
_MAX_STROKE, _MAX_TEXT = 0.022, 0.1  # of a subtitle's strokes and lines, as fractions of the frame's shorter side
_MAX_LOGO = 0.25  # height of a logo, as a fraction of the frame's
_COPY_SIDE = 40  # bars are compared with the picture in an image of about this many pixels squared
_COPY_ZOOMS, _COPY_BLURS = (1, 1.1, 1.2, 1.35, 1.5, 1.75, 2), (0.7, 1.5, 3)  # that are tried; blurs in its pixels
_MIN_LIKENESS = 0.88  # correlation of blurred bars with the enlarged picture


class _Brightness:
    """The brightness of a frame above black. Most frames need only its samples, so the rest is read on demand."""

    def __init__(self, frame: Frame) -> None:
        self._luma, self._black = frame.decoded.luma(frame.size), frame.decoded.luma_range[0]
        self.shape, self.size = self._luma.shape, self._luma.size

    @cached_property
    def pixels(self) -> _Gray:
        """All pixels. Stretching them to 255, as `DecodedImage.gray` does, would take far longer."""
        return self._subtract_black(self._luma)

    @cached_property
    def sides(self) -> list[tuple[_Gray, _Gray]]:
        """For each axis, samples that run across the image from both of its ends, [_SAMPLES, length]."""
        columns = cv2.transpose(self._luma.take(_spread_samples(self.shape[1]), 1))
        samples = map(self._subtract_black, (np.asarray(columns, np.uint8), _sample(self._luma)))
        return [(side, np.asarray(cv2.flip(side, 1), np.uint8)) for side in samples]

    def _subtract_black(self, luma: _Gray) -> _Gray:
        return np.asarray(cv2.subtract(luma, np.full(1, self._black, np.float64)), np.uint8) if self._black else luma


def mark_bars[AnyFrame: Frame](
    frames: Iterable[AnyFrame], known: Sequence[Window | None] = (), *, waits: bool = True
) -> Iterator[AnyFrame]:
    """Yield the frames of a video, each with its `picture`: the rows and columns inside its bars.

    Bars last for as long as their seams show, or until an object enters them. New bars are on trial for some frames,
    which wait: if an object enters meanwhile, none of them has bars.

    Args:
        frames: Frames of the video.
        known: Pictures of the first frames, from a run that was stopped.
        waits: Whether frames may be held back. If not, new bars count at once.
    """
    frames = iter(frames)
    seams: Window | None = None  # they go on after an object has entered, so that the same bars do not begin again
    picture: Window | None = None
    for frame, picture in zip(islice(frames, len(known)), known, strict=False):
        seams = picture or _follow_seams(_Brightness(frame), seams)
        yield _mark(frame, picture)

    waiting, trial = deque[AnyFrame](), 0  # the number of frames that are left of the trial
    for frame in frames:
        gray = _Brightness(frame)
        max_waiting = min(_MAX_WAITING, _MAX_WAITING_PIXELS // gray.size) if waits else 0
        shown = _follow_seams(gray, seams) if frame.input_alpha is None else None  # transparent pixels look black
        if shown != seams:
            if seams:  # without earlier seams, the waiting frames are those of a fade to the new bars
                yield from _release(waiting, picture if len(waiting) > 1 else None)
            seams, picture, trial = shown, shown, max_waiting
        if picture and _is_entered(gray, picture):
            picture = None
        waiting.append(frame)
        must_wait = trial > 0 if picture else not seams and _is_blank(gray)
        trial -= 1
        del frame, gray  # large frames fill the memory
        yield from _release(waiting, picture, keep=max_waiting if must_wait else 0)
    yield from _release(waiting, picture if len(waiting) > 1 else None)


def report_bars[AnyFrame: Frame](frames: Generator[AnyFrame], name: str) -> Generator[AnyFrame]:
    """Yield the frames of a video, and log one line at the first that has bars."""
    with closing(frames):
        for frame in frames:
            if picture := frame.picture:
                log_bars(name, frame.index, picture)
            yield frame
            del frame  # large frames fill the memory
            if picture:
                break
        yield from frames


def log_bars(name: str, index: int, picture: Window) -> None:
    """Tell the user that a video has bars, given the first frame with them."""
    message = "%s: has bars from frame %d on, so only the %dx%d pixels inside are segmented; bars=False turns that off"
    _log.info(message, name, index, *window_size(picture))


def has_blurred_bars(frame: Frame) -> bool:
    """Whether a frame has bars that are not black, and so show its surroundings once more."""
    if frame.picture is None:
        return False
    samples = [side[:, :width] for side, width in _read_bars(_Brightness(frame), frame.picture)]
    return bool(samples and np.median(np.hstack(samples)) >= _NOISE)


def _mark[AnyFrame: Frame](frame: AnyFrame, picture: Window | None) -> AnyFrame:
    return frame if frame.picture == picture else frame.replace(picture=picture)


def _release[AnyFrame: Frame](waiting: deque[AnyFrame], picture: Window | None, keep: int = 0) -> Iterator[AnyFrame]:
    while len(waiting) > keep:
        yield _mark(waiting.popleft(), picture)


def _spread_samples(length: int) -> NDArray[np.intp]:
    """Return evenly spaced positions along an axis of this length."""
    return (2 * np.arange(_SAMPLES) + 1) * length // (2 * _SAMPLES)


def _sample(pixels: _Gray) -> _Gray:
    """Return evenly spaced rows."""
    return pixels[_spread_samples(len(pixels))]


def _is_blank(gray: _Brightness) -> bool:
    """Whether an image is too dark or too plain to show seams, as in a fade or a flash."""
    samples = gray.sides[1][0]
    return bool(samples.max() < _FADED or np.ptp(samples) <= 2 * _NOISE)


def _find_gap(length: int) -> int:
    """Return the pixels from one side of a seam to the other, along an axis of this length."""
    return 2 * math.ceil(length / _PIXELS_PER_BLUR) + 1


def _read_bars(gray: _Brightness, picture: Window) -> Iterator[tuple[_Gray, int]]:
    """Yield the side of each bar around a picture, with the bar's width."""
    for axis, extent in enumerate(picture):
        if extent.start:
            yield from zip(gray.sides[axis], (extent.start, gray.shape[axis] - extent.stop), strict=True)


def _measure_seams(side: _Gray) -> NDArray[np.float32]:
    """Return the fraction of the samples that have a sharp step, for each width of a bar up to the middle."""
    gap, count = _find_gap(side.shape[1]), side.shape[1] // 2 + 1
    padded = cv2.copyMakeBorder(side, 0, 0, 3 * gap // 2 + 1, 2 * gap, cv2.BORDER_REPLICATE)
    changes = cv2.absdiff(padded[:, : count + 2 * gap], padded[:, gap : count + 3 * gap])
    outer, step, inner = (changes[:, start : start + count] for start in (0, gap, 2 * gap))
    is_seam = cv2.subtract(step, cv2.max(cv2.add(outer, outer), inner)) > _NOISE
    return np.asarray(is_seam.view(np.uint8).sum(0, np.uint8) / np.float32(_SAMPLES), np.float32)


def _is_black(gray: _Brightness, picture: Window) -> bool:
    return all(np.mean(side[:, :width] < _NOISE) > 0.6 for side, width in _read_bars(gray, picture))


def _is_smooth(gray: _Brightness, picture: Window) -> bool:
    """Whether most samples show no detail just outside a picture."""
    for side, width in _read_bars(gray, picture):
        gap = _find_gap(side.shape[1])
        near, middle, far = (side[:, max(width - steps * gap, 0)].astype(int) for steps in (1, 2, 3))
        if np.mean(abs(near + far - 2 * middle) <= _NOISE) < 0.5:
            return False
    return True


def _follow_seams(gray: _Brightness, seams: Window | None) -> Window | None:
    """Return the picture between the seams of an image, given that of the image before."""
    if seams and ((is_black := _is_black(gray, seams)) or _is_smooth(gray, seams)):
        pairs = np.reshape([_measure_seams(side)[width] for side, width in _read_bars(gray, seams)], (-1, 2))
        visible = pairs.max(1) if is_black else pairs.mean(1)  # any scene may have one line there
        if visible.min() >= _FAINT_SEAM or _is_blank(gray):
            return seams
    for picture in product(_propose_extents(gray, 0), _propose_extents(gray, 1)):
        if _has_bars(gray, picture):
            return picture
    return None


def _propose_extents(gray: _Brightness, axis: int) -> list[slice]:
    """Return what lies between the outermost pair of seams along an axis, if it has any, and then the whole axis."""
    length, sides = gray.shape[axis], gray.sides[axis]
    seams = np.array([_measure_seams(side) for side in sides])
    seams = np.asarray(cv2.dilate(seams, np.ones((1, 3), np.uint8)))  # rounding makes two bars a little unequal
    is_pair = (seams.min(0) >= _FAINT_SEAM) & (seams.max(0) >= _CLEAR_SEAM)
    is_pair[: math.ceil(_MIN_BLACK * length)] = False
    if not is_pair.any():
        return [slice(0, length)]
    gap, widths = _find_gap(length), []
    start = max(int(is_pair.argmax()) - gap, 0)
    for side in sides:  # the exact width is at the largest step
        steps = np.abs(np.diff(side[:, start : start + 3 * gap].astype(np.float32)))
        widths.append(start + 1 + int(np.sqrt(steps).sum(0).argmax()))
    return [slice(widths[0], length - widths[1]), slice(0, length)]


def _has_bars(gray: _Brightness, picture: Window) -> bool:
    """Whether all that is around a picture is black, or its blurred copy."""
    widths = [extent.start / length for extent, length in zip(picture, gray.shape, strict=True) if extent.start]
    if not widths:
        return False
    inside = gray.pixels[picture]
    if min(inside.shape) < MIN_CROP or inside.size < _MIN_PICTURE * len(widths) * gray.size:
        return False
    inside = inside[2:-2, 2:-2]
    if np.ptp(_sample(inside)) <= _NOISE:  # a plain card is no picture
        return False
    if _is_black(gray, picture):  # an object before black does not fill its box
        rim = np.concatenate([inside[0], inside[-1], inside[:, 0], inside[:, -1]])
        return bool(min(widths) >= _MIN_BLACK and np.mean(rim >= _NOISE) >= _MIN_LIT)
    return min(widths) >= _MIN_BLURRED and _is_smooth(gray, picture) and _is_enlarged_copy(gray, picture)


def _grow(picture: Window, margin: int) -> Window:
    rows, columns = (slice(max(extent.start - margin, 0), extent.stop + margin) for extent in picture)
    return rows, columns


def _find_things(gray: _Brightness, picture: Window) -> _Gray:
    """Return 1 on whatever lies in the bars, and 0 elsewhere."""
    pixels, gap = gray.pixels, _find_gap(min(gray.shape))
    is_black = _is_black(gray, picture)
    contrast = pixels if is_black else cv2.absdiff(pixels, cv2.blur(pixels, (2 * gap - 1, 2 * gap - 1)))
    things = (contrast > 2 * _NOISE).view(np.uint8)
    things[_grow(picture, gap)] = 0
    if is_black:
        return things
    line = np.ones((round(_MAX_TEXT * min(gray.shape)) | 1,) * 2, np.uint8)
    return np.asarray(cv2.morphologyEx(things, cv2.MORPH_CLOSE, line), np.uint8)  # only their outlines are sharp


def _is_entered(gray: _Brightness, picture: Window) -> bool:
    """Whether there is more in the bars than subtitles and logos: something tall, or something from the picture."""
    things, side = _find_things(gray, picture), min(gray.shape)
    if not things.any():
        return False
    stroke = max(round(_MAX_STROKE * side), 4)
    boxes = cv2.connectedComponentsWithStats(things)[2][1:]
    is_tall = (boxes[:, cv2.CC_STAT_HEIGHT] > _MAX_LOGO * gray.shape[0]) & (boxes[:, cv2.CC_STAT_WIDTH] > 2 * stroke)
    is_at_seam = np.zeros(gray.shape, bool)
    is_at_seam[_grow(picture, _find_gap(side) + 1)] = True
    crossing = touched_regions(things > 0, is_at_seam).view(np.uint8)
    is_thick = cv2.erode(crossing, np.ones((stroke, stroke), np.uint8))
    crossing[_grow(picture, round(_MAX_TEXT * side))] = 0  # what is left reaches further than a line of text
    return bool(is_tall.any() or is_thick.any() or crossing.any())


def _is_enlarged_copy(gray: _Brightness, picture: Window) -> bool:
    """Whether the area around a picture is that picture again: enlarged about its center, blurred, perhaps darker."""
    width, height = size = network_size(gray.shape[1], gray.shape[0], _COPY_SIDE, 1, fewest=4)
    is_other = 255 * _find_things(gray, picture)
    is_other[picture] = 255
    is_bar = cv2.resize(is_other, size, interpolation=cv2.INTER_AREA) == 0
    along = 1 if picture[0].start else 0

    def read_bars(image: cv2.typing.MatLike) -> NDArray[np.float64]:
        """Return how the bars vary along their seams. Across them, any sky over a road is like itself enlarged."""
        means = (image * is_bar).sum(along, keepdims=True) / np.maximum(is_bar.sum(along, keepdims=True), 1)
        return np.asarray((image - means)[is_bar], np.float64)

    bars, inside = read_bars(downscale(gray.pixels, size)), gray.pixels[picture]
    # A little of the bars is easily like the picture by chance, as some tiles of a wall are.
    if is_bar.mean() < 0.4 * (1 - inside.size / gray.size) or bars.std() < 1:
        return False
    stretched, stretch = downscale(inside, size).astype(np.float32), np.divide(gray.shape, inside.shape)
    for zoom in np.ones(2), *np.outer(_COPY_ZOOMS, stretch.max() / stretch[::-1]):
        matrix = np.column_stack([np.diag(zoom), np.array([width - 1, height - 1]) / 2 * (1 - zoom)])
        enlarged = cv2.warpAffine(stretched, matrix, size, borderMode=cv2.BORDER_REPLICATE)
        for copy in (read_bars(cv2.GaussianBlur(enlarged, (0, 0), blur)) for blur in _COPY_BLURS):
            if copy.std() >= 1 and np.corrcoef(copy, bars)[0, 1] >= _MIN_LIKENESS:
                return True
    return False
