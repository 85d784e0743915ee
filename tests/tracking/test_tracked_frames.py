"""The tracker within the stream, with stand-ins that know boxes by their colors."""

import gc
from itertools import count
from unittest.mock import Mock

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.machines import pretend_cores
from stand_ins.tracking import find_no_cuts

from isomer import Segmenter
from isomer.flow import DISFlow
from isomer.masks import iou
from isomer.media import Frame
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.tracked_frames import MAX_WAITING
from isomer.tracking.prompts import ChosenPoint, Search
from isomer.tracking.references import Reference


class ErringBackend(ColorBackend):
    """Changes its maps with a function of their number, the map, and where the frame is blue; it may be mirrored."""

    def __init__(self, change=lambda number, values, is_blue: None):
        self.change, self.calls = change, 0

    def start(self, frames, flows):
        maps, self.calls = super().start(frames, flows)(), self.calls + 1
        self.change(self.calls, maps[0], frames[0].argmax(-1) == 2)
        return lambda: maps


def render(boxes, length):
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    return [frame.image for frame in frames], truths


def create_segmenter(backend=None, **options):
    return Segmenter(backend=backend or ColorBackend(), **{"tracking": 448, "detail": 0, "edges": "map"} | options)


def worst(frames, truths, *ids):
    """Return the lowest J, where nothing for nothing is right."""
    pairs = ((frame.mask(), np.isin(truth, ids)) for frame, truth in zip(frames, truths, strict=True))
    return min(iou(mask, truth) if truth.sum() > 600 else mask.sum() < 900 for mask, truth in pairs)


def test_the_anchors_are_shown_in_all_four_views_and_their_votes_are_turned_back(color_sam):
    images, truths = render([MovingBox(RED, (70, 80), lambda n: (20 + 4 * n, 60))], 17)
    views = set()

    class Watching(ColorBackend):
        def start(self, frames, flows):
            box = frames[0, ..., 0] // 2 > frames[0, ..., 2]
            red, _, blue = np.median(flows[0][box], 0)  # a flow to the right is red, and one to the left is blue
            views.add((np.nonzero(box)[1].mean() < box.shape[1] / 2, red > blue))
            return super().start(frames, flows)

    assert worst(create_segmenter(Watching())(images), truths, 1) > 0.85
    assert len(views) == 4


