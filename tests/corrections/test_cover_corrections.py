"""A correction that was made for a cutout never uncovers anybody; one that was made for a cover does."""

import shutil
from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from flawed_results import store_labels

from isomer import Session, segment_video
from isomer.media import open_frames
from isomer.media.annotations.rle import encode_rle
from isomer.media.images.files import read_image, write_image
from isomer.objects.corrections import Correction, Stroke
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, open_project, select_maps
from isomer.storage.project import save_project
from isomer.storage.results import Origin

HOST, GUEST = 1, 2
BOXES = [MovingBox(RED, (80, 120), lambda n: (30 + n, 30)), MovingBox(BLUE, (70, 110), lambda n: (190, 50))]
FRAMES, TRUTH = zip(*render_boxes(BOXES, 2), strict=True)
AT_HOST, AT_GUEST = (0.22, 0.5), (0.7, 0.55)
REMOVE_GUEST = Correction(0, remove=(AT_GUEST,))
REMOVALS = {
    "click": REMOVE_GUEST,
    "eraser": Correction(0, brush=Stroke(((0.7, 0.3), (0.7, 0.8)), 0.3, erase=True)),
    "mask": Correction(0, mask=dict(encode_rle(np.uint8(TRUTH[0] == HOST)))),
    "empty mask": Correction(0, mask={"size": [1, 1], "counts": "1"}, end=1),
}
COVER = {"invert": True, "background": "black"}

pytestmark = pytest.mark.usefixtures("color_network")


@pytest.fixture(autouse=True)
def clip(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for frame in FRAMES:
        write_image(Path("clip", f"{frame.name}.png"), frame.image)


def correct(*corrections, guest_id=GUEST, origin=Origin.IMPORT):
    """Create the project of the clip. Unless it is that of a cutout, no search makes up for what it uncovers."""
    with store_labels([np.uint8([0, HOST, guest_id])[truth] for truth in TRUTH]) as results:
        results.origin = origin
        save_project(Path("clip.isomer.json"), results, open_frames("clip"), VideoOptions())
    add_corrections("clip.isomer.json", corrections)


def list_visible(source="clip.isomer.json", **options):
    """Return who is sharp in a video that hides; the others have to be covered in all frames."""
    [out] = segment_video(source, "out", formats=["composites"], overwrite=True, **COVER, **options).outputs
    is_covered = np.array([~read_image(path).any(2) for path in sorted(out.glob("*.png"))])
    shares = {person: is_covered[np.equal(TRUTH, person)].mean() for person in (HOST, GUEST)}
    assert all(share == 1 or share < 0.1 for share in shares.values()), shares
    return {person for person, share in shares.items() if share < 1}


@pytest.mark.parametrize("removal", REMOVALS.values(), ids=REMOVALS)
def test_what_is_removed_from_a_cutout_stays_covered(removal, caplog):
    caplog.set_level("INFO", "isomer")
    correct(removal)
    with open_project("clip.isomer.json") as opened:
        assert not (opened.results.maps[0][TRUTH[0] == GUEST] > 127).any()
    assert list_visible() == set()
    assert "to show it, add drop=" in caplog.text


@pytest.mark.parametrize(
    ("source", "options", "visible"),
    [
        ("clip.isomer.json", {"keep": [GUEST]}, {HOST}),
        ("clip.isomer.json", {"keep": ["0.7,0.55@1"]}, {HOST}),
        ("clip", {"smoothing": 0}, set()),
        ("clip", {"smoothing": 0, "keep": ["0.7,0.55@1"]}, {HOST}),
        ("clip", {"at": "0.7,0.55@1"}, {HOST}),
    ],
)
def test_somebody_who_is_removed_from_a_cutout_can_be_hidden(source, options, visible):
    correct(REMOVE_GUEST)
    assert list_visible(source, **options) == visible


@pytest.mark.parametrize("origin", [Origin.IMPORT, Origin.CUTOUT])
@pytest.mark.parametrize("before", [[], [REMOVE_GUEST]], ids=["alone", "after a removal from the cutout"])
def test_a_correction_for_the_cover_uncovers(before, origin):
    correct(*before, replace(REMOVE_GUEST, for_cover=True), origin=origin)
    assert list_visible() == {GUEST}


def test_what_is_added_to_a_cutout_is_covered():
    correct(Correction(0, add=(AT_GUEST,)), guest_id=0)
    assert list_visible() == set()


@pytest.mark.parametrize(("drop", "visible"), [([], set()), ([2], {GUEST})])
def test_somebody_who_is_split_off_a_hidden_object_stays_covered_until_dropped(drop, visible):
    correct(Correction(0, add=(AT_GUEST,), select=True), guest_id=HOST)
    assert list_visible(keep=[HOST], drop=drop) == visible


def test_somebody_who_is_given_to_the_shown_object_stays_covered():
    correct(Correction(0, add=(AT_GUEST,), object_id=HOST, select=True))
    assert list_visible(keep=[HOST, GUEST], drop=[HOST]) == {HOST}


def test_a_session_reads_a_click_for_the_cover_in_the_cover():
    with Session([frame.image for frame in FRAMES], store_labels(TRUTH), detail=0) as session:
        session.add(REMOVE_GUEST)
        assert not session.list_meanings(1, *AT_GUEST, remove=True)
        assert session.list_meanings(1, *AT_GUEST, remove=True, for_cover=True)


@pytest.mark.parametrize("name", ["r4/edited/cars", "r8/project/cars", "r9/project/cars"])
def test_no_correction_of_an_earlier_release_uncovers(name):
    stored = Path(__file__).parents[1] / "compat/stored"
    for path in *stored.glob(f"{name}.isomer.*"), stored / name.partition("/")[0] / "cars.mp4":
        shutil.copy(path, ".")
    with open_project("cars.isomer.json") as opened:
        results = opened.results
        results.origin = Origin.IMPORT
        automatic, cutout, cover = (
            np.array([cv2.resize(values, opened.project.size) for values in maps], int)
            for maps in (results.at_step(0).main_maps, results.main_maps, select_maps(results, VideoOptions(**COVER)))
        )
    assert ((automatic > 200) & (cutout < 50)).any()
    assert not ((np.maximum(automatic, cutout) > 200) & (cover < 128)).any()
