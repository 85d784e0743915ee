"""Every way to hide everybody searches for people. Only the detector's stand-in finds the visitor, who is yellow."""

from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.networks import lose_detector, unload_networks_of_server, use_detector, use_main_network

from isomer import segment_video
from isomer.cli.main import main
from isomer.corrections.history import add_patch, begin_step, commit_steps
from isomer.errors import InputError
from isomer.media.images.files import read_image, write_image
from isomer.objects.corrections import Correction
from isomer.objects.geometry import box_around
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.hiding.objects import HiddenObjects
from isomer.runtime.networks.detector import Detection
from isomer.serve.options import Limits
from isomer.serve.workers import frame_tasks, tasks
from isomer.serve.workers.result_tasks import ResultRequest, write_result
from isomer.serve.workers.search import needs_search
from isomer.storage.job import job_results
from isomer.storage.patch import Patch
from isomer.storage.results import Origin, Results

YELLOW, CYAN = (220, 210, 10), (20, 200, 200)
BOXES = [
    MovingBox(RED, (80, 120), lambda n: (30 + 2 * n, 30)),
    MovingBox(BLUE, (70, 110), lambda n: (150, 50)),
    MovingBox(YELLOW, (24, 36), lambda n: (280, 60)),
]
HOST, GUEST, VISITOR = 1, 2, 3
AT_HOST, AT_VISITOR = "0.22,0.5@0", "0.91,0.4@0"
COUNT = 3


class BlindToYellow(ColorBackend):
    def start(self, frames, flows):
        maps = super().start(frames, flows)() * (frames[..., :2].min(-1) < 100)
        return lambda: maps


def detect(image):
    masks = (cv2.inRange(image, np.subtract(color, 44.0), np.add(color, 44.0)) > 0 for color in (RED, BLUE, YELLOW))
    return [Detection(box_around(mask), {"person": 0.99}) for mask in masks if mask.any()]


@pytest.fixture(autouse=True)
def networks(color_network, monkeypatch, tmp_path):
    use_main_network(BlindToYellow())
    use_detector(detect)
    monkeypatch.chdir(tmp_path)


def film(boxes=BOXES, folder="clip"):
    """Write a video, and return its frames with their true labels."""
    scene = list(render_boxes(boxes, COUNT))
    for frame, _ in scene:
        write_image(Path(folder, f"{frame.name}.png"), frame.image)
    return scene


def run(command):
    return main([*command.split(), "-q"])


def list_visible(scene, images):
    """Return the true IDs of the objects that are unchanged in all frames; the others have to be hidden in all."""
    fractions = {}
    for (frame, truth), image in zip(scene, images, strict=True):
        for object_id in np.unique(truth)[1:]:
            fractions.setdefault(int(object_id), []).append((image == frame.image).all(2)[truth == object_id].mean())
    assert all(max(values) < 0.02 or min(values) > 0.85 for values in fractions.values()), fractions
    return {object_id for object_id, values in fractions.items() if min(values) > 0.85}


def hide(scene, source, options, cover="blur"):
    assert run(f"{source} --invert --background {cover} --format composites -o out --overwrite {options}") == 0
    return list_visible(scene, map(read_image, sorted(Path("out").glob("*.png"))))


@pytest.mark.parametrize(
    ("options", "visible"),
    [
        ("--keep all", set()),
        ("--drop 1", {HOST}),
        ("--drop 2 --quality fast", {GUEST}),
        ("--keep 1", {GUEST, VISITOR}),
        ("--keep all --crop 0,0,130,192", set()),
        (f"--drop {AT_VISITOR} --crop 0,0,130,192", {VISITOR}),
    ],
)
def test_neither_an_id_nor_a_crop_turns_the_search_off(options, visible):
    assert hide(film(), "clip", options) == visible


@pytest.mark.parametrize("cover", ["black", "wall.png"])
def test_a_color_or_a_picture_hides_everybody_too(cover):
    write_image(Path("wall.png"), np.full((9, 16, 3), 255, np.uint8))
    assert hide(film(), "clip", "--keep all", cover) == set()


@pytest.mark.parametrize(
    ("options", "visible"),
    [("--keep all", set()), ("--keep person", set()), ("--drop 2", {GUEST}), (f"--drop {AT_HOST}", {HOST})],
)
def test_a_project_is_searched_and_stays_as_it_is(options, visible):
    scene = film()
    assert run("objects clip -o clip.isomer.json") == 0
    before = [path.read_bytes() for path in sorted(Path().glob("clip.isomer.*"))]
    assert hide(scene, "clip.isomer.json", options) == visible
    assert [path.read_bytes() for path in sorted(Path().glob("clip.isomer.*"))] == before


@pytest.mark.heavy
def test_corrections_count_beside_the_search_but_uncover_nothing():
    poster = MovingBox(CYAN, (50, 60), lambda n: (230, 120))
    scene = film([*BOXES, poster])
    assert run("objects clip -o clip.isomer.json") == 0
    for correction in "--add 0.75,0.1@0", "--remove 0.8,0.8@0", "--remove 0.58,0.5@0":  # a spot, the poster, the guest
        assert run(f"correct clip.isomer.json {correction}") == 0
    assert run("clip.isomer.json --keep all --format masks -o masks") == 0
    is_added = (read_image(Path("masks/00000.png"))[..., 0] > 0) & (scene[0][1] == 0)
    assert hide(scene, "clip.isomer.json", "--keep all", "black") == set()
    assert is_added[:40, 220:260].any()
    assert not read_image(Path("out/00000.png"))[is_added].any()


