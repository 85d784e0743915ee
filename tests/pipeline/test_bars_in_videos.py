"""Every way to segment a video finds its bars, and segments the picture inside them as `crop` would."""

import json
import logging
import subprocess
import sys
from contextlib import closing
from itertools import islice

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, ColorBackend, MovingBox, SlowToSee, render_boxes
from stand_ins import temporarily
from stand_ins.limits import set_limits
from stand_ins.work import forbid_work

from isomer import Segmenter, open_frames, segment_video
from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import split
from isomer.batch.worker import BatchWorker
from isomer.cli.main import main
from isomer.media import Frame
from isomer.media.reading.sampling import SampledFrames
from isomer.objects.tracked_object import FrameTime
from isomer.options import VideoOptions
from isomer.pipeline import create_results, find_objects, read_results
from isomer.pipeline.outputs import segment_frames
from isomer.pipeline.store import Store
from isomer.storage.results import Origin, Results

LETTERBOX, PILLARBOX = np.s_[24:168, 0:WIDTH], np.s_[0:HEIGHT, 80:240]
FAST = {"backend": ColorBackend(), "tracking": 0, "detail": 0, "edges": "map"}
TRACKED = FAST | {"tracking": 448}
BOX = MovingBox(RED, (60, 120), lambda index: (110 + index % 20, 72))  # the lower bar cuts it off


def draw(pictures, boxes=(BOX,)):
    """Return frames and their labels. A colored logo in a bar is what `ColorBackend` would take for an object."""
    images, truths = [], []
    for (frame, truth), picture in zip(render_boxes(boxes, len(pictures)), pictures, strict=True):
        image, labels, window = np.zeros_like(frame.image), np.zeros_like(truth), picture or np.s_[:]
        image[174:192, 4:74] = image[0:18, 246:316] = 220, 40, 40
        image[window], labels[window] = frame.image[window], truth[window]
        images.append(image)
        truths.append(labels)
    return images, truths


def write(folder, images):
    folder.mkdir(parents=True)
    for index, image in enumerate(images):
        cv2.imwrite(str(folder / f"{index:05d}.png"), image[..., ::-1])
    return folder


def read(folder):
    return np.array([cv2.imread(str(path), cv2.IMREAD_UNCHANGED) for path in sorted(folder.iterdir())])


def assert_masks(masks, truths):
    for mask, truth in zip(masks, truths, strict=True):
        assert (mask & (truth > 0)).sum() > 0.85 * (mask | (truth > 0)).sum()


@pytest.mark.parametrize("options", [FAST, TRACKED | {"edges": "refined"}])
def test_the_masks_are_those_of_a_crop(options, color_sam):
    images, _ = draw([LETTERBOX] * 4)
    found, cropped = (
        list(Segmenter(**options, **more)(images)) for more in ({}, {"crop": "0,24,320,144", "bars": False})
    )
    assert [frame.picture for frame in found + cropped] == [LETTERBOX] * 4 + [None] * 4
    assert all(np.array_equal(a.probability, b.probability) for a, b in zip(found, cropped, strict=True))
    assert found[0].mask()[167, 140]


def test_one_line_names_the_bars_also_for_a_project(color_network, tmp_path, caplog):
    clip, project = write(tmp_path / "clip", draw([None] * 2 + [LETTERBOX] * 3)[0]), tmp_path / "clip.isomer.json"
    with caplog.at_level(logging.INFO, "isomer"):
        find_objects(clip, VideoOptions(quality="fast"), project)
    assert caplog.text.count("clip: has bars from frame 2 on") == 1
    for source, options, count in (project, {}, 1), (clip, FAST, 1), (clip, FAST | {"bars": False}, 0):
        caplog.clear()
        with caplog.at_level(logging.INFO, "isomer"):
            segment_video(source, tmp_path / "out", formats=["masks", "mattes"], **options)
        assert caplog.text.count("clip: has bars from frame 2 on, so only the 320x144 pixels") == count


def test_the_command_names_its_flag_against_bars(tmp_path):
    clip = write(tmp_path / "clip", draw([LETTERBOX] * 2)[0])
    masks = write(tmp_path / "masks", [np.full((HEIGHT, WIDTH, 3), 255, np.uint8)] * 2)
    command = ["convert", masks, "--video", clip, "--format", "composites", "-o", tmp_path / "out"]
    finished = subprocess.run([sys.executable, "-m", "isomer", *command], capture_output=True, text=True, check=True)
    assert finished.stderr.count("inside are segmented; --no-bars turns that off") == 1