def lose_lower_half(number, values, _):
    values[len(values) // 2 :] *= number % 3 != 0


@pytest.mark.heavy
def test_sam_keeps_a_part_that_the_network_loses_and_each_shot_has_its_own_object():
    first, truths = render([MovingBox(RED, (70, 80), lambda n: (40 + 4 * n, 60))], 4)
    second, more = render([MovingBox(BLUE, (50, 40), lambda n: (220, 20 + 4 * n))], 2)
    images = first + [image + (255 - image) // 3 for image in second]
    streamed = create_segmenter(ErringBackend(lose_lower_half), tracking=0, key_interval=1, smoothing=0)(images)
    assert worst(streamed, truths + more, 1) < 0.6
    assert worst(create_segmenter(ErringBackend(lose_lower_half), key_interval=1)(images), truths + more, 1) > 0.9


def test_a_long_shot_is_steady_although_the_network_changes_its_mind(color_sam):
    images, truths = render([MovingBox(RED, (70, 80), lambda n: (40 + n, 60))], 130)
    backend = ErringBackend(lose_lower_half)
    assert worst(create_segmenter(backend)(iter(images)), truths, 1) > 0.9
    assert backend.calls <= 130 / 10


def test_nothing_is_drawn_in_a_video_without_an_object(color_sam):
    assert not any(frame.mask().any() for frame in create_segmenter()(render([], 3)[0]))
    assert color_sam.encoded == 0


@pytest.mark.parametrize("size", [(40, 70), (25, 44), (14, 20)])
def test_a_companion_that_touches_the_object_stays(color_sam, size):
    boxes = [MovingBox(RED, (70, 90), lambda n: (60 + 2 * n, 50)), MovingBox(BLUE, size, lambda n: (130 + 2 * n, 60))]
    images, truths = render(boxes, 6)
    first = next(create_segmenter()(images))
    assert first.mask()[truths[0] == 2].mean() > 0.8
    assert iou(first.mask(), truths[0] > 0) > 0.9


def test_two_that_always_touch_get_two_ids_from_one_run_of_the_encoder(color_sam):
    boxes = [MovingBox(RED, (70, 90), lambda n: (60 + n, 50)), MovingBox(BLUE, (60, 80), lambda n: (130 + n, 60))]
    images, truths = render(boxes, 25)
    for frame, truth in zip(create_segmenter()(images, 0.5), truths, strict=True):
        assert min(iou(frame.labels == object_id, truth == object_id) for object_id in (1, 2)) > 0.85
    both, color_sam.encoded = color_sam.encoded, 0
    list(create_segmenter()(render(boxes[:1], 25)[0]))
    assert both <= color_sam.encoded + 1


@pytest.mark.parametrize("blinks", [False, True])
def test_a_small_object_is_kept_in_all_frames_or_in_none(color_sam, blinks):
    def hide_blue(number, values, is_blue):
        values[is_blue] *= not blinks or number % 3 == 0

    boxes = [MovingBox(RED, (80, 100), lambda n: (30 + 2 * n, 40)), MovingBox(BLUE, (40, 50), lambda n: (240, 60))]
    images, truths = render(boxes, 8)
    frames = create_segmenter(ErringBackend(hide_blue), key_interval=1)(images)
    assert [frame.mask()[truth == 2].mean() > 0.5 for frame, truth in zip(frames, truths, strict=True)] == [
        not blinks
    ] * 8


@pytest.mark.heavy
def test_somebody_who_walks_in_leaves_and_returns_is_there_from_the_start_and_keeps_the_id(color_sam):
    def walk(n):
        return (
            (320 - 4 * min(n - 60, 110 - n, 22), 60) if 60 < n < 110 else (320 - 4 * (n - 200), 60) if n > 200 else None
        )

    boxes = [MovingBox(RED, (70, 90), lambda n: (30 + n % 2, 50)), MovingBox(BLUE, (60, 80), walk)]
    images, truths = render(boxes, 232)
    for frame, truth in zip(create_segmenter()(images, 0.5), truths, strict=True):
        assert set(np.unique(frame.labels)) <= {0, 1, 2}
        assert np.count_nonzero((frame.labels == 2) ^ (truth == 2)) < 1000, frame.index


@pytest.mark.parametrize("length", [8, 70])
def test_somebody_who_leaves_right_after_the_start_is_found(color_sam, length):
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (100, 50) if n < 4 else None)], length)
    frames = list(create_segmenter()(images))
    assert worst(frames[:2], truths[:2], 1) > 0.9
    assert not frames[-1].mask().any()


def test_somebody_who_hurries_through_an_empty_shot_is_found(color_sam):
    images, truths = render([MovingBox(RED, (60, 80), lambda n: (14 * (n - 64), 60))], 110)
    frames = list(create_segmenter()(images))
    assert worst(frames[66:80], truths[66:80], 1) > 0.7
    assert not any(frame.mask().any() for frame in frames[:48] + frames[100:])


def test_a_product_at_rest_is_an_object_although_its_votes_are_unsure_of_a_quarter(color_sam):
    def doubt_the_saucer(number, values, _):
        values[len(values) * 120 // 192 :] *= 0.7

    images, truths = render([MovingBox(BLUE, (90, 80), lambda n: (100, 60))], 80)
    assert worst(create_segmenter(ErringBackend(doubt_the_saucer))(images), truths, 1) > 0.9


@pytest.mark.heavy
def test_a_guest_who_stands_still_is_kept_although_the_tracker_takes_the_host_for_them_earlier(color_sam):
    def take_any_color(features, *memories):
        found = attend(features, *memories)
        return found if found.coarse.any() else found._replace(coarse=features.fine > 0)

    attend, color_sam.attend = color_sam.attend, take_any_color
    guest = MovingBox(BLUE, (60, 80), lambda n: (max(220, 320 - 25 * (n - 48)), 60))
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (30 + n % 2, 50)), guest], 96)
    assert worst(list(create_segmenter()(images))[-8:], truths[-8:], 1, 2) > 0.9


