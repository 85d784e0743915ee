"""Tracking begins anew for the sake of shards only where that loses nothing, and the shards still give the same."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, SlowToSee, render_boxes
from stand_ins.limits import set_limits
from stand_ins.networks import use_main_network
from stand_ins.work import stop_after_storing

from isomer import Segmenter, segment_video
from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import Shard, split
from isomer.batch.worker import BatchWorker
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.storage.stored_parts import list_parts
from isomer.storage import Results

INTERVAL = 144


class RedBackend(ColorBackend):
    def start(self, frames, flows):
        maps = super().start(frames, flows)() * (frames.argmax(-1) == 0)
        return lambda: maps


@pytest.fixture(autouse=True)
def short_interval():
    set_limits(frames_between_restarts=INTERVAL)


def render(last_with_bag, length):
    """Somebody brings a bag and sits down with it. As a held thing, it might not be found again after a restart."""
    walker = MovingBox(RED, (60, 100), lambda n: (20 + 2 * min(n, 50), 50))
    bag = MovingBox(BLUE, (36, 24), lambda n: (80 + 2 * min(n, 50), 70) if n <= last_with_bag else None)
    return [frame for frame, _ in render_boxes([walker, bag], length)]


def write_images(folder, frames):
    folder.mkdir()
    for frame in frames:
        cv2.imwrite(str(folder / f"{frame.name}.png"), frame.image[..., ::-1])


def create_stream():
    return Segmenter(backend=ColorBackend(), tracking=448, detail=0, size=128)._stream


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("length", "restarts"), [(INTERVAL + 12, [0]), pytest.param(310, [0, 2 * INTERVAL], marks=pytest.mark.slow)]
)
def test_shards_run_on_while_a_restart_would_lose_something(color_sam, tmp_path, length, restarts):
    frames = render(last_with_bag=190, length=length)
    whole = list(create_stream().draw_maps(frames))
    assert [maps.frame.index for maps in whole if maps.is_restart] == restarts
    assert all(maps.values[82, 198] > 127 for maps in whole[60:180])

    write_images(tmp_path / "clip", frames)
    worker, folder = BatchWorker(BatchOptions(tracking=448, detail=0, size=128)), tmp_path / "shards"
    use_main_network(ColorBackend())
    worker.load()
    shards = split(length, INTERVAL, is_tracked=True)
    assert len(shards) > 1
    for shard in shards:
        worker.segment_shard(Video(tmp_path / "clip", tmp_path / "out"), folder, shard)
    assert sorted(path.stem for path in folder.iterdir()) == list(map(str, restarts))
    merged = [values for archive in list_parts(folder) for values in Results.open(archive).main_maps]
    np.testing.assert_array_equal(merged, [maps.main_values for maps in whole])


@pytest.mark.slow
def test_a_late_object_is_traced_back_into_the_shard_before(color_sam, tmp_path):
    boxes = [
        MovingBox(RED, (70, 90), lambda n: (20 + n % 2, 50)),
        MovingBox(BLUE, (50, 60), lambda n: (190 + abs(n % 80 - 40), 20 + max(n - 130, 0) * 3 // 4)),
    ]
    frames, truths = zip(*render_boxes(boxes, 280), strict=True)
    write_images(tmp_path / "clip", frames)
    use_main_network(SlowToSee())
    options = {"formats": ("probabilities",), "tracking": 448, "detail": 0, "edges": "map"}
    segment_video(tmp_path / "clip", tmp_path / "whole", **options)

    worker, folder = BatchWorker(BatchOptions(**options)), tmp_path / "shards"
    worker.load()
    video = Video(tmp_path / "clip", tmp_path / "joined")
    for shard in split(len(frames), INTERVAL, is_tracked=True):
        worker.segment_shard(video, folder, shard)
    assert list(list_parts(folder).values()) == [INTERVAL, len(frames)]
    [joined] = worker.merge_shards(video, folder).outputs
    files, expected = (sorted(Path(output).iterdir()) for output in (joined, tmp_path / "whole"))
    assert (cv2.imread(str(files[0]), 0)[truths[0] == 2] > 127).mean() > 0.7
    assert [path.read_bytes() for path in files] == [path.read_bytes() for path in expected]


@pytest.mark.slow
@pytest.mark.parametrize(("tracking", "start"), [(448, INTERVAL), (0, 100)])
def test_a_stopped_shard_goes_on_with_the_same_maps(color_sam, tmp_path, tracking, start):
    box = MovingBox(RED, (60, 100), lambda n: (20 + 2 * abs(n % 120 - 60), 50))
    write_images(tmp_path / "clip", [frame for frame, _ in render_boxes([box], start + 130)])
    worker = BatchWorker(BatchOptions(tracking=tracking, detail=0, size=128))
    video = Video(tmp_path / "clip", tmp_path / "out")
    use_main_network(RedBackend())
    worker.load()
    shard = Shard(start, None, bool(tracking), start)

    worker.segment_shard(video, tmp_path / "whole", shard)
    drawn = stop_after_storing(119, KeyboardInterrupt)
    with pytest.raises(KeyboardInterrupt):
        worker.segment_shard(video, tmp_path / "stopped", shard)
    worker.segment_shard(video, tmp_path / "stopped", shard)
    assert drawn[120] >= start + 48
    [whole], [stopped] = (map(Results.open, (tmp_path / name).iterdir()) for name in ("whole", "stopped"))
    assert stopped.frame_times == whole.frame_times
    assert all(map(np.array_equal, stopped.maps, whole.maps, strict=False))


def test_a_video_with_ids_never_begins_anew(color_sam):
    maps = list(create_stream().draw_maps(render(last_with_bag=-1, length=INTERVAL + 12), MapTask(has_objects=True)))
    assert not any(item.is_restart for item in maps)
    assert {int(item.owners.max()) for item in maps} == {1}
