"""Held things, and further objects that need a second sign, with stand-ins that know boxes by color."""

import json
from dataclasses import replace

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.tracking import find_no_cuts

from isomer import Segmenter
from isomer.masks import iou, touched_regions
from isomer.objects.tracked_object import FrameTime, TrackedObject, add_object
from isomer.objects.video_objects import VideoObjects
from isomer.pipeline.map_task import MapTask


class HeldBackend(ColorBackend):
    """Shows what is red and what touches that, as the main network shows a player with the racket."""

    def start(self, frames, flows):
        maps = super().start(frames, flows)()
        is_red = (frames.argmax(-1) == 0) & (maps > 0.5)
        held = [touched_regions(values > 0.1, red) for values, red in zip(maps, is_red, strict=True)]
        return lambda: maps * np.array(held)


def segment(images, backend, *arguments, **options):
    return list(Segmenter(backend=backend, tracking=448, detail=0, edges="map", **options)(images, *arguments))


def render(boxes, length):
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    return [frame.image for frame in frames], truths


def measure_kept(frames, truths, object_id):
    """Return for each frame the fraction of an object that its mask has."""
    pairs = zip(frames, truths, strict=True)
    return np.array([frame.mask()[truth == object_id].mean() for frame, truth in pairs if (truth == object_id).any()])


PLAYER = MovingBox(RED, (60, 100), lambda n: (20 + 2 * n, 50))
RACKET = MovingBox(BLUE, (36, 24), lambda n: (80 + 2 * n, 70))
CLUB = MovingBox(BLUE, (50, 8), lambda n: (80 + 2 * n, 70))


@pytest.mark.heavy
@pytest.mark.parametrize(("thing", "least"), [(RACKET, 0.7), (CLUB, 0.6)], ids=["racket", "club"])
def test_a_carried_thing_is_kept_from_the_first_frame_with_an_id_of_its_own(color_sam, thing, least):
    images, truths = render([PLAYER, thing], 70)
    frames = segment(images, HeldBackend(), 0.5)
    assert measure_kept(frames, truths, 2).mean() > 0.9
    for frame, truth in zip(frames[::23], truths[::23], strict=True):
        assert min(iou(frame.labels == object_id, truth == object_id) for object_id in (1, 2)) > least
    stream = Segmenter(backend=HeldBackend(), tracking=448, detail=0)._stream
    assert list(stream.draw_maps(images, MapTask(has_objects=True)))[-1].holders == {2: 1}


@pytest.mark.parametrize(("speed", "is_kept"), [(2, True), (0, False)], ids=["a racket", "the edge of a chair"])
def test_a_thing_that_sam_drops_from_its_holder_is_drawn_on_its_own_if_it_moves(color_sam, speed, is_kept):
    def attend_to_the_largest(features, references, *recent):
        found = attend(features, references, *recent)
        return found._replace(coarse=features.fine == 1) if (found.coarse & (features.fine == 1)).any() else found

    attend, color_sam.attend = color_sam.attend, attend_to_the_largest
    boxes = [
        MovingBox(RED, (60, 100), lambda n: (20 + speed * n, 50)),
        MovingBox(BLUE, (60, 16), lambda n: (80 + speed * n, 70)),
    ]
    images, truths = render(boxes, 20)
    frames = segment(images, HeldBackend())
    assert set(measure_kept(frames, truths, 2) > 0.5) == {is_kept}
    assert measure_kept(frames, truths, 1).min() > 0.9


def test_the_only_object_is_kept_whole_although_the_votes_show_only_scraps_of_it(color_sam):
    class Unsure(ColorBackend):
        def start(self, frames, flows):
            is_scrap = np.arange(frames.shape[1])[:, None] % 40 < 4
            maps = super().start(frames, flows)() * np.float32(np.where(is_scrap, 0.9, 0.2))
            return lambda: maps

    images, truths = render([PLAYER], 14)
    assert measure_kept(segment(images, Unsure()), truths, 1).min() > 0.9


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("selection", "kept"),
    [
        ({"keep": [1]}, [1, 2]),
        ({"drop": [2]}, [1]),
        pytest.param({"keep": [2]}, [2], marks=pytest.mark.slow),
        pytest.param({"keep": ["center"]}, [1, 2], marks=pytest.mark.slow),
    ],
)
def test_a_thing_goes_with_its_holder_unless_it_is_dropped(color_sam, selection, kept):
    images, truths = render([PLAYER, RACKET], 50)
    frames = segment(images, HeldBackend(), **selection)
    assert [n for n in (1, 2) if measure_kept(frames, truths, n).mean() > 0.5] == kept


def test_what_the_one_exempt_person_holds_is_shown_unless_it_is_a_child_or_chosen():
    person, bowl, child = (add_object(n, FrameTime(0, 0.0)) for n in (1, 2, 3))
    objects = VideoObjects([person, replace(bowl, holder=1), replace(child, holder=1, name="person")], [], [])
    assert objects.select(["all"], [1]) == set()
    assert objects.select_hidden(["all"], [1]) == objects.select_hidden(["person"], [1]) == ({3}, {1, 2})
    assert objects.select_hidden(["all", 2], [1]) == ({2, 3}, {1})


def test_a_stored_thing_keeps_its_holder():
    thing = replace(add_object(2, FrameTime(0, 0.0)), holder=1)
    assert TrackedObject.from_dict(json.loads(json.dumps(thing.to_dict()))) == thing
    with pytest.raises(ValueError, match="holder"):
        TrackedObject.from_dict(thing.to_dict() | {"holder": "1"})


def test_what_the_votes_leave_out_is_not_taken_along_although_it_moves_with_an_object(color_sam):
    class RedBackend(ColorBackend):
        def start(self, frames, flows):
            maps = super().start(frames, flows)() * (frames.argmax(-1) == 0)
            return lambda: maps

    images, truths = render([PLAYER, RACKET], 30)
    assert measure_kept(segment(images, RedBackend()), truths, 2).max() < 0.2


@pytest.mark.heavy
def test_somebody_who_walks_through_at_the_end_is_kept(color_sam):
    passer = MovingBox(BLUE, (90, 120), lambda n: (6 * (n - 75), 0))
    images, truths = render([MovingBox(RED, (60, 60), lambda n: (250 + n % 2, 125)), passer], 104)
    find_no_cuts()
    assert measure_kept(segment(images, ColorBackend()), truths, 2).mean() > 0.5


@pytest.mark.heavy
def test_a_guest_who_is_suddenly_there_and_sits_still_is_kept(color_sam):
    guest = MovingBox(BLUE, (60, 80), lambda n: (220, 60) if n >= 70 else None)
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (40 + n % 2, 50)), guest], 170)
    find_no_cuts()
    frames = segment(images, ColorBackend())
    assert measure_kept(frames, truths, 2)[4:].min() > 0.8
    assert not any(frame.mask()[:, 200:].any() for frame in frames[:60])
