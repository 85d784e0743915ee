"""The rules around SAM 2, with a stand-in for it: key frames, and what a tracked mask leaves."""

from collections import Counter
from unittest.mock import Mock, patch

import cv2
import numpy as np
import pytest
from drawn_objects import RED, ColorBackend, MovingBox, render_boxes

from isomer import Session, segment_video
from isomer.editing.clicks import ClickReader
from isomer.editing.drawing import track_erasure
from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.editing.prompt_tracker import PromptTracker, TrackedFrame
from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.media.images.files import write_image
from isomer.media.reading import folder
from isomer.objects.corrections import Correction
from isomer.objects.geometry import draw_box
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.tracking.close_up import Candidate, place_window
from isomer.objects.video_objects import VideoObjects
from isomer.results import Results


def as_layers(mask, object_id=1):
    labels = mask * np.uint8(object_id)
    return Layers(Mock(labels=[labels], maps=[mask * np.uint8(255)], threshold=0.5), 0, mask.shape)


def open_shot(speed, count):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + speed * n, 60))], count), strict=True)
    return Shot(lambda positions: (frames[n - 100].image for n in positions), range(100, 100 + count)), truth


def count_key_frames(color_sam, **options):
    frames = [frame.image for frame, _ in render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + n // 4, 60))], 72)]
    with Session([image[::2, ::2] for image in frames], detail=0, **options) as session:
        session.click(0, 22, 50)
        with patch.object(color_sam, "encode", wraps=color_sam.encode) as encode:
            session.finish()
    return Counter(call.args[1] for call in encode.call_args_list)


def test_a_click_has_the_key_frames_and_the_close_ups_of_its_quality(color_sam):
    usual, best = count_key_frames(color_sam), count_key_frames(color_sam, quality="best")
    assert usual[448] <= 6  # a key frame for every twelfth frame would make 7, with that of the click
    assert best[672] > usual[448]
    assert not best[448]
    assert not usual[224]  # they would only give maps of hair, which no correction stores


@pytest.mark.heavy
@pytest.mark.parametrize("pan", [0, 3])
def test_a_lost_object_does_not_turn_into_scenery_and_may_return(color_sam, pan):
    """The stand-in takes anything red for the thing; here it does so only while the thing itself is away."""
    images, truths = np.full((40, 96, 400, 3), 120, np.uint8), np.zeros((40, 96, 400), bool)
    images[:, 10:30, 200:230] = images[:, 30:44, 210:218] = 200, 40, 40  # a tree
    for n in [*range(12), *range(28, 40)]:
        truths[n, 55:85, 140 + n : 170 + n] = True
    images[truths] = RED
    images, truths = ([array[n, :, pan * n :][:, :260] for n in range(40)] for array in (images, truths))
    attend = color_sam.attend

    def prefer_the_thing(features, references, *recent):
        found = attend(features, references, *recent)
        regions = cv2.connectedComponentsWithStats(found.coarse.view(np.uint8))
        return found._replace(coarse=found.coarse & (regions[1] == regions[0] - 1))  # the lowest

    with patch.object(color_sam, "attend", prefer_the_thing), Session(images, detail=0, key_interval=4) as session:
        session.click(0, 155, 70)
        masks = list(session.masks())
    assert not any(mask[:45].any() for mask in masks)
    assert min(iou(masks[n], truths[n]) for n in (0, 8, 32, 39)) > 0.8


def test_maps_are_interpolated_backward_too(color_sam):
    shot, truth = open_shot(4, 5)
    frames = list(
        PromptTracker(color_sam, shot).track([Prompt(104, 1, mask=truth[4] > 0)], lambda n: truth[n - 100] > 0)
    )
    assert [frame.position for frame in frames] == [104, 103, 102, 101, 100]
    assert color_sam.encoded < 4
    assert min(iou(values > 0.5, truth[position - 100] > 0) for position, values, _ in frames) > 0.9


def test_the_box_of_a_portrait_gives_the_person_and_not_an_undecided_wall():
    person = np.full((60, 80), -8, np.float32)
    person[:, 15:65] = 8
    with_wall = np.maximum(person, np.indices(person.shape).sum(0) % 2 - np.float32(0.5))
    close_up = Mock(decode=lambda add, remove, box: [Candidate(person if add else with_wall, 0.8)])
    shot = Shot(lambda positions: [np.zeros((60, 80, 3), np.uint8)], range(1))
    with patch.object(PromptTracker, "close_up", return_value=close_up):
        logits = PromptTracker(Mock(), shot).segment(Prompt(0, 1, box=(0, 0, 1, 1)))
    assert np.array_equal(logits > 0, person > 0)


@pytest.mark.parametrize("thing", [np.s_[5:, 20:60], np.s_[10:50, 15:65], np.s_[:, :]])
@pytest.mark.parametrize("takes_wall", [False, True])
def test_a_box_gives_its_thing_also_if_sam_takes_the_plain_wall_around_it(thing, takes_wall):
    truth = np.zeros((60, 80), bool)
    truth[thing] = True
    answer = Candidate(np.where(~truth if takes_wall and not truth.all() else truth, 8, -8).astype(np.float32), 0.9)
    shot = Shot(lambda positions: [np.zeros((60, 80, 3), np.uint8)], range(1))
    with patch.object(PromptTracker, "close_up", return_value=Mock(decode=lambda *_: [answer])):
        assert np.array_equal(PromptTracker(Mock(), shot).segment(Prompt(0, 1, box=(0, 0, 1, 1))) > 0, truth)


@pytest.mark.parametrize("side", [1, 4, 30])
def test_a_close_up_shows_all_of_its_mask_and_stays_in_the_frame(side):
    for start in range(250 - side + 1):
        mask = np.zeros((250, 250), bool)
        mask[start : start + side, start : start + side] = True
        x, y, width, height = window = place_window(mask)
        assert draw_box(window, mask.shape)[mask].all()
        assert 0 <= x < x + width <= 1
        assert 0 <= y < y + height <= 1


@pytest.mark.parametrize("is_small_part_found", [True, False])
def test_a_click_to_remove_leaves_most_of_an_object_about_which_sam_is_unsure(is_small_part_found):
    def draw(left, right):
        return np.where((left <= np.arange(100)) & (np.arange(100) < right), 8, -8) * np.ones((60, 1), np.float32)

    def decode(add=(), remove=(), box=None):
        """The left part is a thing; from a point on the right it proposes most of the object too."""
        parts = [Candidate(draw(30, 100), 0.55), Candidate(draw(70, 100), 0.6)][: 1 + is_small_part_found]
        return parts if add and add[0][0] > 0.7 else [Candidate(draw(0, 70), 0.9)]

    own = np.ones((60, 100), bool)
    layers = Mock(mask=own, owners=own.view(np.uint8), probability=np.float32(own), mask_of=lambda _: own)
    tracker = Mock(close_up=lambda *_: Mock(decode=decode))
    erased, _ = ClickReader(tracker, layers, 2, []).read(Prompt(0, 0, remove=((0.8, 0.5),)))
    np.testing.assert_array_equal(erased.mask, draw(70, 100) > 0)


def track_box(images):
    with Session(images, detail=0) as session:
        session.click(0, 45, 100)
        return list(session.masks())


def test_the_tracker_runs_between_key_frames_only_where_the_flow_loses_the_object(color_sam):
    for jump, most in (0, 2), (1, 5):
        box = MovingBox(RED, (70, 80), lambda n, jump=jump: (10 + n + 150 * jump * (n > 3), 60))
        frames, truth = zip(*render_boxes([box], 7), strict=True)
        with Session([frame.image for frame in frames], detail=0) as session:
            session.click(0, 45, 100)
            with patch.object(color_sam, "attend", wraps=color_sam.attend) as attend:
                assert min(map(iou, session.masks(), np.array(truth) > 0)) > 0.85
            assert attend.call_count <= most


def test_blank_frames_have_no_object_and_repeated_ones_the_same(color_sam):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + 2 * n, 60))], 6), strict=True)
    order = [0, 0, 1, None, 2, 3, None, 3, 4, 4, 4, 5]
    noise = np.random.default_rng(0).integers(0, 2, (len(order), *frames[0].image.shape), np.uint8)
    images = [np.full_like(noise[0], RED) if n is None else frames[n].image for n in order] + noise
    masks = track_box(images)
    assert [bool(mask.any()) for mask in masks] == [number is not None for number in order]
    scores = [iou(mask, truth[n] > 0) for mask, n in zip(masks, order, strict=True) if n is not None]
    assert min(scores) > 0.85, scores
    for one, other in (0, 1), (8, 9), (8, 10):
        np.testing.assert_array_equal(masks[one], masks[other])


