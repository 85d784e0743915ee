"""The flaws that a click may mean, the likeliest first.

One point tells SAM 2 little, and its answers range from a button to the whole background. So it is asked in close-ups
of several sizes, and the regions of the clicked color are proposals too. The first flaw has the pixels on which the
plausible proposals agree, unless the tracker is much surer of them than of the clicked one. `benchmarks/meanings.py`
measures that, and fits the weights of the proposals.
"""

import math
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.color_evidence import ColorModel, compare_colors, is_gap, measure_edge, raise_contrast
from isomer.corrections.layers import FAINT, Layers
from isomer.corrections.parts import RIM, SCRAP, find_scraps, grow, prolong, select_touching, surround
from isomer.masks import Logits, Mask, Window, find_window, iou, label_mask, touched_regions
from isomer.media.images.resize import downscale
from isomer.objects.geometry import (
    Box,
    Point,
    cell_at,
    coverage,
    depth_in,
    distance_to,
    draw_box,
    draw_points,
    largest_region,
    spread_points,
)
from isomer.runtime.networks.sam2 import SMALL_SIDE, Sam2
from isomer.tracking.close_up import CloseUp

SPOT = 4
"""Pixels by which a click may miss a flaw, and that it changes if nothing is found there."""

_VIEWS = 0.035, 0.06, 0.125, 0.275  # half the sides of the close-ups, as fractions of the frame's diagonal
_AWAY = 0.022, 0.035, 0.035, 0.035  # distance from the click at which each takes the mask to be right, in that unit
_TOLERANCES = 2.5, 4, 7, 12, 20, 32  # distances in CIELAB up to which a color is the clicked one
_END_TOLERANCE = 20  # the same at the ends of a thin flaw
_MIN_COLOR_AREA = 60  # pixels of a region of one color; less is a blot of some texture
_COLOR_WEIGHT = 0.5  # of the evidence of colors, which one point gives less surely than a corrected flaw
_USUAL_AREA = 0.001  # of a flaw, as a fraction of the square of the frame's diagonal
_CENTRAL = 0.8  # depth of a click in a flaw, as a fraction of the largest, from which on it is in the middle
_PIXEL_WEIGHTS = 0.9, 0.55, -1.5  # of the votes of all proposals, of SAM 2's alone, and of a pixel's remoteness
_TRACKER_WEIGHTS = 0.35, -0.6  # of the tracker's doubt of a pixel, and of how much surer it is than at the click
_NO_DOUBT = 3.7  # logit from which on the tracker has no doubt. Surer pixels are no safer: it misses whole arms
_DISSENT = 0.03  # fraction that is added to the votes on both sides, so that none is certain
_BLUR = 2  # deviation in pixels of the blur of the votes
_LOW_LEVEL = -2  # evidence, as a logit, that the pixels of a larger flaw than the likely one need
_LEFT_OUT = 1 / 3, 1 / 2, 2 / 3  # fractions of the likely pixels, the least sure ones, that smaller flaws lack
_MIN_PIECE = 40  # pixels from which on a piece of an object counts
_SAME_FLAW = 0.5  # IoU from which on two proposals are one meaning
_MAX_FLAWS = 5


class Traits(NamedTuple):
    """What makes a proposal plausible, or the weights of that."""

    centrality: float  # of the click in it, from 0 to `_CENTRAL`
    edge: float  # fraction of its outline that is an edge of colors or of the mask
    is_attached: float  # whether it borders on the outline of the mask
    is_cut_off: float  # whether it reaches the border of its close-up
    has_gap: float  # whether the click is on the background that shows through it
    smallness: float  # square of the logarithm of its area in `_USUAL_AREA`, if it is smaller
    doubtful_size: float  # that logarithm if it is larger, times the fraction of its outline that is no edge
    loss: float  # fraction of the mask that it removes


WEIGHTS = Traits(
    centrality=6.9,
    edge=2.5,
    is_attached=1.0,
    is_cut_off=-1.0,
    has_gap=-1.3,
    smallness=-0.6,
    doubtful_size=-2.0,
    loss=-1.7,
)


class Proposal(NamedTuple):
    """Pixels that a click may change."""

    mask: Mask
    traits: Traits
    is_color: bool


