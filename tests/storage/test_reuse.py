"""A second run uses the stored maps of the first, and never those of another video, option or program."""

import os
import shutil
import stat
import subprocess
import sys
import zipfile
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from stand_ins.devices import pretend_devices, pretend_gpu_driver
from stand_ins.disks import fill_disk, use_temporary_folder
from stand_ins.limits import set_limits
from stand_ins.networks import forbid_tracker
from stand_ins.packages import fingerprint_installation_in
from stand_ins.work import count_work, forbid_work

from isomer import open_frames, segment_video
from isomer.cli.main import main
from isomer.errors import warn_about_maps
from isomer.media.reading.sampling import SampledFrames
from isomer.options import VideoOptions
from isomer.pipeline import find_objects
from isomer.pipeline.store import Store
from isomer.storage import Results, reuse

OPTIONS = {"tracking": 448, "detail": 0, "edges": "map", "formats": ["probabilities"], "reuse": True}


@pytest.fixture(autouse=True)
def store(color_network, monkeypatch, tmp_path):
    """Work beside a short clip; return the folder of the stored maps."""
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    Path("clip").mkdir()
    boxes = [MovingBox(RED, (70, 90), lambda n: (20 + 3 * n, 50)), MovingBox(BLUE, (50, 60), lambda n: (220, 3 * n))]
    for frame, _ in render_boxes(boxes, 5):
        cv2.imwrite(f"clip/{frame.name}.png", frame.image[..., ::-1])
    return tmp_path / "cache" / "isomer" / "maps"


@pytest.fixture
def loads():
    """Return a list that gets an item whenever the networks are loaded."""
    return count_work("loading networks")


def run(video="clip", **options):
    shutil.rmtree("out", ignore_errors=True)
    segment_video(video, "out", **OPTIONS | options)
    return [file.read_bytes() for file in sorted(Path("out").rglob("*.png"))]


@pytest.mark.parametrize("options", [{}, {"tracking": 0}, {"keep": [2]}, {"tracking": 0, "keep": [2]}])
def test_a_second_run_loads_no_network_and_writes_the_same(options, loads):
    first = run(**options)
    forbid_tracker()
    assert run(**options) == first
    assert (len(first), len(loads)) == (5, 1)


@pytest.mark.heavy
@pytest.mark.parametrize(
    "options",
    [{"edges": "refined"}, {"edges": "matte", "formats": ["mattes"]}, {"edges": "refined", "keep": [2]}],
)
def test_a_second_run_has_the_same_edges_without_computing_them(options):
    first = run(**options)
    forbid_work("estimating edges")
    assert run(**options) == first


@pytest.mark.heavy
def test_other_objects_or_another_kind_get_edges_of_their_own():
    for options in {"keep": [1]}, {"keep": [2]}, {"keep": [2], "edges": "map"}, {"keep": [2], "edges": "matte"}:
        options = {"edges": "refined", "end": 2, "formats": ["mattes"]} | options
        assert run(**options) == run(**options, reuse=False)


@pytest.mark.heavy
def test_damaged_edges_are_computed_again(store):
    options, rng = {"edges": "refined", "tracking": 0, "end": 2}, np.random.default_rng(0)
    expected = run(**options)
    [file] = store.glob("*/edges-0.zip")
    data = file.read_bytes()
    for place in [*rng.integers(len(data), size=3), *(len(data) - rng.integers(1, 450, size=7))]:
        file.write_bytes(data[:place] + bytes([data[place] ^ 64]) + data[place + 1 :])
        assert run(**options) == expected


@pytest.mark.heavy
@pytest.mark.parametrize("cause", ["a full disk", "their limit"])
def test_edges_that_do_not_fit_leave_nothing_behind(cause, store):

    if cause == "a full disk":
        fill_disk("stored edges")
    else:
        set_limits(stored_edges_bytes=1)
    assert run(edges="refined", tracking=0) == run(edges="refined", tracking=0, reuse=False)
    assert [file.name for file in store.glob("*/*")] == ["finished.zip"]


def test_commands_reuse_by_default_and_say_so(loads, caplog):
    command = ["clip", "--tracking", "448", "--detail", "0", "--edges", "map"]
    assert main([*command, "--background", "red", "-o", "red.mp4"]) == 0
    assert "earlier run" not in caplog.text
    assert main([*command, "--background", "blur", "--grow", "2", "--threshold", "0.3", "-o", "blur.mp4"]) == 0
    assert (len(loads), caplog.text.count("earlier run")) == (1, 1)
    assert main([*command, "--no-reuse", "-o", "again.mp4"]) == 0
    assert len(loads) == 2


def test_a_list_of_objects_serves_the_choice_of_one(loads):
    options = VideoOptions(**OPTIONS)
    objects = find_objects("clip", options)
    assert (find_objects("clip", options), len(objects)) == (objects, 2)
    assert run(keep=[1]) != run(keep=[2])
    assert len(loads) == 1


@pytest.mark.heavy
@pytest.mark.parametrize(
    "options", [{"stride": 2}, {"start": 1}, {"end": 3}, {"crop": "0,0,200,192"}, {"smoothing": 0}, {"objects": True}]
)
def test_other_options_get_maps_of_their_own(options, loads):
    run()
    run(**options)
    assert len(loads) == 2


