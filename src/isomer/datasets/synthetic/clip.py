"""Writing of rendered scenes as videos and datasets."""

from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.scene import Scene
from isomer.flow.kitti import encode_kitti_flow
from isomer.media import OUTPUT_FORMATS, Frame, OutputFormat, SegmentedFrame, open_outputs
from isomer.media.images import png
from isomer.media.images.files import encode_image
from isomer.media.writing.own_files import find_other_image
from isomer.media.writing.transaction import OutputTransaction
from isomer.media.writing.video import open_h264
from isomer.system.files import report_write_errors

_VIDEO = OutputFormat(lambda frame, _: frame.image, open_h264, ".mp4", "H.264 video, the frames as they are")
_FOLDERS = "frames", "masks", "flow"  # of a sequence


class SceneSource:
    """Frames of a scene at the times 0, 1, 2, ..., as a `FrameSource`."""

    def __init__(self, scene: Scene, count: int, fps: Fraction = Fraction(24)):
        self.path = Path("scene")
        self.scene, self.size, self.fps = scene, scene.size, fps
        self.count: int | None = count
        self._times = range(count)

    def __iter__(self) -> Iterator[Frame]:
        """Render the frames one by one."""
        for frame, _ in self.with_masks():
            yield frame

    def with_masks(self) -> Iterator[tuple[Frame, NDArray[np.uint8]]]:
        """Render the frames with their masks, uint8 [H, W], 0 or 255."""
        for index in self._times:
            image, mask = self.scene.render(index)
            yield Frame(index, image, float(index / self.fps), f"{index:05d}"), mask


def write_clip(frames: SceneSource, video: Path, mask_video: Path | None = None) -> None:
    """Write a scene as an H.264 video, and its mask, white on black, as a second one."""
    outputs = [(_VIDEO, video)]
    if mask_video is not None:
        outputs.append((OUTPUT_FORMATS["mask"], mask_video))
    with open_outputs(outputs, frames) as writers:
        for frame, mask in frames.with_masks():
            result = SegmentedFrame.from_frame(frame, (mask / 255).astype(np.float32))
            for writer in writers:
                writer.write(result)


def find_other_frame(folder: Path) -> Path | None:
    """Return a numbered image that is not Isomer's in the folders that `write_sequence` writes."""
    images = (find_other_image(folder / name, ".png", None) for name in _FOLDERS)
    return next(filter(None, images), None)


def write_sequence(frames: SceneSource, folder: Path) -> None:
    """Write a scene as a dataset for training, with the folders `frames`, `masks` and `flow`.

    The flow of a frame leads to the next one, so the last frame has none. All files are written, or none.
    """
    with OutputTransaction() as transaction, report_write_errors(folder):
        images, masks, flows = (transaction.folder(folder / name) for name in _FOLDERS)
        for frame, mask in frames.with_masks():
            (images / f"{frame.name}.png").write_bytes(png.add_signature(encode_image(frame.image)))
            (masks / f"{frame.name}.png").write_bytes(png.add_signature(encode_image(mask)))
            if frame.index > 0:
                flow = frames.scene.flow(frame.index - 1, frame.index)
                (flows / f"{frame.index - 1:05d}.png").write_bytes(encode_kitti_flow(flow))
