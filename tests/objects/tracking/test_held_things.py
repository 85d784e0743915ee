"""Held things, and further objects that need a second sign, with stand-ins that know boxes by color."""

import json
from dataclasses import replace

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.tracking import find_no_cuts, outline_objects_by

from isomer import Segmenter
from isomer.masks import iou, touched_regions
from isomer.objects.tracked_object import FrameTime, TrackedObject, add_object
from isomer.objects.tracking.disputes import Dispute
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
CLUB = MovingBox(BLUE, (50, 5), lambda n: (80 + 2 * n, 70))  # too thin for a candidate, so a dispute has to find it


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


def test_a_dispute_has_the_whole_rod_although_its_vote_is_faint_in_places():
    player, club = np.zeros((2, 200, 300), bool)
    player[50:150, 20:80] = club[98:102, 80:250] = club[90:110, 250:270] = True
    vote = np.float32(player | club)
    vote[:, 100:250:20] *= 0.45
    assert iou(Dispute({0: vote}, {0: player}, {0: player}, is_missing=True).regions[0][0], club) > 0.95
    vote[club] = 0.6
    assert not Dispute({0: vote}, {0: player}, {0: player}, is_missing=True).regions


def test_a_dispute_has_the_whole_gap_although_its_vote_is_sure_of_only_a_part():
    frame, gap = np.zeros((2, 200, 300), bool)
    frame[20:180, 20:280] = gap[55:145, 75:205] = True
    vote = np.float32(frame & ~gap) + np.float32(0.2) * gap
    assert not Dispute({0: vote}, {0: frame}, {0: frame}, is_missing=False).regions
    vote[70:100, 90:120] = 0
    assert iou(Dispute({0: vote}, {0: frame}, {0: frame}, is_missing=False).regions[0][0], gap) > 0.95


def test_a_thing_is_outlined_in_the_vote_that_is_surest_of_it():
    player, racket = np.zeros((2, 200, 300), bool)
    player[50:150, 20:80] = racket[90:120, 80:120] = True
    for surest in range(3):
        votes = {n: np.float32(player + (0.99 if n == surest else 0.75) * racket) for n in range(3)}
        players = dict.fromkeys(votes, player)
        dispute = Dispute(votes, players, players, is_missing=True)
        assert dispute.find_strongest({})[0] == surest
        assert dispute.find_strongest({surest: racket})[0] != surest


@pytest.mark.parametrize(
    ("place", "later", "is_kept"),
    [("beside", 0.7, True), ("beside", 0.4, False), ("within", 0.99, True), ("within", 0.85, False)],
)
def test_a_thing_needs_surer_votes_where_it_may_be_a_gap(place, later, is_kept):
    player, thing = np.zeros((2, 200, 300), bool)
    player[50:150, 20:80] = thing[90:120, slice(80, 120) if place == "beside" else slice(35, 65)] = True
    player &= ~thing
    votes = {n: np.float32(player + value * thing) for n, value in enumerate([0.99, 0.99, later, later, later])}
    players = dict.fromkeys(votes, player)
    dispute = Dispute(votes, players, players, is_missing=True)
    assert dispute.is_serious
    assert dispute.is_settled_by(dict.fromkeys(votes, thing), 0) == is_kept


@pytest.mark.parametrize(("size", "is_kept"), [((190, 3), True), ((24, 24), False)], ids=["stick", "hat"])
def test_a_doubtful_thing_at_rest_is_kept_only_if_it_is_too_thin_to_show_its_motion(color_sam, size, is_kept):
    class Doubting(ColorBackend):
        def start(self, frames, flows):
            maps = super().start(frames, flows)() * np.where(frames.argmax(-1) == 2, np.float32(0.92), 1)
            return lambda: maps

    player = MovingBox(RED, (60, 100), lambda n: (60, 30 + n))
    images, truths = render([player, MovingBox(BLUE, size, lambda _: (120, 80))], 30)
    assert (measure_kept(segment(images, Doubting()), truths, 2).mean() > 0.5) == is_kept


def test_a_thing_in_each_hand_is_kept(color_sam):
    cane = MovingBox((40, 190, 60), (40, 5), lambda n: (2 * n - 20, 120))
    images, truths = render([PLAYER, CLUB, cane], 30)
    frames = segment(images, HeldBackend())
    assert min(measure_kept(frames, truths, n).mean() for n in (2, 3)) > 0.9


@pytest.mark.parametrize(("denied", "is_cut"), [(50, True), (22, False)], ids=["cushion", "shaded sleeve"])
def test_after_an_armchair_a_second_piece_is_cut_only_if_the_votes_deny_most_of_it(color_sam, denied, is_cut):
    class Denying(ColorBackend):
        def start(self, frames, flows):
            is_shown = np.arange(frames.shape[2]) < (250 - denied) / 320 * frames.shape[2]
            maps = super().start(frames, flows)() * (frames.argmax(-1) != 2) * is_shown
            return lambda: maps

    sitter, armchair = MovingBox(RED, (110, 160), lambda _: (90, 20)), MovingBox(BLUE, (40, 70), lambda _: (50, 60))
    images, truths = render([sitter, armchair, MovingBox((40, 190, 60), (50, 40), lambda _: (200, 80))], 40)
    attend = color_sam.attend

    def repeat_first_outline(features, references, *recent):
        return attend(features, references)._replace(coarse=references[0].cells)

    color_sam.attend = repeat_first_outline
    outline_objects_by(lambda *_: [np.float32(np.where(truths[0], 8, -8))])
    frames = segment(images, Denying())
    kept = [measure_kept(frames, truths, n).mean() > 0.5 for n in (1, 2, 3)]
    assert kept == [True, False, not is_cut]


