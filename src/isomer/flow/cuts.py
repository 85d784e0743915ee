"""Find the cuts of a video, and its blank and repeated frames. A flash, a fade or a quick pan is no cut."""

from collections import deque
from collections.abc import Iterable, Iterator
from itertools import chain, islice
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage, as_decoded
from isomer.media.images.yuv import halve

_MAX_COLOR_DISTANCE = 0.2
"""Largest Bhattacharyya distance between the color histograms of two frames that show the same in the same light.

Neighboring frames of six DAVIS sequences stay below 0.06, frames four apart below 0.14; the first frames of 14 videos
are 0.29 or more apart.
"""
_MIN_CORRELATION = 0.4
"""Smallest correlation of the local contrast of two frames that show the same in another light."""
_MAX_FLASH = 4  # frames; a longer flash is recognized only if the scene remains visible
_MIN_UNREST = 0.4  # change between the frames beside a step of a fast movement, as a fraction of that step
_SIDE, _STRIP = 48, 10  # in pixels: of the images in which a common part is sought, and the width of that
_MIN_FIT = 0.7  # correlation of such a part
_SMEARED_DETAIL = 5  # levels; a picture that a pan has smeared has less detail along the pan, and more across it
_MIN_SMEAR = 3  # factor between these two
_BLANK_RANGE = 8  # levels by which noise and compression vary the thumbnail of a flat color
_FADED_RANGE = 64  # levels below which a histogram has too few bins to tell scenes apart
_BLOCK = 4  # side of the squares of pixels whose means are compared
_MAX_NOISE = 3  # levels by which compression changes these means in a repeated frame


class _Thumbnail(NamedTuple):
    image: NDArray[np.uint8]  # RGB [96, 96, 3]
    histogram: NDArray[np.float32]


def find_cuts(frames: Iterable[Frame]) -> list[int]:
    """Return the positions of the frames that start a shot, except the first."""
    starts: dict[int, int] = {}
    for shot, position, _ in split_into_shots(frames):
        starts.setdefault(shot, position)
    return list(starts.values())[1:]


def split_into_shots[AnyFrame: Frame](frames: Iterable[AnyFrame]) -> Iterator[tuple[int, int, AnyFrame]]:
    """Yield (shot, position, frame) for every frame; a new shot starts at every cut.

    There is a cut where both the colors and the shapes change, unless the frame is brighter and the scene soon returns,
    or the change is a step of a fast movement. Only then are later frames read ahead. Blank frames never start a shot:
    the frames around them are compared. But a frame of another size always does: the bars around it have changed.
    """
    remaining = ((position, frame, _create_thumbnail(frame.decoded)) for position, frame in enumerate(frames))
    upcoming: deque[tuple[int, AnyFrame, _Thumbnail]] = deque()
    shot, earlier, previous, size = 0, None, None, None

    def read_ahead(count: int) -> Iterator[_Thumbnail]:
        upcoming.extend(islice(remaining, max(count - len(upcoming), 0)))
        yield from (later for *_, later in islice(upcoming, count))

    while item := (upcoming.popleft() if upcoming else next(remaining, None)):
        position, frame, thumbnail = item
        if position and frame.size != size:
            shot, earlier, previous = shot + 1, None, None
        size = frame.size
        if _is_flat(thumbnail.image):
            pass
        elif previous is None or _shows_the_same(previous, thumbnail):
            earlier, previous = previous, thumbnail
        elif _is_flash(previous, thumbnail, read_ahead(_MAX_FLASH)):
            pass
        elif _is_movement(earlier, previous, thumbnail, read_ahead(1)):
            earlier, previous = previous, thumbnail
        else:
            shot, earlier, previous = shot + 1, None, thumbnail
        yield shot, position, frame


def is_blank(image: DecodedImage | NDArray[np.uint8]) -> bool:
    """Whether an RGB image [H, W, 3] is one flat color, such as a black leader or the end of a fade."""
    image = as_decoded(image)
    return _is_flat(_shrink(image, 8)) and _is_flat(_shrink(image))  # the first decides most frames in little time


def is_repeated(first: NDArray[np.uint8], second: NDArray[np.uint8]) -> bool:
    """Whether two RGB images or planes of one size differ only by the noise of compression."""
    if cv2.norm(first[::16], second[::16], cv2.NORM_INF) > 8 * _MAX_NOISE:  # decides most frames in little time
        return False
    middle = len(first) // (2 * _BLOCK) * _BLOCK
    strip = slice(middle, middle + 16 * _BLOCK)  # decides most frames of somebody who talks
    return _has_same_means(first[strip], second[strip]) and _has_same_means(first, second)


def is_repeated_frame(first: Frame, second: Frame) -> bool:
    """Whether two frames differ only by the noise of compression."""
    planes, others = first.decoded.planes, second.decoded.planes
    return (
        first.size == second.size and len(planes) == len(others) and all(map(is_repeated, planes, others, strict=False))
    )


