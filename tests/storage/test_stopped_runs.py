"""A run that was stopped goes on, and gives the masks and IDs of one that never was."""

import io
import itertools
import json
import logging
import os
import re
import subprocess
import sys
import zipfile
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.color_sam import ColorSam
from stand_ins.networks import describe_objects_by_colors, let_search_choose, use_main_network, use_tracker
from stand_ins.work import record_refined_frames, stop_after_storing

from isomer import open_frames
from isomer.cli.main import main
from isomer.media.reading.sampling import SampledFrames
from isomer.objects.detection.choice import Choice, Role
from isomer.objects.detection.detected_objects import DetectedObject, Sighting
from isomer.options import VideoOptions
from isomer.pipeline.outputs import feed_frames
from isomer.pipeline.store import Store
from isomer.runtime.networks.detector import Detection
from isomer.storage import Results
from isomer.tracking.prompts import ChosenPoint

LENGTH, CUT = 216, 170
COMMAND = ["clip", "--tracking", "448", "--detail", "0", "--edges", "map", "--format", "probabilities"]


class WaitingForSign(ColorBackend):
    """Shows what is blue only in frames whose first row is black."""

    def start(self, frames, flows):
        maps = super().start(frames, flows)() * ((frames[:, :1, :1].max(-1) < 20) | (frames.argmax(-1) == 0))
        return lambda: maps


def replace_networks():
    use_main_network(WaitingForSign())
    use_tracker(ColorSam())
    describe_objects_by_colors()