@pytest.mark.parametrize(
    ("left", "color", "is_false"),
    [(70, RED, True), (70, BLUE, False), (40, RED, False)],
    ids=["shirt", "gap", "at the side"],
)
def test_the_votes_cut_a_hole_only_where_the_background_shows(left, color, is_false):
    body, denied = np.zeros((2, 180, 320), bool)
    body[20:160, 40:140] = denied[60:100, left : left + 30] = True
    image = np.uint8(np.where(body[..., None], RED, BLUE))
    image[denied] = color
    dispute = Dispute({0: np.float32(body & ~denied)}, {0: body}, {0: body}, is_missing=False)
    assert dispute.is_false_hole(image, 0, dispute.regions[0][0]) == is_false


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
def test_a_thing_that_is_put_down_ends(color_sam):
    walker = MovingBox(RED, (60, 100), lambda n: (250 - 3 * n // 2, 50))
    bag = MovingBox(BLUE, (30, 30), lambda n: (220 - 3 * min(n, 60) // 2, 20))
    images, truths = render([bag, walker], 165)
    kept = measure_kept(segment(images, HeldBackend()), truths, 1)
    assert kept[:55].mean() > 0.9
    assert kept[-10:].max() < 0.1


@pytest.mark.heavy
@pytest.mark.parametrize(("height", "is_kept"), [(192, False), pytest.param(120, True, marks=pytest.mark.slow)])
def test_somebody_who_only_sweeps_past_the_lens_is_left_out(color_sam, height, is_kept):
    passer = MovingBox(BLUE, (90, height), lambda n: (6 * (n - 75), 0))
    images, truths = render([MovingBox(RED, (60, 60), lambda n: (250 + n % 2, 125)), passer], 104)
    find_no_cuts()
    assert (measure_kept(segment(images, ColorBackend()), truths, 2).mean() > 0.5) == is_kept


@pytest.mark.heavy
def test_a_guest_who_is_suddenly_there_and_sits_still_is_kept(color_sam):
    guest = MovingBox(BLUE, (60, 80), lambda n: (220, 60) if n >= 70 else None)
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (40 + n % 2, 50)), guest], 170)
    find_no_cuts()
    frames = segment(images, ColorBackend())
    assert measure_kept(frames, truths, 2)[4:].min() > 0.8
    assert not any(frame.mask()[:, 200:].any() for frame in frames[:60])


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("size", "step", "vote", "is_kept"),
    [((36, 40), 0, 0.85, False), ((100, 110), 0, 0.85, False), ((36, 40), 1, 0.85, True), ((36, 40), 0, 1, True)],
    ids=["portrait", "large picture", "stirs", "certain"],
)
def test_only_a_doubtful_object_that_is_as_still_as_a_picture_is_left_out(color_sam, size, step, vote, is_kept):
    class Doubting(ColorBackend):
        def start(self, frames, flows):
            maps = super().start(frames, flows)() * np.where(frames.argmax(-1) == 2, np.float32(vote), 1)
            return lambda: maps

    boxes = [MovingBox(RED, (80, 100), lambda n: (30 + n, 40)), MovingBox(BLUE, size, lambda n: (200, 40 + step * n))]
    images, truths = render(boxes, 14)
    assert set(measure_kept(segment(images, Doubting()), truths, 2) > 0.5) == {is_kept}


@pytest.mark.heavy
def test_an_object_that_has_faded_out_is_gone_although_sam_remembers_it(color_sam):
    images, _ = render([MovingBox(RED, (70, 90), lambda n: (100 + min(n, 50) // 2, 50))], 130)
    title = np.full_like(images[0], 240)
    title[170:180, 40:280:8] = 0
    shares = np.clip((np.arange(130) - 55) / 20, 0, 1)
    images = [np.uint8((1 - share) * image + share * title) for share, image in zip(shares, images, strict=True)]
    attend = color_sam.attend

    def draw_from_memory(features, references, *recent):
        found = attend(features, references, *recent)
        return found if found.coarse.any() else found._replace(coarse=(recent or references)[0].cells)

    color_sam.attend = draw_from_memory
    find_no_cuts()
    frames = segment(images, ColorBackend())
    assert frames[50].mask().sum() > 5000
    assert not any(frame.mask().any() for frame in frames[100:])


def test_an_object_that_differs_only_in_its_color_has_not_faded(color_sam):
    images = [np.full((192, 320, 3), 82, np.uint8) for _ in range(14)]
    for n, image in enumerate(images):
        image[50:140, 100 + n // 4 : 170 + n // 4], image[170:180, 40:280] = RED, 255  # red is as bright as that gray
    assert all(frame.mask()[60:130, 110:160].all() for frame in segment(images, ColorBackend()))


@pytest.mark.heavy
def test_a_candidate_whose_jumps_need_further_votes_is_judged_by_those_that_proposed_it(color_sam):
    images, truths = render([MovingBox(RED, (50, 60), lambda n: (20 + 200 * (n // 4 % 2), 60 + n % 2))], 60)
    find_no_cuts()
    frames = segment(images, ColorBackend(), key_interval=4)
    assert measure_kept(frames, truths, 1)[:12:4].min() > 0.8