def test_the_object_at_a_point_takes_two_readings_of_the_video(color_sam, tmp_path, monkeypatch):
    monkeypatch.setattr("isomer.flow.shot._BLOCK", 8)  # so that the shot does not fit into the cache
    for frame, _ in render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + n, 60))], 48):
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image[::3, ::3])
    with patch.object(folder, "read_image", wraps=folder.read_image) as read:
        segment_video(tmp_path / "clip", formats=["masks"], at=(0.2, 0.5, 9), backend=ColorBackend(), detail=0)
    assert 2 * 48 <= read.call_count <= 2 * 48 + 2 * 10 + 2  # twice more up to the point; opening reads two frames


@pytest.mark.parametrize("has_rest", [True, False])
def test_an_erasure_that_goes_over_to_the_whole_leaves_what_stayed_in_its_frame(color_sam, has_rest):
    part, rest = np.zeros((2, 96, 160), bool)
    part[30:60, 30:50] = rest[20:80, 50:120] = True
    image = np.where(part[..., None], np.uint8([30, 30, 220]), np.where(rest[..., None], np.uint8([220, 30, 30]), 120))
    tracker = PromptTracker(color_sam, Shot(lambda positions: [image] * len(positions), range(3)))
    track, prompt = tracker.track, Prompt(0, 1, mask=part, effect=Effect.ERASE)
    whole = [TrackedFrame(n, (part | rest).astype(np.float32)) for n in range(3)]
    tracker.track = lambda prompts, read_mask, **_: iter(whole) if prompts[0] is prompt else track(prompts, read_mask)
    for frame in track_erasure(tracker, prompt, lambda _: as_layers(rest & has_rest)):
        assert iou(frame.probability > 0.5, part if has_rest else part | rest) > 0.85