@pytest.mark.heavy
def test_a_parked_car_does_not_take_the_place_of_an_object_that_has_left(color_sam):
    def show_it_alone(number, values, is_blue):
        values[is_blue] *= values[~is_blue].max() < 0.5

    boxes = [MovingBox(RED, (70, 80), lambda n: (100 + 3 * n, 60)), MovingBox(BLUE, (50, 40), lambda n: (15, 120))]
    images, truths = render(boxes, 150)
    noisy = [image + np.uint8(n % 2 * 4) for n, image in enumerate(images)]  # or frames would count as repeated
    assert worst(create_segmenter(ErringBackend(show_it_alone))(noisy), truths, 1) > 0.7


@pytest.mark.heavy
def test_a_quick_move_between_two_anchors_gets_key_frames_and_calm_motion_few(color_sam):
    def move(n):
        return 40 + n // 4 + 12 * max(5 - abs(n - 150), 0), 60

    images, truths = render([MovingBox(RED, (70, 80), move)], 170)
    noisy = [image + np.uint8(n % 2 * 4) for n, image in enumerate(images)]  # or frames would count as repeated
    assert worst(create_segmenter()(noisy), truths, 1) > 0.8
    assert color_sam.encoded < 170 / 12


def test_frames_wait_for_a_bounded_time(color_sam):
    images, read = render([MovingBox(RED, (70, 80), lambda n: (40 + n, 60))], 150)[0], count()
    source = (image for image, _ in zip(images, read, strict=False))
    for frame in create_segmenter(ahead=0)(source):
        if frame.index == 60:
            assert next(read) <= MAX_WAITING + 10  # the flow and the cuts read a few more


@pytest.mark.heavy
def test_the_time_of_a_video_that_the_flow_cannot_follow_is_bounded(color_sam):
    images, _ = render([MovingBox(RED, (70, 80), lambda n: (20 + 97 * n % 200, 20 + 53 * n % 80))], 150)
    list(create_segmenter()(images))
    assert color_sam.encoded < 150 / 2


@pytest.mark.parametrize("length", [6, 40])
def test_black_frames_get_no_vote_and_no_object(color_sam, length):
    def take_flat_frames(number, values, _):
        values += not values.any()

    images, truths = render([MovingBox(RED, (70, 80), lambda n: (40 + 2 * n, 60))], 14)
    black = [np.zeros_like(images[0])] * length
    frames = list(create_segmenter(ErringBackend(take_flat_frames))(black + images + black))
    assert worst(frames[length:-length], truths, 1) > 0.85
    assert not any(frame.mask().any() for frame in frames[:length] + frames[-length:])


def test_a_selected_id_is_the_same_object_with_a_crop(color_sam):
    boxes = [MovingBox(RED, (70, 90), lambda n: (60 + n, 50)), MovingBox(BLUE, (60, 80), lambda n: (130 + n, 60))]
    images, truths = render(boxes, 8)
    assert worst(create_segmenter(crop="40,30,200,140", keep=[2])(images), truths, 2) > 0.85


