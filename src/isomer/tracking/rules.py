"""The tuned numbers of the tracker, and its policies. `benchmarks/replay.py --rule NAME=VALUE` tries another value."""

from dataclasses import dataclass, replace

from isomer.options import QualityPreset
from isomer.runtime.networks.sam2 import SIDE, SIDE_STEP


@dataclass(frozen=True)
class Rules:
    """Each number has one meaning. benchmarks/README.md shows what they earn."""

    # Anchors
    # anchors that judge each other, and their least and largest distance in frames
    anchors: int = 8
    min_spacing: int = 4
    max_spacing: int = 48
    # their largest distance where there is no object yet, so that nobody passes unseen
    search_spacing: int = 12
    # anchors beyond `anchors` with which a long shot may begin, if it then needs fewer in all
    spare_anchors: int = 2
    # side in pixels of the close-ups that SAM 2 reads in the anchors
    side: int = SIDE

    # Votes
    # probability from which on a pixel of a vote has to be in the close-up
    possible: float = 0.3

    # Agreement
    # rounds in which the anchors are drawn from each other
    rounds: int = 2
    # weight that an anchor's logits keep in the next round
    inertia: float = 0.4
    # frames over which all votes have to show the same mask, so that one round is enough
    calm_frames: int = 100
    # references from which SAM 2 draws a frame; the time of its attention grows with their number
    references: int = 4
    # logit by which an anchor's own vote, where it is sure, moves what SAM 2 draws from the others
    own_say: float = 1.0
    # trust that a reference loses with each anchor between it and the frame
    distance_cost: float = 0.02

    # Disputes
    # disputed regions that are judged, the largest first
    max_disputes: int = 4
    # area from which on a region is a thing of its own, as a fraction of the usual area of a vote
    min_area: float = 0.03
    # fraction of a region that another mask has to cover, so that it counts as showing the same thing
    min_overlap: float = 0.3
    # area below which a separate region of a vote has to move, as a fraction of that of its largest
    max_scrap: float = 0.1
    # support from which on a disputed thing is taken although it rests
    support_at_rest: float = 0.6
    # area in which the votes show a thing while it moves, summed over the anchors, from which on it is taken
    moving_area: float = 0.25

    # Held things
    # anchors in which both networks have to show them
    held_votes: int = 2
    # area from which on a region of a vote may be one, as a fraction of the usual area of the objects
    min_held_area: float = 0.012
    # fraction of its outline up to which such a region may border on the objects
    max_contact: float = 0.3

    # Single objects
    # parts into which the agreed mask is divided at most, and bystanders that are followed at one time
    max_parts: int = 12
    max_bystanders: int = 6
    # objects up to which each gets a close-up of its own
    max_close_ups: int = 3
    # frames over which an object may jump to a place that it has not touched before
    max_jump: int = 12
    # area below which an object that borders on another is held by it, as a fraction of the area of that one
    max_held_area: float = 0.2
    # fraction that an object's box and the detector's have in common, below which the object has been lost
    min_fit: float = 0.5

    # Key frames
    # side in pixels of the close-ups that SAM 2 reads in them
    drawing_side: int = SIDE
    # their largest distance in frames
    max_distance: int = 48
    # gap that filling may bridge, and frames for which; one that lasts longer has to be smaller. See `gaps.py`
    max_gap: float = 2
    gap_frames: int = 12
    # gap that the flow alone may bridge; above it, SAM 2 reads a small close-up
    max_flow_gap: float = 1
    # frames that pay for one further key frame; this bounds the time of a video that the flow cannot follow
    frames_per_key: float = 4
    # separate regions of a neighbor that are sought on their own if a new one lacks them, the largest first
    max_lost: int = 4
    # weight of the two key frames around a new one in its logits, where the picture is the same
    smoothing: float = 1.0

    # whether a missed part is worse than a wrong one, so that what any network shows is kept
    keeps_doubtful: bool = False


def choose_rules(preset: QualityPreset, is_for_hiding: bool = False) -> Rules:
    """Return the rules of a quality preset, or the policy for hiding; see `isomer.options.hiding`."""
    side = preset.tracking or SIDE
    distance = min(preset.key_interval, Rules.max_distance)
    spacing = min(3 * distance, Rules.max_spacing)  # whoever asks for many key frames gets more votes too
    rules = Rules(side=side, drawing_side=side, max_spacing=spacing, max_distance=distance, smoothing=preset.smoothing)
    dense = replace(rules, max_distance=min(distance, 6), max_gap=1, frames_per_key=2)
    if is_for_hiding:
        many_votes = replace(dense, max_spacing=min(spacing, 12), spare_anchors=0)
        return replace(many_votes, max_parts=24, max_bystanders=24, keeps_doubtful=True)
    if preset.is_fine:
        return replace(dense, drawing_side=side + SIDE_STEP, max_distance=min(distance, 16), max_gap=0.5)
    return rules
