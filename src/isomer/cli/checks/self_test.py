"""Self-test: segment three rendered frames and compare the probability maps with stored ones.

`python -m isomer.cli.checks.self_test` creates both again, for new default weights or options. The frames are stored,
because other versions of OpenCV render them differently. The middle frame is interpolated from two key frames, which
tests the flow too.
"""

import tempfile
import time
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.errors import MissingPackageError

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

_CLIP = Path(__file__).with_name("clip.mp4")
_MAPS = Path(__file__).with_name("maps.png")  # all frames, one below the other

_DIFFERENCE = 1.0  # maximum mean difference from the stored maps, in levels of 0 to 255
_SIMILARITY = 0.98  # minimum J with the stored masks in every frame
_MIN_CERTAINTY = 32  # levels from the threshold within which a pixel does not count: 8-bit integers may tip it


def check_backend(name: str) -> CheckResult:
    """Run the self-test with a backend on its default device."""
    import numpy as np

    from isomer.media.images.files import read_gray
    from isomer.metrics import RegionSimilarity

    start = time.perf_counter()
    try:
        maps = _segment_clip(name)
    except MissingPackageError as error:
        return CheckResult(name, CheckState.absent, str(error).partition(": ")[2])
    seconds = time.perf_counter() - start
    stored = read_gray(_MAPS).reshape(maps.shape)
    difference = float(np.abs(np.subtract(maps, stored, dtype=np.float32)).mean())
    region = RegionSimilarity()
    for probability, reference in zip(maps, stored, strict=True):
        is_sure = np.abs(reference.astype(np.int16) - 128) >= _MIN_CERTAINTY
        region.step(probability * is_sure, (reference > 128) & is_sure)
    similarity = min(region.values)
    is_right = difference <= _DIFFERENCE and similarity >= _SIMILARITY
    device = _device(name)
    return CheckResult(
        name,
        CheckState.ok if is_right else CheckState.wrong,
        f"{device}, {seconds:.1f} s for the self-test, whose masks are {'right' if is_right else 'wrong'} "
        f"(J {similarity:.3f} with the stored ones, maps {difference / 255:.4f} apart)",
        {"device": device, "seconds": seconds, "similarity": similarity, "difference": difference / 255},
    )


def _segment_clip(name: str, device: str = "auto") -> NDArray[np.uint8]:
    """Segment the stored frames and return their maps, uint8 [N, H, W]."""
    import numpy as np

    from isomer.media.images.files import read_gray
    from isomer.pipeline import segment_video

    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        # The tracker would hide the errors of the network, which is what the backends run in different ways.
        formats = ["overlay", "probabilities"]
        summary = segment_video(_CLIP, folder, formats=formats, backend=name, device=device, tracking=0, smoothing=3)
        return np.stack([read_gray(file) for file in sorted(summary.outputs[1].iterdir())])


def _device(name: str) -> str:
    if name != "torch":
        return "cpu"
    from isomer.runtime.backends.pytorch import best_device

    return best_device()


def _store() -> None:
    """Render the frames, and store them with the maps of PyTorch."""
    import numpy as np

    from isomer.datasets.synthetic.car_scene import draw_scene
    from isomer.datasets.synthetic.clip import SceneSource, write_clip
    from isomer.media.images.files import write_image

    write_clip(SceneSource(draw_scene(np.random.default_rng(0), (256, 144)), 3), _CLIP)
    write_image(_MAPS, np.concatenate(_segment_clip("torch", "cpu")), overwrite=True)


if __name__ == "__main__":
    _store()
