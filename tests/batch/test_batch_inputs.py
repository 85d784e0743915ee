"""A batch writes a video's outputs again when any of its inputs has changed, and replaces no file of others."""

import os
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes
from stand_ins.packages import pretend_another_model, pretend_another_version

from isomer.batch import BatchOptions, Resources, segment_batch
from isomer.batch.inputs import Video
from isomer.batch.manifest import Manifest
from isomer.batch.task_queue import TaskQueue
from isomer.batch.worker import NeedsSharding, Outcome
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import read_gray, read_image, write_image

pytestmark = pytest.mark.usefixtures("color_network")


@pytest.fixture(autouse=True)
def clip(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for frame, _ in render_boxes(BOXES, 3):
        write_image(Path(f"clip/{frame.name}.png"), frame.image)
    write_image(Path("studio.png"), np.full((32, 32, 3), 200, np.uint8))


def count_done(overwrite: bool = False) -> int:
    options = BatchOptions(formats=["composites", "masks"], background="studio.png", size=96, edges="map")
    return segment_batch(["clip"], "out", options, Resources(workers=1), overwrite=overwrite).done


def invert_keeping_the_date(file: Path) -> None:
    status = file.stat()
    write_image(file, 255 - read_image(file))
    os.utime(file, ns=(status.st_atime_ns, status.st_mtime_ns))


def test_a_changed_background_is_used() -> None:
    assert [count_done(), count_done()] == [1, 0]
    invert_keeping_the_date(Path("studio.png"))
    assert count_done() == 1
    assert read_image(Path("out/clip_composites/00000.png"))[0, 0].tolist() == [55, 55, 55]


def test_the_contents_of_frames_count_and_not_their_dates() -> None:
    assert count_done() == 1
    for path in (Path("clip"), Path("clip/00001.png"), Path("studio.png")):
        os.utime(path, ns=(1, 1))
    assert count_done() == 0
    invert_keeping_the_date(Path("clip/00001.png"))
    assert count_done() == 1


@pytest.mark.parametrize("change", [pretend_another_version, pretend_another_model])
def test_another_program_or_model_writes_the_outputs_again(change) -> None:
    assert count_done() == 1
    change()
    assert [count_done(), count_done()] == [1, 0]


def test_a_correction_reaches_the_batch() -> None:
    _, labels = next(iter(render_boxes(BOXES, 3)))
    y, x = np.argwhere(labels == 2).mean(axis=0).round().astype(int)
    assert count_done() == 1
    assert read_gray(Path("out/clip_masks/00000.png"))[y, x] == 255
    assert main(["correct", "clip", "--remove", f"{x},{y}@0", "-q"]) == 0
    assert count_done() == 1
    assert read_gray(Path("out/clip_masks/00000.png"))[y, x] == 0


def test_shards_of_other_inputs_are_not_used() -> None:
    def find_shard_folder(common_inputs: str) -> object:
        manifest, video = Manifest(Path("manifest.json"), {}), Video(Path("clip"), Path("out/clip"))
        pending = manifest.open([video], retry_failed=False, common_inputs=common_inputs)
        queue = TaskQueue(pending, manifest, 100, 0, Path("parts"), lambda *_: None)
        queue.complete(queue.next(), Outcome(NeedsSharding(1000), 0.0, None))
        return queue.next().arguments[0]

    first = find_shard_folder("model")
    assert find_shard_folder("model") == first != find_shard_folder("another model")
    invert_keeping_the_date(Path("clip/00001.png"))
    assert find_shard_folder("model") != first


def test_a_file_of_another_program_stops_the_batch() -> None:
    write_image(photo := Path("out/clip_masks/00001.png"), np.zeros((8, 8), np.uint8))
    before = photo.read_bytes()
    with pytest.raises(InputError, match=r"00001\.png: exists, and is no output of Isomer"):
        count_done()
    assert [file.read_bytes() for file in Path("out").rglob("*.*")] == [before]
    assert count_done(overwrite=True) == 1
