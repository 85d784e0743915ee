"""Functions and classes of earlier releases without a replacement of the same kind: they take frames and maps apart."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections import matching
from isomer.flow.backward import add_backward_flow
from isomer.flow.correspondence import IntermediateFrame
from isomer.media import Frame, LabelMap, RenderOptions, SegmentedFrame, find_format, open_outputs
from isomer.media.frame import Source
from isomer.objects.regions.frame_tracker import track_stream


class FrameWriter:
    """Writes one output, which is complete when the context ends or `close` is called.

    Args:
        path: File or folder to write.
        source: Source of the frames.
        threshold: Minimum probability of the object, in (0, 1).
    """

    kind: ClassVar[str]

    def __init__(self, path: str | Path, source: Source, threshold: float = 0.5) -> None:
        self.path = Path(path)
        self.threshold = threshold
        self._resources = ExitStack()
        outputs = open_outputs([(find_format(self.kind), self.path)], source, RenderOptions(threshold=threshold))
        (self._writer,) = self._resources.enter_context(outputs)

    @property
    def needs_pictures(self) -> bool:
        """Whether the output shows the frames themselves, not only masks."""
        return find_format(self.kind).shows_video

    def write(self, frame: Frame, probability: NDArray[np.float32], labels: LabelMap | None = None) -> None:
        """Add a frame with its probability map, float32 [H, W], and its objects, uint8 [H, W]."""
        self._writer.write(SegmentedFrame.from_frame(frame, probability, labels))

    def close(self) -> None:
        """Finish the output."""
        self._resources.close()

    def __enter__(self) -> FrameWriter:
        return self

    def __exit__(self, *error: Any) -> None:
        self._resources.__exit__(*error)


def _create_class(name: str, kind: str) -> type[FrameWriter]:
    return type(name, (FrameWriter,), {"kind": kind})


CutoutFolderWriter = _create_class("CutoutFolderWriter", "cutouts")
CutoutVideoWriter = _create_class("CutoutVideoWriter", "cutout")
MaskFolderWriter = _create_class("MaskFolderWriter", "masks")
MaskVideoWriter = _create_class("MaskVideoWriter", "mask")
OverlayVideoWriter = _create_class("OverlayVideoWriter", "overlay")
ProbabilityFolderWriter = _create_class("ProbabilityFolderWriter", "probabilities")


def create_writer(kind: str, path: str | Path | None, source: Source, threshold: float = 0.5) -> FrameWriter:
    """Open an output by its name, a key of `isomer.media.OUTPUTS`, at a path or at its `default_path`."""
    return _create_class("FrameWriter", kind)(path or default_path(kind, source), source, threshold)


def default_path(kind: str, source: Source) -> Path:
    """Return where an output goes by default: `clip_overlay.mp4` beside `clip.mp4`."""
    return find_format(kind).default_path(source)


def interpolate(
    before: NDArray[np.float32], after: NDArray[np.float32], between: Iterable[IntermediateFrame]
) -> Iterator[tuple[Frame, NDArray[np.float32]]]:
    """Yield the frames between two key frames, each with its probability map at the resolution of the flow."""
    for frame, position, to_before, to_after in between:
        yield frame, matching.interpolate(before, after, position, to_before, to_after)


def track_objects(
    maps: Iterable[tuple[Frame, NDArray[np.float32]]], threshold: float = 0.5
) -> Iterator[tuple[Frame, NDArray[np.float32], LabelMap]]:
    """Yield each frame with its probability map and its objects.

    Args:
        maps: Frames, each with its probability map, float32 [H, W] in [0, 1].
        threshold: Minimum probability of an object, in (0, 1).

    Yields:
        The frame, the map, and the number of the object at each pixel, uint8 [H, W], 0 for none.
    """
    results = (SegmentedFrame.from_frame(frame, probability) for frame, probability in maps)
    for result in track_stream(add_backward_flow(results), threshold):
        assert result.labels is not None
        yield result, result.probability, result.labels
