"""The tuned values of choosing and tracking; `benchmarks/everyday.py --rule NAME=VALUE` measures another."""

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


@dataclass(frozen=True)
class TrackingRules:
    """The values of the stage that tracks. Support is the fraction of a mask that the proposer's map shows."""

    # frames from the next one to be finished to the last one that is read
    look_ahead: int = 48
    # frames between two votes of the proposer; twice as many while they agree with the objects
    vote_interval: int = 12
    # support from which on an object begins or returns, and below which it ends
    min_support: float = 0.6
    lost_support: float = 0.15
    # area from which on a region that no object explains may become one, and from which on it may in a few frames
    # only; both as fractions of the area of all objects
    min_area: float = 0.04
    large_area: float = 0.25
    # area below which a region belongs to the object that it is attached to, as a fraction of that object's area
    attached_area: float = 0.2
    # frames between two tries to add a smaller region
    retry_interval: int = 96
    # area, as a fraction of the frame, from which on something at rest that the camera turns to is a new object
    near_area: float = 0.08
    # number of tracks in a group from which on further objects share one
    max_tracks: int = 12
    # the same for objects that are to be hidden; a shared track loses somebody more easily
    max_hidden: int = 24
    # number of bystanders at one time, unless they are to be hidden
    max_bystanders: int = 6
    # number of things at one time that they hold
    max_things: int = 3
    # disagreement of two frames' masks that is a gap of 1: the diameter of a disk as a fraction of the diagonal, or an
    # area as a fraction of that of the objects
    max_gap_thickness: float = 0.025
    max_gap_area: float = 0.15
    # frames from which on the next key frame is due, and up to which it may be left out
    key_distance: int = 10
    calm_distance: int = 24
    # gap of the last interval, per frame, up to which one key frame is left out, and up to which a second one is
    steady_gap: float = 0.075
    calm_gap: float = 0.02
    # frames of a shot after which a small close-up stands in for every second calm key frame; in a shorter shot
    # its networks would take longer to load than it saves
    check_start: int = 480


TRACKING = TrackingRules()


@dataclass(frozen=True)
class KeyFramePace:
    """How many key frames the tracker takes. Gaps are those of `isomer.objects.tracking.gaps`."""

    # whether it takes all that motion asks for, instead of few with small close-ups between them
    is_dense: bool
    # gap from which on the frame in the middle of two key frames becomes one
    max_gap: float
    # multiple of that gap that a key frame is worth where much of the picture moves
    motion_urgency: float
    # time for further key frames that the tracker gets in each `key_interval`, and the most that it can save up, in
    # runs of SAM 2's encoder
    allowance: float
    max_savings: float


SPARSE = KeyFramePace(is_dense=False, max_gap=4, motion_urgency=3, allowance=1.5, max_savings=24)
"""The usual pace."""
DENSE = KeyFramePace(is_dense=True, max_gap=1, motion_urgency=1.5, allowance=3, max_savings=48)
"""The pace of fine drawing, and for hiding, where no limb may be late."""