def test_a_point_chooses_the_one_object_of_the_first_shot_even_after_a_long_absence(color_sam):
    chosen = MovingBox(BLUE, (40, 50), lambda n: None if 6 <= n < 90 else (230, 60))
    images, truths = render([MovingBox(RED, (90, 100), lambda n: (30 + n // 2, 40)), chosen], 110)
    task, backend = MapTask(search=Search(point=ChosenPoint((0.78, 0.45)))), ErringBackend()
    masks = [maps.values > 127 for maps in create_segmenter(backend)._stream.draw_maps(images, task)]
    assert min(iou(masks[n], truths[n] == 2) for n in (0, 3, 100, 109)) > 0.85
    assert not any(mask[truth == 1].any() for mask, truth in zip(masks, truths, strict=True))
    assert backend.calls == 1


def test_an_arm_that_reaches_back_in_is_found_by_its_last_sighting(color_sam):
    attend = color_sam.attend

    def need_a_recent_memory_for_a_part(features, references, *recent):
        found = attend(features, references, *recent)
        return found._replace(coarse=found.coarse & (bool(recent) or found.coarse.mean() > 0.06))

    def walk(n):
        return (100 + 8 * n, 50) if n < 40 else (290, 50) if n < 52 else None

    images, truths = render([MovingBox(RED, (80, 100), walk)], 70)
    color_sam.attend = need_a_recent_memory_for_a_part
    frames = list(create_segmenter(key_interval=6)(images))
    assert worst(frames[42:49], truths[42:49], 1) > 0.8


@pytest.mark.heavy
def test_who_leaves_after_fast_motion_gets_key_frames_although_that_has_used_up_the_time(color_sam):
    def jump(n):
        return (20 + 97 * n % 200, 20 + 53 * n % 80) if n < 96 else (100 + n % 2, 50) if n < 130 else None

    images, truths = render([MovingBox(RED, (70, 80), jump)], 150)
    find_no_cuts()
    frames = list(create_segmenter()(images))
    assert worst(frames[120:], truths[120:], 1) > 0.9


@pytest.mark.heavy
def test_the_maps_do_not_depend_on_the_number_of_workers(color_sam):
    boxes = [
        MovingBox(RED, (70, 80), lambda n: (20 + 12 * abs(n % 20 - 10), 20)),
        MovingBox(BLUE, (60, 60), lambda n: (250 - n, 120)),
    ]
    images, results = render(boxes, 80)[0], []
    for workers in 1, 4:
        pretend_cores(workers)
        maps = create_segmenter()._stream.draw_maps(images, MapTask(has_objects=True))
        results.append([(item.frame.index, item.values.tobytes(), item.owners.tobytes()) for item in maps])
    assert results[0] == results[1]
    assert len(results[0]) == 80


@pytest.mark.heavy
def test_a_calm_shot_gets_few_votes_and_only_these_need_the_users_flow(color_sam):
    images, truths = render([MovingBox(RED, (70, 80), lambda n: (40 + n // 16, 60))], 300)
    backend, flow = ErringBackend(), Mock(wraps=DISFlow())
    assert worst(create_segmenter(backend, flow=flow)(images), truths, 1) > 0.9
    assert backend.calls == flow.call_count <= 5 + 250 / 60 + 1


@pytest.mark.heavy
def test_a_file_and_frames_that_come_once_have_the_same_maps_in_short_shots(color_sam):
    shot = render([MovingBox(RED, (70, 80), lambda n: (40 + 3 * n, 60))], 30)[0]
    images = [*shot, np.zeros_like(shot[0]), *(image[::-1] // 2 for image in shot[:9]), shot[0]]
    read_ahead, read_once = (
        [f.alpha_values() for f in create_segmenter()(item, 0.5)] for item in (images, iter(images))
    )
    assert len(read_once) == len(images)
    np.testing.assert_array_equal(read_ahead, read_once)


@pytest.mark.heavy
@pytest.mark.parametrize("length", [MAX_WAITING + 1, MAX_WAITING + 2, 2 * MAX_WAITING + 30])
def test_frames_that_come_once_keep_their_objects_and_ids_from_one_section_to_the_next(color_sam, length):
    guest = MovingBox(BLUE, (60, 80), lambda n: (max(220, 320 - 6 * (n - 130)), 60))
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (30 + n % 2, 50)), guest], length)
    frames = list(create_segmenter()(iter(images), 0.5))
    assert [frame.index for frame in frames] == list(range(length))
    assert all(np.count_nonzero(frame.labels != truth) < 1500 for frame, truth in zip(frames, truths, strict=True))


@pytest.mark.slow
def test_the_memory_does_not_grow_in_a_long_shot(color_sam):
    images = render([MovingBox(RED, (70, 80), lambda n: (40 + n, 60))], 8)[0]
    counts = []
    for frame in create_segmenter(ahead=0)([images[n % 8] for n in range(1200)]):
        if frame.index in (300, 1100):
            gc.collect()
            counts.append(sum(isinstance(item, (Reference, Frame)) for item in gc.get_objects()))
    assert counts[1] < counts[0] + 60