@pytest.mark.parametrize(
    ("effect", "tracked", "expected"),
    [
        (Effect.EXTEND, 1, [1, 1, 0.95, 0.6]),
        (Effect.REDRAW, 1, [1, 0, 0.95, 0]),
        (Effect.TRIM, 1, [1, 0, 0, 0]),
        (Effect.TRIM, 0, [1, 1, 0.95, 0.6]),
        (Effect.REPLACE, 0, [0, 0, 0, 0]),
    ],
)
def test_the_effect_decides_what_stays_of_an_object(effect, tracked, expected):
    """The regions: under the tracked mask, attached to it, apart and sure, apart and unsure."""
    before, probability = np.float32([[[1, 1, 0, 0.95, 0, 0.6]], [[tracked, 0, 0, 0, 0, 0]]]).repeat(20, 2)
    with Results() as results:
        results.append(FrameTime(0, 0), np.rint(255 * before).astype(np.uint8))
        results.set_objects(VideoObjects([], results.frame_times, [(before > 0.5).view(np.uint8)]), [])
        Layers(results, 0, before.shape).draw(Prompt(0, 1, effect=effect), probability)
        assert results.maps[0][0, [10, 30, 70, 110]] / 255 == pytest.approx(expected, abs=0.01)


def test_an_object_that_is_split_off_takes_its_scraps_along():
    """The regions: a toe that the tracker has missed, the tracked object, and another object that touches it."""
    before, probability = np.float32([[[1, 1, 1]], [[0, 1, 0]]]).repeat([8, 200, 100], 2)
    with Results() as results:
        results.append(FrameTime(0, 0), (255 * before).astype(np.uint8))
        results.set_objects(VideoObjects([], results.frame_times, [before.astype(np.uint8)]), [])
        Layers(results, 0, before.shape).draw(Prompt(0, 2, source_id=1), probability)
        assert results.labels[0][0, [0, 100, 250]].tolist() == [2, 2, 1]


@pytest.mark.parametrize("kind", ["add", "remove"])
def test_one_of_a_group_does_not_become_its_twin(color_sam, kind):
    one, twin, group = np.zeros((3, 96, 320), bool)
    one[25:75, 20:60] = twin[20:80, 200:260] = group[20:80, 20:260] = True
    images = [np.where((one | twin)[..., None], np.uint8([220, 30, 30]), np.uint8(110 + 9 * n)) for n in range(4)]
    results, labels = Results(), [group.view(np.uint8)] * 4
    for position in range(4):
        results.append(FrameTime(position, position / 24), group * np.uint8(255))
    results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), ())
    with Session(images, results) as session:
        session.add(Correction(0, **{kind: ((40 / 320, 0.5),)}))
        rest = [(mask[one].mean() < 0.2, mask[twin].all()) for mask in session.masks(1)]
    assert rest == [(True, True)] * 4


def test_a_thing_is_erased_also_where_the_tracker_takes_it_for_the_absent_rest():
    thing, rest = np.zeros((2, 40, 60), bool)
    thing[5:25, 5:25] = rest[5:15, 40:50] = True
    tracker = Mock(track=lambda *_, **__: iter([TrackedFrame(1, thing.astype(np.float32))]))
    (frame,) = track_erasure(tracker, Prompt(0, 1, mask=thing, effect=Effect.ERASE), lambda _: as_layers(rest))
    assert np.array_equal(frame.probability, thing)


def test_an_erasure_that_goes_over_to_another_object_leaves_it():
    thing, other = np.zeros((2, 40, 60), bool)
    thing[5:25, 5:25] = other[5:15, 40:50] = True
    grown = np.roll(thing, 30, axis=1)  # by its area alone, it would be the thing
    tracker, frames = Mock(track=lambda *_, **__: iter([TrackedFrame(1, grown.astype(np.float32))])), (other, grown)
    prompt = Prompt(0, 1, mask=thing, effect=Effect.ERASE)
    (frame,) = track_erasure(tracker, prompt, lambda position: as_layers(frames[position], object_id=2))
    assert not frame.probability.any()
