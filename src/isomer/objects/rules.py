"""The tuned values of wholes and detected objects; `benchmarks/everyday.py --rule NAME=VALUE` tries another."""

from dataclasses import dataclass


@dataclass(frozen=True)
class ChoiceRules:
    """Areas and overlaps are fractions."""

    # Terms of a whole's score beside SAM 2's estimate of its IoU, fitted on 87 short clips: logarithm of its area,
    # stability, its IoU with what its points propose, and the part of its outline that borders on the rest of the area
    size_weight: float = 0.75
    stability_weight: float = 1.8
    vote_weight: float = 1.7
    contact_weight: float = 0.6
    # what that score loses if most of a clicked mask is another object, which SAM 2 proposes without the click
    stranger_weight: float = 1.0
    # IoU from which on two masks show the same object
    same_mask: float = 0.85
    # score below the best one's down to which a click may mean another whole
    doubt: float = 1.0
    # fraction of an object from which on a piece of it counts as an object of its own
    min_share: float = 0.2
    # probability from which on a detection counts
    certainty: float = 0.85
    # probability below which a box inside another repeats it, and the detector looks again at a named object
    proof: float = 0.95
    # similarity of two sightings of one object
    min_link: float = 0.2
    # how likely a video is about a lifeless object at rest, and what motion of its own adds to that
    lifeless_weight: float = 0.15
    motion_weight: float = 1.5
    # weight from which on a detected object gets an ID, as a fraction of the largest weight
    bystander: float = 0.1


RULES = ChoiceRules()
