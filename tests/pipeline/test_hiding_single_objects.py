"""The main object, an ID or a point is hidden as carefully as everybody, and nothing is written without it."""

import json
import os
import shutil
from pathlib import Path
from threading import Thread

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.networks import unload_networks_of_server, use_main_network

from isomer import Segmenter, open_frames, segment_video
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import read_image, write_image
from isomer.options import VideoOptions
from isomer.serve.options import Limits
from isomer.serve.workers import frame_tasks, tasks
from isomer.serve.workers.result_tasks import TIMELINE, ResultRequest, write_result
from isomer.serve.workers.search import needs_search

HOST = MovingBox(RED, (40, 140), lambda n: (30 + n, 52))
GUEST = MovingBox(BLUE, (36, 90), lambda n: (200, 50))
AT_HOST, AT_GUEST = "0.16,0.5@0", "0.68,0.5@0"
PICTURE = np.s_[24:168]  # between black bars
HIDE = "--invert --background white"


class BlindToBlue(ColorBackend):
    def start(self, frames, flows):
        maps = super().start(frames, flows)() * (frames.argmax(-1) != 2)
        return lambda: maps


@pytest.fixture(autouse=True)
def networks(color_network, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)


def film(boxes=(HOST, GUEST), folder="clip", count=3):
    """Write a video with bars, before which the host stands with his feet; return its true labels."""
    truths = []
    for frame, truth in render_boxes(boxes, count):
        truth[168:174] = 0  # dark trousers, so that the bar is found all the same
        image = frame.image * (truth > 0)[..., None]
        image[PICTURE] = frame.image[PICTURE]
        write_image(Path(folder, f"{frame.name}.png"), image)
        truths.append(truth)
    return np.array(truths)


def run(command):
    return main([*command.split(), "-q"])


def read(folder):
    return np.array([read_image(path) for path in sorted(Path(folder).glob("*.png"))])


def hide(command):
    """Return the pixels that a command covers."""
    assert run(f"{command} {HIDE} --format composites -o out") == 0
    return read("out").min(-1) == 255


def test_a_cutout_lacks_the_feet_in_the_bar():
    truths = film()
    assert run("clip --format masks -o masks") == 0
    assert truths[:, 172:].any()
    assert not read("masks")[:, 172:].any()


@pytest.mark.parametrize("quality", ["fast", "default"])
@pytest.mark.parametrize("source", ["clip", "clip.isomer.json"])
@pytest.mark.parametrize("choice", ["", "--keep 1", "--keep largest", f"--keep {AT_HOST}"])
def test_all_of_an_object_is_covered_however_it_is_chosen(choice, source, quality):
    truths = film([HOST, GUEST] if choice else [HOST])
    if source != "clip":
        assert run(f"objects clip -o {source} --quality {quality}") == 0
    is_covered = hide(f"{source} {choice} --quality {quality}")
    assert is_covered[truths == 1].all()
    assert not is_covered[truths == 2].any()


@pytest.mark.parametrize("options", [{"quality": "fast"}, {"keep": [1]}])
def test_a_segmenter_draws_all_of_an_object_for_hiding(options):
    truths = film([HOST])
    masks = np.array([frame.mask() for frame in Segmenter(**options)(open_frames("clip"), for_hiding=True)])
    assert masks[:, 176:][truths[:, 176:] == 1].mean() > 0.9


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="no named pipes")
def test_a_pipe_is_hidden_like_a_file():
    film([HOST])
    assert run("clip --background original --format composite -o clip.mkv") == 0
    os.mkfifo("pipe")
    Thread(target=Path("pipe").write_bytes, args=[Path("clip.mkv").read_bytes()], daemon=True).start()
    is_covered = hide("pipe")
    shutil.rmtree("out")
    assert is_covered[:, 180, 50].all()
    assert np.array_equal(is_covered, hide("clip.mkv"))


def test_a_batch_covers_all_of_an_id():
    truths = film()
    assert run(f"batch clip -o out --keep 1 {HIDE} --format composites") == 0
    assert (read("out/clip_composites")[truths == 1] == 255).all()


def test_a_point_in_a_bar_of_a_project_is_found():
    truths = film()
    assert run("objects clip -o clip.isomer.json") == 0
    assert hide("clip.isomer.json --keep 0.16,0.98@0")[:, 174:][truths[:, 174:] == 1].all()


