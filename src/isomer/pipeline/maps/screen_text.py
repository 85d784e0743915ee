"""Pages of text in screen recordings, which the networks would take for the main object."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Probability

_MIN_PAPER = 0.3  # fraction of the frame that has exactly one color, as nothing before a camera has
_INK = 24  # difference from that color, in levels of 255, above which a pixel is of text or of a picture
_STROKE = 0.06  # fraction of the shorter side; what is thicker is a picture
_LINES = 4  # a page has this many lines, and a line is this many times as wide as high


def leave_out_page(probability: Probability, image: NDArray[np.uint8]) -> Probability:
    """Return the map of an RGB image; of a page of text, only what lies in its pictures."""
    page = find_page(image)
    return probability if page is None else probability * resize_map((~page).astype(np.float32), *probability.shape)


def find_page(image: NDArray[np.uint8]) -> Mask | None:
    """Return all of an RGB image but its pictures, if it is a page with lines of text; otherwise None."""
    colors, counts = np.unique(cv2.cvtColor(image[::8, ::8], cv2.COLOR_RGB2RGBA).view(np.uint32), return_counts=True)
    if counts.max() < _MIN_PAPER * counts.sum():
        return None
    paper = colors[[counts.argmax()]].view(np.uint8)[:3].astype(float)
    ink = ~opencv.in_range(image, paper - _INK, paper + _INK)
    side = 2 * round(_STROKE * min(ink.shape) / 2) + 1
    thick = cv2.morphologyEx(ink, cv2.MORPH_OPEN, np.ones((side, side), np.uint8), borderValue=0)
    pictures = np.zeros_like(ink)
    for outline in cv2.findContours(thick, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]:
        cv2.fillConvexPoly(pictures, cv2.convexHull(outline), 255)  # with the white shirt before a white page
    is_page = cv2.dilate(pictures, np.ones((side, side), np.uint8)) == 0
    words = cv2.morphologyEx(ink * is_page, cv2.MORPH_CLOSE, np.ones((1, side), np.uint8))
    _, _, widths, heights, areas = cv2.connectedComponentsWithStats(words)[2][1:].T
    is_line = widths >= _LINES * heights
    return is_page if is_line.sum() >= _LINES and 2 * areas[is_line].sum() > areas.sum() else None