def _has_same_means(first: NDArray[np.uint8], second: NDArray[np.uint8]) -> bool:
    size = (max(1, first.shape[1] // _BLOCK), max(1, first.shape[0] // _BLOCK))
    first_means, second_means = (cv2.resize(image, size, interpolation=cv2.INTER_AREA) for image in (first, second))
    return cv2.norm(first_means, second_means, cv2.NORM_INF) <= _MAX_NOISE


def _is_flat(thumbnail: NDArray[np.uint8]) -> bool:
    return all(np.ptp(channel) <= _BLANK_RANGE for channel in cv2.split(thumbnail))


def _shrink(image: DecodedImage, side: int = 96) -> NDArray[np.uint8]:
    return halve(image.sample((2 * side, 2 * side)))


def _create_thumbnail(image: DecodedImage) -> _Thumbnail:
    small = _shrink(image)
    histogram = cv2.calcHist([small], [0, 1, 2], None, [8, 8, 8], [0, 256] * 3)
    return _Thumbnail(small, opencv.gaussian_blur(histogram.astype(np.float32).reshape(8, 64), (3, 3), 0))


def _shows_the_same(first: _Thumbnail, second: _Thumbnail) -> bool:
    if not _has_same_colors(first, second):
        return _correlate(first.image, second.image) >= _MIN_CORRELATION
    # At the bottom of a fade all scenes have the same colors. Motion alone rarely makes them this different.
    is_faded = max(np.ptp(first.image), np.ptp(second.image)) < _FADED_RANGE
    return not is_faded or _correlate(first.image, second.image) >= _MIN_CORRELATION / 2


def _is_flash(before: _Thumbnail, now: _Thumbnail, later: Iterable[_Thumbnail]) -> bool:
    return bool(now.image.mean() > before.image.mean()) and any(_has_same_colors(before, other) for other in later)


def _is_movement(earlier: _Thumbnail | None, before: _Thumbnail, now: _Thumbnail, later: Iterable[_Thumbnail]) -> bool:
    """Whether the camera pans or somebody passes the lens. A logo stays over a cut too, but a cut comes out of calm."""
    needed = _MIN_UNREST * cv2.norm(before.image, now.image, cv2.NORM_L1)
    beside = chain([(before, earlier)] if earlier else [], ((now, other) for other in later))
    if _has_part_in_common(before.image, now.image):
        return any(cv2.norm(one.image, other.image, cv2.NORM_L1) > needed for one, other in beside)
    # A quicker pan leaves no part that could be recognized, but it smears the picture.
    return any(
        _is_smeared(one.image) and cv2.norm(one.image, other.image, cv2.NORM_L1) > needed for one, other in beside
    )


def _is_smeared(thumbnail: NDArray[np.uint8]) -> bool:
    """Whether a thumbnail has hardly any detail along one direction, and much more across it."""
    gray = thumbnail.mean(axis=2, dtype=np.float32)

    def measure(y: int, x: int) -> float:
        bends = np.roll(gray, (y, x), (0, 1)) + np.roll(gray, (-y, -x), (0, 1)) - 2 * gray
        return float(np.abs(bends[2:-2, 2:-2]).mean())

    pairs = (sorted((measure(y, x), measure(x, -y))) for y, x in ((0, 2), (2, 2)))
    return any(along < _SMEARED_DETAIL and across > max(_MIN_SMEAR * along, _SMEARED_DETAIL) for along, across in pairs)


def _has_part_in_common(first: NDArray[np.uint8], second: NDArray[np.uint8]) -> bool:
    """Whether a strip of one thumbnail is anywhere in another. Dark margins are left out, be they bars or not."""
    x, y, width, height = cv2.boundingRect((cv2.max(first, second).max(axis=2) > 2 * _BLANK_RANGE).astype(np.uint8))
    if min(width, height) < 3:
        return False
    inside = np.s_[y + 1 : y + height - 1, x + 1 : x + width - 1]
    one, other = (_local_contrast(image[inside], _SIDE) for image in (first, second))
    for source, target in (one, other), (other, one), (one.T, other.T), (other.T, one.T):
        for left in 0, (_SIDE - _STRIP) // 2, _SIDE - _STRIP:
            strip = np.ascontiguousarray(source[4:-4, left : left + _STRIP])
            is_plain = min(strip.std(0).mean(), strip.std(1).mean()) < 1  # a wall or a horizon fits everywhere
            if not is_plain and cv2.matchTemplate(target.copy(), strip, cv2.TM_CCOEFF_NORMED).max() > _MIN_FIT:
                return True
    return False


def _has_same_colors(first: _Thumbnail, second: _Thumbnail) -> bool:
    return cv2.compareHist(first.histogram, second.histogram, cv2.HISTCMP_BHATTACHARYYA) <= _MAX_COLOR_DISTANCE


def _correlate(first: NDArray[np.uint8], second: NDArray[np.uint8]) -> float:
    """Return the correlation of the local contrast of two thumbnails, which light hardly changes.

    Margins that are equal in both are left out: black bars would make any two scenes alike.
    """
    x, y, width, height = cv2.boundingRect((cv2.absdiff(first, second).max(axis=2) > 1).astype(np.uint8))
    if min(width, height) < 3:
        return 1.0
    a, b = (_local_contrast(image[y + 1 : y + height - 1, x + 1 : x + width - 1]) for image in (first, second))
    return float((a * b).sum() / max(np.linalg.norm(a) * np.linalg.norm(b), 1e-6))


def _local_contrast(image: NDArray[np.uint8], side: int = 24) -> NDArray[np.float32]:
    gray = cv2.resize(image.mean(axis=2, dtype=np.float32), (side, side), interpolation=cv2.INTER_AREA)
    detail = gray - cv2.GaussianBlur(gray, (0, 0), 2)
    contrast = np.sign(detail) * np.sqrt(np.abs(detail))  # so that a few strong edges do not decide
    return np.asarray(contrast - contrast.mean(), np.float32)