def test_a_changed_frame_counts_although_it_has_its_old_size_and_time(loads):
    cv2.imwrite("clip/00005.bmp", image := cv2.imread("clip/00004.png"))
    before, times = run(), Path("clip/00005.bmp").stat()
    cv2.imwrite("clip/00005.bmp", image[::-1])
    if os.name != "nt":  # which has no time of the last change that programs cannot set
        os.utime("clip/00005.bmp", ns=(times.st_atime_ns, times.st_mtime_ns))
    assert run() == run(reuse=False) != before


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["package/pipeline/stream.py", "package/weights/dinov2.onnx", "own.xml", "own.bin"])
def test_changed_code_or_weights_count(name, loads, tmp_path):
    fingerprint_installation_in(tmp_path / "package")
    Path("own.xml").write_text("graph")
    for folder in "weights", "pipeline":
        Path("package", folder).mkdir(parents=True)
    for content, count in ("old", 1), (None, 1), ("newer", 2):
        if content:
            Path(name).write_text(content)
        run(model="own.xml")
        assert len(loads) == count


@pytest.mark.heavy
@pytest.mark.parametrize("how", ["Python's default", "variable"])
def test_nothing_is_read_or_left_without_reuse(how, store, loads, monkeypatch, tmp_path):
    temporary = use_temporary_folder(tmp_path / "temporary")
    options = {name: value for name, value in OPTIONS.items() if name != "reuse" or how == "variable"}
    with monkeypatch.context() as patch:
        patch.setenv("ISOMER_REUSE", "0" if how == "variable" else "1")
        segment_video("clip", "out", **options)
        assert not store.exists()
        assert not list(temporary.iterdir())
        monkeypatch.setenv("ISOMER_REUSE", "1")
        run()
        patch.setenv("ISOMER_REUSE", "0" if how == "variable" else "1")
        segment_video("clip", "out", **options)
    assert len(loads) == 3


def test_the_masks_of_a_gpu_are_not_taken_for_those_of_the_processor(monkeypatch):
    """Machines may share a home folder, and the device is `auto` on all of them."""

    def compute_key(has_driver, devices):
        pretend_gpu_driver(has_driver)
        pretend_devices(onnx=devices)
        return reuse.compute_key(VideoOptions(), None)

    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "0")
    on_processor, in_pytorch, in_onnx = compute_key(False, []), compute_key(True, []), compute_key(True, ["cuda"])
    assert len({on_processor, in_pytorch, in_onnx}) == 3
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "1")
    assert compute_key(True, ["cuda"]) == in_onnx
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "")
    assert compute_key(True, ["cuda"]) != in_onnx


def test_the_store_is_private_and_has_only_maps(store):
    run()
    [entry] = store.iterdir()
    assert os.name == "nt" or stat.S_IMODE(store.stat().st_mode) == 0o700
    with zipfile.ZipFile(*entry.iterdir()) as files:
        assert {Path(name).parts[0] for name in files.namelist()} == {"maps", "hair", "frames.jsonl", "beginnings.json"}


@pytest.mark.heavy
def test_damage_never_changes_the_masks(store, loads):
    expected, rng = run(tracking=0), np.random.default_rng(0)
    [file] = store.glob("*/*")
    data = file.read_bytes()
    for place in [*rng.integers(len(data), size=4), *(len(data) - rng.integers(1, 400, size=8))]:
        file.write_bytes(data[:place] + bytes([data[place] ^ 4]) + data[place + 1 :])
        assert run(tracking=0) == expected
    count = len(loads)
    file.write_bytes(data[:-30])
    assert run(tracking=0) == run(tracking=0) == expected
    assert len(loads) == count + 1


@pytest.mark.heavy
def test_a_run_works_without_a_cache_or_with_a_full_one(store, caplog):
    expected = run(reuse=False)
    store.parent.mkdir(parents=True, exist_ok=True)
    store.write_text("a file in the place of the folder")
    assert run() == expected
    store.unlink()

    fill_disk("stored maps")
    with caplog.at_level("INFO", "isomer"):
        assert run() == expected
    assert "not kept" in caplog.text
    assert not list(store.glob("*/*.zip"))


def test_two_runs_at_once_share_the_store(store, loads):
    options = VideoOptions(**OPTIONS)
    with Results() as results, Store(SampledFrames(open_frames("clip")), results, options, has_objects=False) as first:
        second = run()
        assert not list(store.glob("*/*"))  # it is the first run's
        first.fill()
        assert run() == second
    assert len(loads) == 2


def test_the_work_that_was_used_longest_ago_makes_room(store, loads):
    for end in 2, 3, 2:
        run(end=end)
    set_limits(stored_maps_bytes=1.5 * sum(file.stat().st_size for file in store.glob("*/*")))
    for end in 4, 2, 4:
        run(end=end)
    assert (len(loads), len(list(store.iterdir()))) == (3, 2)


def test_warnings_about_the_maps_come_again(color_sam):
    encode = color_sam.encode
    color_sam.encode = lambda *values: warn_about_maps(UserWarning("crowd")) or encode(*values)
    for _ in range(2):
        with pytest.warns(UserWarning, match="crowd"):
            run()
        forbid_work("segmenting")


@pytest.mark.heavy
def test_the_temporary_maps_of_a_killed_run_are_removed_by_the_next(tmp_path):
    temporary = use_temporary_folder(tmp_path / "temporary")
    program = "import os; from isomer.storage import Results; results = Results(); os._exit(0)"
    with Results():
        own = set(temporary.iterdir())
        subprocess.run([sys.executable, "-c", program], env=os.environ | {"TMPDIR": str(temporary)}, check=True)
        assert set(temporary.iterdir()) > own
        run(reuse=False)
        assert set(temporary.iterdir()) == own
