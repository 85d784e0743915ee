"""What moves on its own, unlike the background, which moves with the camera."""

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence
from isomer.flow.rigid_motion import fit_motion, measure_deviation
from isomer.flow.warp import resize_map
from isomer.masks import WHOLE, Mask

_POINTS = 36  # per side of the grid that gives the camera's motion; with few, scenery seems to move
_FASTEST = 0.3  # fraction of the fastest pixels' deviation from the camera's motion; flow spills over outlines
_MARGIN = 0.15  # around a mask, as a fraction of the square root of its area, into which its flow spills
_TEXTURED = 0.1  # fraction of an area whose flow counts
_MIN_DIFFERENCE = 6  # gray levels that the camera's motion leaves unexplained; in plain areas flow is a guess


def find_own_motion(link: Correspondence) -> Mask:
    """Return the pixels that move on their own toward a nearby frame, at the size of the flow."""
    everything = np.ones(link.confidence.shape, bool)
    if (camera := fit_motion(link, everything, WHOLE, _POINTS)) is None:
        return ~everything
    difference, speed = measure_deviation(link, camera)
    speed = speed * (cv2.blur(difference, (9, 9)) > _MIN_DIFFERENCE)
    return np.asarray(speed > _FASTEST * np.percentile(speed, 99.5), bool)


def measure_motion_against_surroundings(link: Correspondence, mask: Mask, others: Mask) -> tuple[float, float]:
    """Return how far a mask of any size moves against its surroundings, and how far these move.

    Both are fractions of the diagonal. Unlike the camera's motion, that of the surroundings has the same parallax.
    The pixels of other objects are no surroundings: beside one that moves, scenery would seem to move.
    """
    flow, image = link.flow, link.images[0]
    inside, taken = (resize_map(area.astype(np.float32), *flow.shape[:2]) > 0.5 for area in (mask, mask | others))
    distance, clearance = (cv2.distanceTransform((~area).view(np.uint8), cv2.DIST_L2, 3) for area in (inside, taken))
    margin = max(_MARGIN * np.count_nonzero(inside) ** 0.5, 3)
    if not (inside.any() and (is_free := clearance > margin).any()):
        return 0.0, 0.0
    ring = is_free & (distance < distance[is_free].min() + 2 * margin)
    texture = cv2.cornerMinEigenVal(image, 7)  # in plain areas and along straight edges, flow is a guess
    inside, ring = (area & (texture >= np.quantile(texture[area], 1 - _TEXTURED)) for area in (inside, ring))
    surroundings, diagonal = np.median(flow[ring], 0), np.hypot(*inside.shape)
    own = np.median(np.linalg.norm(flow[inside] - surroundings, axis=1))
    return float(own / diagonal), float(np.linalg.norm(surroundings) / diagonal)
