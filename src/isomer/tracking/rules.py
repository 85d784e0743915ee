"""The tuned numbers of the tracker. `benchmarks/replay.py --rule NAME=VALUE` measures another value."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Rules:
    """Each number has one meaning. benchmarks/README.md shows what some of them earn."""

    # anchors that a shot gets if it is long enough, and their least and largest distance in frames
    anchors: int = 8
    min_spacing: int = 4
    max_spacing: int = 24

    # rounds in which the anchors are drawn from each other
    rounds: int = 2
    # references from which SAM 2 draws a frame; the time of its attention grows with their number
    references: int = 4
    # trust that a reference loses with each anchor between it and the frame
    distance_cost: float = 0.02
    # probability from which on a pixel of a vote has to be in the close-up
    possible: float = 0.3

    # disputed regions of a shot that are judged, the largest first
    max_disputes: int = 4
    # area from which on a region can be disputed, as a fraction of the usual area of a vote
    min_area: float = 0.03
    # fraction of a region that another mask has to cover, so that it counts as showing the same thing
    min_overlap: float = 0.3
    # support from which on a disputed thing is taken, if it rests and if it moves by itself
    support_at_rest: float = 0.6
    support_in_motion: float = 0.3

    # gap between two key frames that filling may bridge; see `isomer.objects.tracking.gaps`
    max_gap: float = 4
    # key frames that may be added between two anchors
    max_added: int = 3
