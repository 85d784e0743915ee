"""Who is who after a cut, and what keeping and hiding make of a guess."""

import json
import warnings
from dataclasses import replace

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend
from stand_ins.networks import use_detector
from stand_ins.tracking import compare_objects_by

from isomer import Segmenter, open_frames, segment_video
from isomer.objects.identities import Arrival, Identities
from isomer.objects.likeness import CERTAIN, LIKELY, ObjectView, load_describer
from isomer.objects.tracked_object import FrameTime, TrackedObject, add_object
from isomer.objects.video_objects import VideoObjects
from isomer.runtime import Runtime


@pytest.mark.heavy
def test_an_object_in_another_light_is_more_alike_than_its_own_colors_shuffled(scene):
    (image, mask), (later, later_mask), describe = scene.render(0), scene.render(2), load_describer(Runtime())
    mask, shuffled = mask > 0, image.copy()
    shuffled[mask] = np.random.default_rng(0).permutation(image[mask])
    view = ObjectView(image, mask, describe)
    assert view.compare(ObjectView(np.uint8(0.75 * later[:, ::-1]), later_mask[:, ::-1] > 0, describe)) > CERTAIN
    assert view.compare(ObjectView(shuffled, mask, describe)) < LIKELY
    assert view.compare(ObjectView(image, np.zeros_like(mask), describe)) == 0


def arrive(level):
    return Arrival(np.full((8, 8, 3), level, np.uint8), np.ones((8, 8), bool))


@pytest.fixture
def identities():
    """Two views are the less alike, by a hundredth per level, the more their gray differs."""

    def compare(square, other):
        return 1 - abs(int(square.max((0, 1))[0]) - int(other.max((0, 1))[0])) / 100

    compare_objects_by(compare)
    identities = Identities(describe=None)
    assert identities.recognize([arrive(100), arrive(200)]) == [1, 2]
    return identities


@pytest.mark.parametrize(("level", "object_id", "guesses"), [(110, 1, {}), (70, 3, {3: 1}), (20, 3, {})])
def test_only_a_certain_match_gets_the_id_back(identities, level, object_id, guesses):
    assert (identities.recognize([arrive(level)]), identities.guesses) == ([object_id], guesses)


def test_the_better_of_two_doubles_gets_the_id_and_nobody_is_in_two_places(identities):
    assert identities.recognize([arrive(115), arrive(102)]) == [3, 1]
    assert identities.recognize([arrive(200)], present=[2]) == [4]
    assert not identities.guesses


@pytest.mark.parametrize(
    ("keep", "drop", "hides", "selected"),
    [
        ([1], [], False, {1, 3}),
        ([3], [], False, {1, 3}),
        ([1], [3], False, {1}),
        ([], [1], False, {2}),
        (["all", 3], [1], False, {2, 3}),
        ([], [1], True, {2, 3}),
        ([1], [], True, {1, 3}),
    ],
)
def test_keeping_follows_a_guess_and_hiding_does_not_trust_it(keep, drop, hides, selected):
    first, other, double = (add_object(n, FrameTime(0, 0.0)) for n in (1, 2, 3))
    double = TrackedObject.from_dict(json.loads(json.dumps(replace(double, probably=1).to_dict())))
    objects = VideoObjects([first, other, double], [], [])
    assert (objects.select_hidden(keep, drop)[0] if hides else objects.select(keep, drop)) == selected


@pytest.fixture
def shots(tmp_path):
    """Three shots of four frames, with a red box, a darker one, and a blue one."""
    (tmp_path / "clip").mkdir()
    for index in range(12):
        shot = index // 4
        coarse = np.random.default_rng(shot).integers(0, 60, (12, 20, 1)).repeat(3, 2) + (150, 20, 90)[shot]
        image = cv2.resize(np.uint8(coarse), (320, 192), interpolation=cv2.INTER_CUBIC)
        image[50:140, 20 + 100 * shot + index : 90 + 100 * shot + index] = (RED, (170, 30, 40), BLUE)[shot]
        cv2.imwrite(str(tmp_path / "clip" / f"{index:05d}.png"), image[..., ::-1])
    return tmp_path / "clip"


@pytest.fixture
def red_is_likely():
    def compare(square, other):
        return (LIKELY + CERTAIN) / 2 if min(square[112, 112, 0], other[112, 112, 0]) > 100 else 0

    compare_objects_by(compare)


@pytest.mark.heavy
@pytest.mark.parametrize("tracking", [448, 0])
def test_keeping_takes_the_guess_and_names_the_shot_without_the_object(color_sam, red_is_likely, shots, tracking):
    segmenter = Segmenter(backend=ColorBackend(), tracking=tracking, detail=0, keep=[1])
    with pytest.warns(UserWarning, match="^frames 8-11: the chosen object was not found"):
        frames = list(segmenter(open_frames(shots), 0.5))
    assert [int(frame.labels.max()) for frame in frames] == [1] * 8 + [0] * 4


def test_hiding_covers_the_guess_names_its_shot_and_ends_at_a_cut(color_sam, red_is_likely, shots, tmp_path):
    use_detector(lambda image: [])
    options = {"backend": ColorBackend(), "tracking": 448, "detail": 0, "invert": True, "background": "pixelate"}
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        segment_video(shots, tmp_path / "hidden", formats=["composites"], drop=[1], **options)
    assert any(str(warning.message).startswith("frames 4-7: somebody is hidden") for warning in caught)
    pairs = zip(open_frames(shots), open_frames(tmp_path / "hidden"), strict=True)
    changes = [(before.image != after.image).any(2) for before, after in pairs]
    assert [bool(changed.any()) for changed in changes] == [False] * 4 + [True] * 8
    assert not any(changed[:, 225:].any() for changed in changes[:8])