def test_a_crop_is_limited_to_the_picture_unless_it_is_in_a_bar():
    images, truths = draw([LETTERBOX] * 3)
    assert_masks([frame.mask() for frame in Segmenter(**FAST, crop="0,60,200,132")(images)], truths)
    assert all(frame.mask()[180, 40] for frame in Segmenter(**FAST, crop="0,168,160,24")(images))


@pytest.mark.heavy
@pytest.mark.parametrize("options", [FAST | {"batch": 4}, TRACKED | {"edges": "refined"}])
def test_bars_may_change(options, color_sam):
    pictures = [LETTERBOX] * 4 + [None] * 4 + [PILLARBOX] * 4
    images, truths = draw(pictures)
    frames = list(Segmenter(**options)(images, 0.5))
    assert [frame.picture for frame in frames] == pictures
    assert [frame.index for frame in frames if frame.starts_shot] == [0, 4, 8]
    assert_masks([frame.labels > 0 for frame in frames], truths)


def test_a_camera_has_its_bars_from_the_first_frame_but_not_for_hiding():
    images, _ = draw([LETTERBOX] * 3)
    assert [frame.picture for frame in Segmenter(**FAST).live(images)] == [LETTERBOX] * 3
    assert all(frame.mask()[180, 40] for frame in Segmenter(**FAST).live(images, for_hiding=True))


def is_covered(folder, window):
    return bool((read(folder)[(slice(None), *window)] == (255, 0, 0)).all())


@pytest.mark.parametrize("way", ["file", "after a cutout", "point", "stream", "shards"])
def test_bars_never_limit_hiding(way, color_network, color_sam, tmp_path, monkeypatch):
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    images, _ = draw([LETTERBOX] * 3, ())
    for image in images:  # all that there is to hide is as small as a logo, and in a bar
        image[:24] = 0
    clip, out = write(tmp_path / "clip", images), tmp_path / "out"
    hiding = {"formats": ["composites"], "quality": "fast", "edges": "map", "invert": True, "background": "blue"}
    if way == "after a cutout":
        with pytest.warns(UserWarning, match="no object"):
            segment_video(clip, tmp_path / "cutouts", formats=["cutouts"], quality="fast", edges="map", reuse=True)
    if way == "stream":
        assert all(frame.mask()[180, 40] for frame in segment_frames(open_frames(clip), VideoOptions(**hiding)))
        return
    if way == "shards":
        worker, video, out = BatchWorker(BatchOptions(**hiding)), Video(clip, out), tmp_path / "out_composites"
        worker.load()
        worker.segment_shard(video, tmp_path / "shards", *split(len(images), 25))
        worker.merge_shards(video, tmp_path / "shards")
    else:
        segment_video(clip, out, at=(40, 182, 0) if way == "point" else None, reuse=True, **hiding)
    assert is_covered(out, np.s_[174:192, 4:74])


def test_stored_bars_do_not_cut_off_what_is_hidden():
    images, _ = draw([LETTERBOX] * 2)
    frames = [Frame(index, image, index / 24, "") for index, image in enumerate(images)]
    with Results() as results:
        results.origin = Origin.IMPORT
        for frame in frames:  # as a correction leaves them that reaches into a bar
            results.append(
                FrameTime(frame.index, frame.time), np.full((HEIGHT, WIDTH), 255, np.uint8), picture=LETTERBOX
            )
        options = VideoOptions(edges="map", invert=True, background="blur")
        assert all(frame.mask().all() for frame in read_results(frames, results, options))


def test_large_frames_wait_on_disk_with_their_bars():
    set_limits(large_frame_pixels=1000, parked_frame_side=64)
    images, truths = draw([LETTERBOX] * 3)
    frames = list(Segmenter(**FAST, size=64)(images))
    assert all(np.array_equal(frame.image, image) for frame, image in zip(frames, images, strict=True))
    assert_masks([frame.mask() for frame in frames], truths)


@pytest.mark.heavy
def test_a_project_has_the_bars_of_the_first_run_and_an_older_one_has_none(color_network, tmp_path):
    images, _ = draw([LETTERBOX] * 3 + [PILLARBOX] * 3)
    clip, project = write(tmp_path / "clip", images), tmp_path / "clip.isomer.json"
    outputs = {"formats": ["composites"], "background": "blur"}
    segment_video(clip, tmp_path / "first", **outputs)
    assert main(["objects", str(clip), "-o", str(project), "-q"]) == 0
    segment_video(project, tmp_path / "second", **outputs)
    segment_video(project, tmp_path / "end", start=3, **outputs)
    first = read(tmp_path / "first")
    assert np.array_equal(first[0, :24, :, ::-1], images[0][:24])
    assert np.array_equal(first, read(tmp_path / "second"))
    assert np.array_equal(first[3:], read(tmp_path / "end"))
    with Results.open(tmp_path / "clip.isomer.zip") as stored:
        stored.copy(tmp_path / "old")
    lines = tmp_path / "old" / "frames.jsonl"
    lines.write_text("".join(f"{json.loads(line)[:2]}\n" for line in lines.read_text().splitlines()))
    old = read_results(open_frames(clip), Results.open(tmp_path / "old"), VideoOptions(edges="map"))
    assert [frame.picture for frame in old] == [None] * 6