class FlawSearch:
    """Proposes the flaws at a point.

    Args:
        image: RGB image of the frame, uint8 [H, W, 3].
        layers: The frame as the user sees it.
        point: The point.
        adds: Whether it adds, and not removes.

    Attributes:
        near: The pixels within `SPOT` of the point that can change. Without any, there is nothing to propose.
    """

    def __init__(self, image: NDArray[np.uint8], layers: Layers, point: Point, adds: bool) -> None:
        self._image, self._point, self._adds = image, point, adds
        self._shown = shown = layers.main_mask if adds else layers.mask
        # A flaw of the solid mask does not spread along the faint rim of the rest.
        removes_faint = not adds and not shown[cell_at(point, shown.shape)]
        self._changeable = changeable = layers.probability >= FAINT if removes_faint else shown != adds
        self._certainty = layers.measure_certainty(adds)
        self._small = downscale(image, (shown.shape[1], shown.shape[0]))
        self._diagonal = math.hypot(*shown.shape)
        self._clicked = draw_points([point], shown.shape, 1)
        self.near = grow(self._clicked, SPOT) & changeable
        self._is_hit = bool(changeable[self._clicked].all())
        self._spot = self._clicked if self._is_hit else self.near

    @cached_property
    def _distances(self) -> NDArray[np.float32]:
        """How far the color of each pixel is from the clicked one."""
        return compare_colors(self._small, self._spot)

    def propose(self, sam: Sam2) -> list[Proposal]:
        """Return SAM 2's proposals in all close-ups, and the regions of the clicked color in the widest."""
        proposals: list[Proposal | None] = []
        for view, away in zip(_VIEWS, _AWAY, strict=True):
            window = surround(self._clicked, view * self._diagonal)
            inside = draw_box(window, self._shown.shape)
            border = inside & grow(~inside, RIM + 1)
            proposals += [self._describe(pixels, border) for pixels in self._ask(sam, window, away)]
        proposals += [self._describe(pixels, border, is_color=True) for pixels in self._list_color_regions(inside)]
        return [proposal for proposal in proposals if proposal]

    def _ask(self, sam: Sam2, window: Box, away: float) -> Iterator[Mask]:
        """Yield SAM 2's answers in one close-up: the thing at the point, and what the object gains or loses by it."""
        shown, point, adds = self._shown, self._point, self._adds
        inside = draw_box(window, shown.shape)
        right = inside & ~grow(self._clicked, away * self._diagonal)
        on_object = spread_points(shown & right, 3)

        close_up = CloseUp(sam, raise_contrast(self._image, self._small[inside]), window, shown.shape, SMALL_SIDE)
        answers: list[Logits] = [candidate.logits for candidate in close_up.decode([point], on_object)]
        if on_object and adds:
            answers += [candidate.logits for candidate in close_up.decode([point, *on_object])]
        elif on_object:
            answers += [-candidate.logits for candidate in close_up.decode(on_object, [point])]

        # What is missing has the colors of the object, and what is too much those of the background or of the point.
        part = find_window(inside)
        like, unlike = [(shown == adds)[part], self.near[part]], (right & (shown != adds))[part]
        colors = ColorModel(self._small[part], like, unlike).weigh(self._small[part], unlike.shape)
        for logits in answers:
            pixels = np.zeros_like(shown)
            pixels[part] = logits[part] + _COLOR_WEIGHT * colors > 0
            yield pixels

    def _list_color_regions(self, inside: Mask) -> Iterator[Mask]:
        """Yield the regions of the clicked color within some pixels, from the purest on, with their small holes."""
        for tolerance in _TOLERANCES:
            region = touched_regions(inside & self._changeable & (self._distances < tolerance), self._spot)
            if (area := np.count_nonzero(region)) >= _MIN_COLOR_AREA:
                yield region | find_scraps(self._changeable & ~region, region, SCRAP * area)

    def _describe(self, pixels: Mask, border: Mask, is_color: bool = False) -> Proposal | None:
        """Return the proposal for those of some pixels that can change and touch the point, if there are any."""
        mask = touched_regions(pixels & self._changeable, self._spot)
        if not mask.any():
            return None
        part = find_window(mask, 4 * RIM)
        differs, spot, changeable = mask[part], self._spot[part], self._changeable[part]
        # Rims are cut off, unless the flaw is as thin as they are.
        trimmed = (select_touching(differs, spot, self._shown[part] & ~differs, rim) for rim in range(RIM, -1, -1))
        mask[part] = flaw = next(each for each in trimmed if each.any())

        depth = depth_in(flaw)
        size = math.log(np.count_nonzero(flaw) / self._diagonal**2 / _USUAL_AREA)
        edge = measure_edge(self._small[part], flaw, changeable)
        traits = Traits(
            centrality=min(float(depth[spot].max() / depth.max()), _CENTRAL),
            edge=edge,
            is_attached=coverage(~changeable, grow(flaw, RIM + 1) & ~flaw) > 0.02,
            is_cut_off=bool((flaw & border[part]).any()),
            has_gap=not self._adds and is_gap(self._distances[part], flaw, ~self._shown[part]),
            smallness=min(size, 0) ** 2,
            doubtful_size=max(size, 0) * (1 - edge),
            loss=coverage(mask, self._shown),
        )
        return Proposal(mask, traits, is_color)

    def rank(self, proposals: Sequence[Proposal], weights: Traits = WEIGHTS) -> list[Mask]:
        """Return the different flaws: the likely pixels, fewer and more of them, then the best single proposals."""
        if not proposals:
            return []
        part = find_window(np.any([proposal.mask for proposal in proposals], 0), 3 * _BLUR)
        masks = np.array([proposal.mask[part] for proposal in proposals], np.float32)
        odds = np.exp(np.array([proposal.traits for proposal in proposals]) @ weights)
        is_color = np.array([proposal.is_color for proposal in proposals])
        evidence = np.full(self._shown.shape, -np.inf, np.float32)
        evidence[part] = self._weigh_pixels(masks, odds, is_color, part)

        def select(level: float) -> Mask:
            return touched_regions((evidence >= level) & self._changeable, self._spot)

        likely, more = select(0), select(_LOW_LEVEL)
        smaller = [select(level) for level in np.quantile(evidence[likely], _LEFT_OUT)] if likely.any() else []
        # Few proposals reach the ends of a post. But the gap between two stems ends where they meet.
        likely |= touched_regions(more & prolong(likely) & (self._distances < _END_TOLERANCE), likely)
        cautious = [mask for mask in smaller if not self._severs(mask)] if self._severs(likely) else []

        pixels = masks.reshape(len(masks), -1)
        common, areas = pixels @ pixels.T, pixels.sum(1)
        agreement = common / (areas[:, None] + areas - common) @ odds
        is_cut_off = [proposal.traits.is_cut_off for proposal in proposals]  # nobody means the shape of a close-up
        ranked = [proposals[number].mask for number in np.lexsort((-agreement, is_cut_off))]
        of_color = [proposals[number].mask for number in np.argsort(-odds, kind="stable") if is_color[number]]

        flaws: list[Mask] = []
        for mask in *cautious[:1], likely, *smaller[-1:], more, *of_color[:1], *ranked:
            if len(flaws) < _MAX_FLAWS and mask.any() and all(iou(mask, other) < _SAME_FLAW for other in flaws):
                flaws.append(mask)
        return flaws

    def _severs(self, flaw: Mask) -> bool:
        """Whether removing a flaw cuts a piece off the main object, such as a hand beside a dark gap."""
        rest = largest_region(self._shown) & ~flaw  # what lies beside the main object may well be taken apart
        areas = np.bincount(label_mask(rest)[1].ravel())[1:]
        min_area = max(SCRAP * int(np.count_nonzero(flaw)), _MIN_PIECE)
        return not self._adds and int(np.count_nonzero(areas > min_area)) > 1

    def _weigh_pixels(
        self, masks: NDArray[np.float32], odds: NDArray[np.float64], is_color: NDArray[np.bool], part: Window
    ) -> Logits:
        """Return the evidence that each pixel in a part of the frame is wrong, given the proposals there, [N, h, w]."""
        changeable = self._changeable[part].astype(np.float32)
        votes = np.average(masks, 0, odds).astype(np.float32)
        blurred, room = (cv2.GaussianBlur(values, (0, 0), _BLUR) for values in (votes, changeable))
        # One color may outvote all of SAM 2's proposals, and leak into twigs. So these count again, and more evenly.
        of_sam = np.average(masks, 0, np.sqrt(odds) * ~is_color) if not is_color.all() else votes
        # People click the middle of a flaw, so little of it is much further from the outline than the click.
        distances = distance_to(~self._changeable).clip(0, self._diagonal)[part] + RIM
        remoteness = np.log(distances / distances[self._spot[part]].max()).clip(0) * self._is_hit
        witnesses = _to_evidence(blurred / room.clip(0.01)), _to_evidence(of_sam), remoteness
        return np.asarray(np.tensordot(_PIXEL_WEIGHTS, witnesses, 1) + self._weigh_certainty(part), np.float32)

    def _weigh_certainty(self, part: Window) -> Logits:
        """Return the tracker's evidence that pixels are wrong. It is less sure of a gap than of the leg beside it."""
        logits = self._certainty[part]
        clicked = np.median(logits[self._spot[part]])
        excess = np.maximum(logits - clicked, 0) * (clicked > 0)  # a faint rim tells nothing about its solid middle
        doubt = np.maximum(_NO_DOUBT - logits, 0)
        return np.asarray(np.tensordot(_TRACKER_WEIGHTS, (doubt, excess), 1), np.float32)


def _to_evidence(shares: NDArray[np.float32]) -> Logits:
    return np.log((shares + _DISSENT) / (1 - shares + _DISSENT))