@pytest.fixture(autouse=True)
def clip(monkeypatch, tmp_path):
    """Work beside a video with an object that only late votes show, repeated frames, and a cut after black ones."""
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    replace_networks()
    Path("clip").mkdir()
    boxes = [
        MovingBox(RED, (70, 90), lambda n: (20 + n % 2 * (n < 188), 50)),
        MovingBox(BLUE, (80, 90), lambda n: (130 + min(n, 188) // 2, 70)),
    ]
    for frame, _ in render_boxes(boxes, LENGTH):
        image = cv2.resize(frame.image, (80, 48), interpolation=cv2.INTER_AREA)
        image[:2] *= frame.index < 120
        image = image if frame.index < CUT - 2 else image[:, ::-1] // 3 * 2 * (frame.index >= CUT)
        cv2.imwrite(f"clip/{frame.name}.png", image[..., ::-1])


def read_maps(folder):
    return [file.read_bytes() for file in sorted(Path(folder).iterdir())]


@pytest.mark.heavy
def test_runs_that_are_killed_at_random_moments_go_on_to_the_same_masks(tmp_path):
    assert main([*COMMAND, "-o", "expected", "--no-reuse"]) == 0
    rng, starts = np.random.default_rng(0), []
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    for moment in 2 * rng.integers(105, 140), 2 * rng.integers(150, 190), None:  # two files are renamed for each frame
        command = [sys.executable, __file__, str(moment or -1), *COMMAND, "-o", "out"]
        run = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        assert run.returncode == (9 if moment else 0), run.stderr
        starts += map(int, re.findall(r"goes on after the (\d+) frames", run.stderr))
    assert starts == [96, 144]
    assert read_maps("out") == read_maps("expected")
    assert not list(tmp_path.glob(".*"))  # neither temporary maps nor partial outputs
    assert [file.name for file in tmp_path.glob("cache/isomer/maps/*/*")] == ["finished.zip"]


def segment(options, stop=None, point=None, cuts=(CUT,)):
    """Return the bytes of the results with their objects; None if the run is stopped at a frame."""

    def check(frame):
        if frame.index == stop:
            raise KeyboardInterrupt

    frames = SampledFrames(open_frames("clip"))
    with Results() as results, Store(frames, results, VideoOptions(**options), point=point) as store:
        try:
            store.fill(check)
        except KeyboardInterrupt:
            return None
        assert results.cuts == list(cuts)
        assert len(results.objects.objects) > bool(cuts)
        results.save(Path("results.zip"))
    return Path("results.zip").read_bytes()


@pytest.mark.heavy
@pytest.mark.parametrize(
    "options",
    [{"tracking": 448}, {"tracking": 0, "size": 64}, pytest.param({"quality": "best"}, marks=pytest.mark.slow)],
    ids=["tracked", "untracked", "best"],
)
def test_ids_are_the_same_after_stops_and_damage(options, caplog, tmp_path):
    options = {"detail": 0, "tracking": 448} | options
    expected = segment(options)
    options["reuse"] = True
    with caplog.at_level(logging.INFO, "isomer"):
        assert segment(options, stop=150) is None
        [part] = tmp_path.glob("cache/isomer/maps/*/96.zip")
        part.write_bytes(part.read_bytes()[:-9] if "quality" not in options else part.read_bytes())
        assert segment(options, stop=200) is None
        assert segment(options) == expected
    assert re.findall(r"goes on after the (\d+) frames", caplog.text) == [
        "144" if "quality" in options else "96",
        "192",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("source", ["point", "names"])
def test_chosen_objects_stay_chosen(source, caplog):
    sightings = [Sighting(n, Detection((0.06, 0.26, 0.22, 0.47), {"dog": 0.99})) for n in range(0, 160, 40)]
    choices = [[Choice(DetectedObject(sightings), Role.MAIN)]] * 2  # a run that goes on does not search again
    let_search_choose(choices.pop)
    options = {"detail": 0, "tracking": 448, "names": source == "names"}
    point = ChosenPoint((0.17, 0.5), position=10) if source == "point" else None
    expected = segment(options, point=point)
    with caplog.at_level(logging.INFO, "isomer"):
        assert [segment(options | {"reuse": True}, stop, point) for stop in (100, None)] == [None, expected]
    assert "goes on after the 96 frames" in caplog.text


@pytest.mark.heavy
def test_a_stopped_run_leaves_no_picture_and_reads_its_first_frame_again(tmp_path, caplog):
    for file in sorted(Path("clip").iterdir())[CUT - 2 :]:  # one shot, so the tracker needs frame 0 again
        file.write_bytes(Path("clip/00100.png").read_bytes())
    options, point = {"detail": 0, "tracking": 448, "reuse": True}, ChosenPoint((0.17, 0.5))
    assert segment(options, 200, point) is None
    notes = {file.stem: zipfile.ZipFile(file).read("note") for file in tmp_path.glob("cache/isomer/maps/*/*.note")}
    assert notes.keys() == {"shots", "identities"}
    assert json.loads(notes["shots"])
    with np.load(io.BytesIO(notes["identities"])) as identities:
        arrays = [array for array in identities.values() if array.ndim > 1]
    assert arrays
    assert not [array.shape for array in arrays if array.dtype == np.uint8 or (array.ndim > 2 and array.shape[2] < 5)]
    with caplog.at_level(logging.INFO, "isomer"):
        assert segment(options, point=point, cuts=[]) == segment(options | {"reuse": False}, point=point, cuts=[])
    assert "goes on after the 192 frames" in caplog.text


@pytest.mark.parametrize("tracking", [448, pytest.param(0, marks=pytest.mark.slow)])
def test_a_stopped_output_computes_only_the_edges_that_it_lacks(tracking):
    def write(reuse, count=None):
        computed.clear()
        options = VideoOptions(tracking=tracking, detail=0, reuse=reuse)
        frames = SampledFrames(open_frames("clip"), end=104)
        return feed_frames(frames, lambda rest: [f.alpha_values() for f in itertools.islice(rest, count)], options)

    computed = record_refined_frames()
    expected = write(reuse=False)
    write(reuse=True, count=100)
    np.testing.assert_array_equal(write(reuse=True), expected)
    assert computed == list(range(96, 105))
    np.testing.assert_array_equal(write(reuse=True), expected)
    assert not computed


@pytest.mark.heavy
def test_a_batch_goes_on_within_a_video(caplog):
    command = ["batch", "clip", "--tracking", "0", "--size", "64", "--end", "59", *COMMAND[3:]]
    assert main([*command, "-o", "expected", "--no-reuse"]) == 0
    stop_after_storing(55, SystemExit)
    with pytest.raises(SystemExit):
        main([*command, "-o", "out"])
    assert main([*command, "-o", "out"]) == 0
    assert "goes on after the 48 frames" in caplog.text
    assert read_maps("out/clip_probabilities") == read_maps("expected/clip_probabilities")


if __name__ == "__main__":  # the command, which dies without any clean-up at the moment that it renames a certain file
    renamed = itertools.count()
    sys.addaudithook(lambda event, _: event == "os.rename" and next(renamed) == int(sys.argv[1]) and os._exit(9))
    replace_networks()
    sys.exit(main(sys.argv[2:]))
