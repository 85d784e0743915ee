"""Named protocols: which frames count, which thresholds and sizes apply, and what is averaged."""

from dataclasses import asdict, dataclass
from typing import Literal

from isomer.errors import InputError

STABILITY_SEQUENCES = (
    "blackswan",
    "camel",
    "car-roundabout",
    "car-shadow",
    "cows",
    "drift-straight",
    "kite-surf",
    "paragliding-launch",
    "scooter-black",
    "soapbox",
)
"""The DAVIS-2016 sequences over which T is published: those without occlusion or strong deformation."""

MASK_MEASURES = frozenset({"J", "F", "T"})
"""Measures of masks; the others are of saliency maps."""

type Frames = Literal["inner", "all"]
"""Annotated frames of a sequence: all, or the inner ones without the first and the last."""


@dataclass(frozen=True)
class Protocol:
    """Rules for scoring.

    Attributes:
        name: Name on the command line and in every file.
        frames: Annotated frames that count for the means of J, F and T and, without `saliency_frames`, of the others.
        trend_frames: Annotated frames that count for recall and decay.
        source: Authors of the protocol.
        resize: Resize predictions of another size than their annotation bilinearly, instead of raising an error.
        stretch: Stretch each saliency map to [0, 1] before it is scored.
        inclusive_centroid: S counts the centroid's row and column to the upper left quadrants.
        stability_sequences: Sequences that T is averaged over; all if empty.
        saliency_frames: Annotated frames that count for the saliency measures; None for `frames`.
        needs_last: Whether it is an error if the last annotated frame counts and has no prediction.
    """

    name: str
    frames: Frames
    trend_frames: Frames
    source: str
    resize: bool = False
    stretch: bool = True
    inclusive_centroid: bool = True
    stability_sequences: tuple[str, ...] = ()
    saliency_frames: Frames | None = None
    needs_last: bool = True

    def frames_of(self, measure: str) -> Frames:
        """Return which frames count for a measure."""
        return self.frames if measure in MASK_MEASURES else self.saliency_frames or self.frames

    def describe(self) -> str:
        """Return one line on frames, thresholds, sizes and averages."""
        ends = {"inner": "without the first and last", "all": "all"}
        parts = [f"annotated frames: {ends[self.frames]}"]
        others = {"recall and decay": self.trend_frames, "saliency": self.saliency_frames or self.frames}
        if exceptions := [f"{name}: {ends[frames]}" for name, frames in others.items() if frames != self.frames]:
            parts[0] += f" ({', '.join(exceptions)})"
        parts += [
            "prediction > 128",
            "annotation > 0 for J, F, T and > 128 for saliency",
            "predictions resized bilinearly" if self.resize else "sizes must agree",
            "saliency stretched per frame" if self.stretch else "saliency not stretched",
            "curves averaged over frames, then sequences, then their maximum and mean",
            "other scores: mean over sequences",
        ]
        if self.stability_sequences:
            parts.append(f"T over the {len(self.stability_sequences)} sequences it is published on")
        return f"{self.name} ({self.source}): " + "; ".join(parts)

    def as_dict(self) -> dict[str, object]:
        """Return the fields, for a file."""
        return asdict(self)


PROTOCOLS = {
    protocol.name: protocol
    for protocol in (
        Protocol("davis", "inner", "inner", "official DAVIS-2016", stability_sequences=STABILITY_SEQUENCES),
        Protocol("all-frames", "all", "all", "every annotated frame"),
        Protocol(
            "isomer",
            "all",
            "inner",
            "published Isomer repository",
            resize=True,
            stretch=False,
            inclusive_centroid=False,
            saliency_frames="inner",
            needs_last=False,  # it has no flow, so the published inference leaves it out
        ),
        Protocol("vsod", "inner", "inner", "video salient object detection with PySODMetrics' definitions"),
    )
}
"""The protocols by name."""


def get_protocol(protocol: str | Protocol) -> Protocol:
    """Return a protocol by its name."""
    if isinstance(protocol, Protocol):
        return protocol
    if protocol not in PROTOCOLS:
        raise InputError(f"{protocol}: no such protocol; choose one of {', '.join(PROTOCOLS)}")
    return PROTOCOLS[protocol]