def test_stored_maps_keep_their_bars_and_serve_any_box(color_network, tmp_path, monkeypatch):
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    images, _ = draw([LETTERBOX] * 3)
    clip, outputs = write(tmp_path / "clip", images), {"formats": ["composites"], "background": "blue", "reuse": True}
    segment_video(clip, tmp_path / "first", **outputs)
    with temporarily():
        forbid_work("segmenting")
        segment_video(clip, tmp_path / "second", untouched=["0,24,50,50"], **outputs)
    expected = read(tmp_path / "first")
    expected[:, 24:74, :50] = np.array(images)[:, 24:74, :50, ::-1]
    assert np.array_equal(read(tmp_path / "second"), expected)
    segment_video(clip, tmp_path / "whole", bars=False, **outputs)
    assert read(tmp_path / "whole")[0, 0, 0].tolist() == [255, 0, 0]


@pytest.mark.heavy
def test_a_stopped_run_goes_on_with_bars_that_its_faded_frames_no_longer_show(
    color_network, tmp_path, monkeypatch, caplog
):
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    night = np.zeros((48, 80, 3), np.uint8)
    images = [cv2.circle(night.copy(), (30 + n // 10, 24), 9, (150, 0, 0), cv2.FILLED) for n in range(204)]
    for image in images[:3]:
        image[8:40] = np.maximum(image[8:40], 90)
    frames = SampledFrames(open_frames(write(tmp_path / "clip", images)))

    def segment(stop=None):
        options, seen = VideoOptions(tracking=0, detail=0, size=64, reuse=True), []
        with Results() as results, Store(frames, results, options, has_objects=False) as store:
            with closing(store.follow()) as drawn:
                seen += (maps.frame.picture for maps in islice(drawn, stop))
            return seen + results.pictures

    segment(stop=200)
    with caplog.at_level(logging.INFO, "isomer"):
        assert segment() == [np.s_[8:40, 0:80]] * 2 * len(images)
    assert "goes on after the 192 frames" in caplog.text


@pytest.mark.heavy
def test_shards_have_the_bars_and_the_masks_of_the_whole(color_network, tmp_path):
    images, _ = draw([LETTERBOX] * 30 + [PILLARBOX] * 20)
    clip = write(tmp_path / "clip", images)
    options = {"formats": ["composites"], "quality": "fast", "edges": "map", "detail": 0, "untouched": [(0, 0, 99, 99)]}
    segment_video(clip, tmp_path / "whole", **options)
    worker, video = BatchWorker(BatchOptions(**options)), Video(clip, tmp_path / "merged")
    worker.load()
    for shard in split(len(images), 25):
        worker.segment_shard(video, tmp_path / "shards", shard)
    worker.merge_shards(video, tmp_path / "shards")
    assert np.array_equal(read(tmp_path / "merged_composites"), read(tmp_path / "whole"))
    assert not read(tmp_path / "whole")[-1, 100:160, :80].any()


def test_a_point_is_one_of_the_whole_frame(color_sam):
    boxes = [MovingBox(RED, (50, 90), lambda _: (130, 50)), MovingBox(BLUE, (36, 40), lambda n: (84, 20 + n))]
    images, truths = draw([PILLARBOX] * 4, boxes)
    frames = Segmenter(**TRACKED)(images, at=(100, 40, 2))
    assert_masks([frame.mask() for frame in frames], [truth == 2 for truth in truths])


@pytest.mark.slow
def test_a_late_object_is_traced_back_inside_the_bars(color_sam, tmp_path):
    boxes = [
        MovingBox(RED, (70, 90), lambda n: (20 + n % 2, 50)),
        MovingBox(BLUE, (70, 70), lambda n: (200 + n // 3, min(24 + n // 2, 96))),
    ]
    images, truths = draw([LETTERBOX] * 140, boxes)
    with create_results(
        open_frames(write(tmp_path / "clip", images)), VideoOptions(**TRACKED | {"backend": SlowToSee()})
    ) as results:
        assert_masks([results.main_maps[n] > 127 for n in (139, 0)], [truths[-1], truths[0]])
