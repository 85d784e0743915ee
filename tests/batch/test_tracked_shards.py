"""With the tracker, shards may begin anywhere, and still give the maps of the whole video."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, SlowToSee, render_boxes
from stand_ins.networks import use_main_network
from stand_ins.work import stop_after_storing

from isomer import open_frames
from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import Shard, split
from isomer.batch.worker import BatchWorker
from isomer.storage import Results
from isomer.storage.stored_parts import list_parts


def write_images(folder, frames):
    folder.mkdir()
    for frame in frames:
        cv2.imwrite(str(folder / f"{frame.name}.png"), frame.image[..., ::-1])


def create_worker(backend, **options):
    worker = BatchWorker(BatchOptions(**{"tracking": 448, "detail": 0, "size": 128} | options))
    use_main_network(backend)
    worker.load()
    return worker


@pytest.mark.heavy
@pytest.mark.parametrize(("length", "quality"), [(400, "default"), pytest.param(150, "best", marks=pytest.mark.slow)])
def test_shards_give_the_maps_of_the_whole_with_a_guest_of_the_last_votes(color_sam, tmp_path, length, quality):
    boxes = [
        MovingBox(RED, (70, 90), lambda n: (20 + n % 2, 50)),
        MovingBox(BLUE, (50, 60), lambda n: (190 + abs(n % 40 - 20) * 2, 20 + 110 * n // length)),
    ]
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    write_images(tmp_path / "clip", frames)
    worker = create_worker(SlowToSee(), quality=quality)
    whole = [maps.main_values for maps in worker._stream.draw_maps(open_frames(tmp_path / "clip"))]
    assert (whole[0][truths[0] == 2] > 127).mean() > 0.7

    for shard in reversed(split(length, length // 3 + 1)):
        worker.segment_shard(Video(tmp_path / "clip", tmp_path / "out"), tmp_path / "shards", shard)
    parts = list_parts(tmp_path / "shards")
    assert len(parts) == 3
    np.testing.assert_array_equal([values for path in parts for values in Results.open(path).main_maps], whole)


@pytest.mark.slow
@pytest.mark.parametrize("tracking", [448, 0])
def test_a_stopped_shard_goes_on_with_the_same_maps(color_sam, tmp_path, tracking):
    box = MovingBox(RED, (60, 100), lambda n: (20 + 2 * abs(n % 120 - 60), 50))
    write_images(tmp_path / "clip", [frame for frame, _ in render_boxes([box], 230)])
    worker, shard = create_worker(ColorBackend(), tracking=tracking), Shard(100, None)
    video = Video(tmp_path / "clip", tmp_path / "out")

    worker.segment_shard(video, tmp_path / "whole", shard)
    drawn = stop_after_storing(119, KeyboardInterrupt)
    with pytest.raises(KeyboardInterrupt):
        worker.segment_shard(video, tmp_path / "stopped", shard)
    worker.segment_shard(video, tmp_path / "stopped", shard)
    assert drawn[120] == shard.start + 96
    whole, stopped = (Results.open(tmp_path / name / "100.zip") for name in ("whole", "stopped"))
    assert stopped.frame_times == whole.frame_times
    assert all(map(np.array_equal, stopped.maps, whole.maps, strict=False))