def test_an_object_that_only_a_click_has_found_is_tracked_again():
    use_main_network(BlindToBlue())
    truths = film()
    assert run(f"correct clip --add {AT_GUEST} --object 2 --start 0 --end 0") == 0
    is_covered = hide("clip.isomer.json --keep 2")
    assert is_covered[truths == 2].all()
    assert not is_covered[truths == 1].any()


def test_the_masks_of_another_tool_are_hidden_as_they_are():
    truths = film()
    for index, truth in enumerate(truths):
        write_image(Path("masks", f"{index:05d}.png"), (truth == 2) * np.uint8(255))
    assert run("convert masks --video clip -o clip.isomer.json") == 0
    is_covered = hide("clip.isomer.json")
    assert is_covered[truths == 2].all()
    assert not is_covered[truths == 1].any()


def test_a_job_is_searched_once_for_a_single_object():
    folder, limits = Path("job"), Limits()
    truths = film(folder="job/frames")
    tasks.segment(folder, VideoOptions(), limits, lambda *_: None)
    unload_networks_of_server()
    options = VideoOptions(keep=[1], invert=True, background="white", formats=["composites"])
    assert needs_search(folder, options)
    write_result(folder, ResultRequest(TIMELINE, options, 0, ""), Path("out.json"), limits, 2**30, lambda *_: None)
    assert not needs_search(folder, options)
    assert not needs_search(folder, VideoOptions(keep=[2], invert=True, background="white"))
    image = cv2.imdecode(np.frombuffer(frame_tasks.render_frame(folder, limits, 1, options), np.uint8), 1)
    assert (image[truths[1] == 1] == 255).all()
    assert not (image[truths[1] == 2] == 255).all(-1).any()


@pytest.mark.parametrize("command", ["clip", "clip --quality fast", "clip --keep largest", "clip.isomer.json"])
@pytest.mark.filterwarnings("ignore:.*no object found")
def test_nothing_is_written_if_the_object_is_not_found(command, capsys):
    film([])
    assert run("objects clip -o clip.isomer.json") == 0
    Path("before.mp4").touch()
    for output in "out.mp4", "before.mp4":
        assert run(f"{command} {HIDE} -o {output}") == 2
    assert "--keep all" in capsys.readouterr().err.splitlines()[-1]
    assert not Path("out.mp4").exists()
    assert not Path("before.mp4").stat().st_size


def test_an_excerpt_without_the_chosen_object_is_not_written():
    film([HOST, MovingBox(BLUE, (36, 90), lambda n: (200, 50) if n > 3 else None)], count=8)
    assert run("objects clip -o clip.isomer.json") == 0
    with pytest.raises(InputError, match="chosen object is in none of the frames"):
        segment_video("clip.isomer.json", "out.mp4", keep=[2], end=1, invert=True, background="blur")
    assert not Path("out.mp4").exists()


def test_a_pipe_gets_no_byte_if_the_object_is_not_found(capfdbinary):
    film([])
    assert run(f"clip {HIDE} --format composite -o -") == 2
    assert not capfdbinary.readouterr().out


def test_empty_masks_of_another_tool_give_no_output():
    film()
    for index in range(3):
        write_image(Path("masks", f"{index:05d}.png"), np.zeros((192, 320), np.uint8))
    assert run(f"convert masks --video clip {HIDE} -o out.mp4") == 2
    assert not Path("out.mp4").exists()


def test_a_batch_fails_for_a_video_without_the_object():
    film([])
    assert run(f"batch clip -o out {HIDE} --format composite") == 1
    assert not list(Path("out").glob("*.mp4"))


@pytest.mark.filterwarnings("default::UserWarning")
@pytest.mark.usefixtures("recwarn")
@pytest.mark.parametrize("source", ["clip", "clip.isomer.json"])
def test_the_notes_reach_json_and_python(source, capsys):
    film([MovingBox(RED, (60, 100), lambda n: (30, 50) if n < 2 else None)], count=4)
    assert run("objects clip -o clip.isomer.json") == 0
    capsys.readouterr()
    assert run(f"{source} {HIDE} -o out.mp4 --json") == 0
    summary = segment_video(source, "out.mp4", invert=True, background="white")
    for notes, remedy in (json.loads(capsys.readouterr().out)["warnings"], "--keep all"), (summary.warnings, "keep="):
        assert f"only the main object is hidden; to hide everybody, add {remedy}" in notes[0]
        assert "check frames 2-3 before you publish" in notes[1]