@pytest.mark.heavy
@pytest.mark.parametrize("options", ["", "--smoothing 0"], ids=["the project's masks", "other masks"])
def test_somebody_who_was_removed_from_a_cutout_is_hidden_in_the_video(options):
    scene = film()
    assert run("correct clip --remove 0.58,0.5@0") == 0
    assert hide(scene, "clip", f"--drop {AT_HOST} {options}") == {HOST}


def test_a_project_without_the_detector_gives_nothing():

    film()
    assert run("objects clip -o clip.isomer.json") == 0
    lose_detector()
    with pytest.raises(InputError, match="needs the detector: cannot be downloaded"):
        segment_video("clip.isomer.json", "out.mp4", keep=["all"], invert=True, background="blur")
    assert not Path("out.mp4").exists()


def test_a_batch_searches_beside_an_id():
    scene = film()
    assert run("batch clip -o out --drop 1 --invert --format composites") == 0
    assert list_visible(scene, map(read_image, sorted(Path("out/clip_composites").glob("*.png")))) == {HOST}


def test_a_job_is_searched_once_when_a_result_hides_everybody():
    folder, limits = Path("job"), Limits()
    scene = film(folder="job/frames")
    tasks.segment(folder, VideoOptions(), limits, lambda *_: None)
    unload_networks_of_server()
    options = VideoOptions(drop=[1], invert=True, background="pixelate", formats=["composites"])
    assert needs_search(folder, options)
    write_result(folder, ResultRequest("composites", options, 0, ""), Path("out.zip"), limits, 2**30, lambda *_: None)
    assert not needs_search(folder, options)
    pictures = (frame_tasks.render_frame(folder, limits, position, options) for position in range(COUNT))
    images = [cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_COLOR)[..., ::-1] for data in pictures]
    assert list_visible(scene, images) == {HOST}
    assert len(Results.open(job_results(folder)).objects.objects) == 2


@pytest.mark.parametrize("guest_is_in_front", [False, True])
def test_the_one_to_show_stays_sharp_beside_a_hidden_one(guest_is_in_front):
    host, guest = MovingBox(RED, (60, 120), lambda n: (40, 30)), MovingBox(BLUE, (70, 110), lambda n: (110 - 9 * n, 50))
    scene = film([host, guest] if guest_is_in_front else [guest, host])
    assert run(f"clip --drop {AT_HOST} --invert --background black --format composites -o out") == 0
    for frame, truth in scene:
        image = read_image(Path("out", f"{frame.name}.png"))
        is_host = truth == (1 if guest_is_in_front else 2)
        is_guest = (truth > 0) & ~is_host
        is_inner = cv2.erode(is_host.view(np.uint8), np.ones((7, 7), np.uint8)) > 0
        is_near_guest = cv2.dilate(is_guest.view(np.uint8), np.ones((21, 21), np.uint8)) > 0
        assert not image[is_guest].any()
        assert (image == frame.image)[is_inner & ~is_near_guest].all()


def draw_kitchen(left, name=None, holder=None):
    """Return searched results with a host, a guest, and as object 3 a bowl of each; `left` moves the first."""
    results, all_labels = Results(), []
    for position in range(10):
        labels = np.zeros((192, 320), np.uint8)
        labels[20:, 30:130], labels[20:, 200:300] = HOST, GUEST
        labels[90:120, left(position) : left(position) + 40] = labels[90:120, 220:260] = 3
        results.append(FrameTime(position, position / 10), (labels > 0) * np.uint8(255))
        all_labels.append(labels)
    host, guest, bowls = objects_in(all_labels, results.frame_times)
    objects = [replace(host, name="person"), replace(guest, name="person"), replace(bowls, name=name, holder=holder)]
    results.set_objects(VideoObjects(objects, results.frame_times, all_labels), [])
    results.origin, results.searched_names = Origin.HIDING, frozenset({"person"})
    return results


@pytest.mark.parametrize(
    ("left", "details", "keep", "is_shown"),
    [
        (lambda n: 60, {}, [], True),
        (lambda n: 60, {"name": "person"}, [], False),
        (lambda n: 60, {"holder": GUEST}, [], False),
        (lambda n: 60, {}, ["all", 3], False),
        (lambda n: 60 if n < 3 else 145, {}, [], False),
    ],
    ids=["a bowl", "a child", "the guest's", "chosen", "somebody who passes"],
)
def test_what_the_one_to_show_holds_stays_sharp_although_it_has_no_holder(left, details, keep, is_shown):
    with draw_kitchen(left, **details) as results:
        hidden = HiddenObjects(results, VideoOptions(keep=keep, drop=[HOST], invert=True, background="blur"))
        values, shown = hidden.read_map(0, step=0), hidden.read_shown(0)
    assert np.all(values[95:115, 65:95] == (0 if is_shown else 255))
    assert np.all(shown[95:115, 65:95] == is_shown)
    assert np.all(values[25:, 205:295] == 255)


def test_what_is_painted_on_a_held_thing_is_hidden():
    with draw_kitchen(lambda n: 60) as results:
        ids = np.zeros((192, 320), np.uint8)
        ids[95:115, 65:85] = 4
        begin_step(results, Correction(0, box=(0.2, 0.5, 0.07, 0.1)))
        add_patch(results, 1, 0, Patch((ids > 0) * np.uint8(255), 0 * ids, ids))
        commit_steps(results)
        values = HiddenObjects(results, VideoOptions(drop=[HOST], invert=True, background="blur")).read_map(0, step=1)
    assert np.all(values[100:110, 70:80] == 255)
    assert not values[95:115, 92:100].any()


def test_an_output_that_hides_nothing_says_so():
    film(BOXES[:1])
    with pytest.warns(UserWarning, match="nothing was found to hide"):
        segment_video("clip", "out.mp4", drop=[AT_HOST], invert=True, background="blur")
