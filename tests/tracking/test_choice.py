"""The choice among the things of a shot, on plain records."""

import pytest

from isomer.errors import ArgumentError, ArgumentWarning
from isomer.networks.detector import Detection
from isomer.tracking.choice import Role, Wish, choose, select_main
from isomer.tracking.things import Sighting, Thing, link_sightings

CENTER, LEFT, RIGHT = (0.4, 0.2, 0.2, 0.6), (0.15, 0.2, 0.2, 0.6), (0.65, 0.2, 0.2, 0.6)
HANDS = [("person", (0, 0.4, 0.42, 0.6), 0), ("person", (0.55, 0.4, 0.45, 0.6), 0)]


def link(*frames):
    """Return the things of frames that have a name, a box, a motion and perhaps more of a sighting for each."""
    return link_sightings(
        [
            [Sighting(position, Detection(box, {name: 0.99}), *evidence) for name, box, *evidence in frame]
            for position, frame in enumerate(frames)
        ]
    )


def main_names(*frames):
    return sorted(thing.name for thing in select_main(link(*frames)))


@pytest.mark.parametrize(
    ("frame", "names"),
    [
        ([], []),
        ([("cat", CENTER, 0), ("bed", (0, 0, 1, 1), 0)], ["cat"]),
        ([("cat", CENTER, 0), ("person", (0, 0.4, 0.4, 0.6), 0)], ["cat"]),
        ([("person", box, 0) for box in (LEFT, CENTER, RIGHT)], ["person"] * 3),
        ([("person", CENTER, 0.6), ("person", LEFT, 0), ("person", RIGHT, 0)], ["person"] * 3),
        ([("person", (x, 0.1, 0.2, 0.8), 1) for x in (0.1, 0.25, 0.4, 0.55, 0.7)], ["person"] * 5),
        ([("person", CENTER, 0), ("person", (0.9, 0.1, 0.04, 0.1), 1)], ["person"]),
        ([("person", CENTER, 1), ("bicycle", (0.3, 0.5, 0.4, 0.4), 1)], ["bicycle", "person"]),
        ([("person", CENTER, 1), ("bicycle", RIGHT, 0)], ["person"]),
        ([("sports ball", (0.4, 0.4, 0.15, 0.2), 1), ("car", LEFT, 0)], ["sports ball"]),
        ([*HANDS, ("", (0.3, 0.2, 0.4, 0.5), 0)], ["", "person", "person"]),
        ([*HANDS, ("bottle", (0.3, 0.2, 0.4, 0.5), 0)], ["bottle", "person", "person"]),
        ([("person", CENTER, 1), ("backpack", (0.35, 0.3, 0.1, 0.2), 1)], ["backpack", "person"]),
        ([("person", CENTER, 1), ("", (0.55, 0.45, 0.25, 0.35), 1)], ["", "person"]),  # a stroller
        ([("person", CENTER, 1), ("", (0.1, 0.2, 0.8, 0.5), 0.2)], ["person"]),  # a mural
        ([("person", CENTER, 1), ("car", (0.3, 0.3, 0.4, 0.2), 1)], ["person"]),
        ([("person", CENTER, 0), ("chair", (0.3, 0.3, 0.4, 0.6), 0)], ["person"]),
        ([("person", CENTER, 0, 5), ("person", LEFT, 0, 0.1)], ["person"]),  # a picture on the wall does not change
    ],
)
def test_main_things(frame, names):
    assert main_names(frame, frame, frame) == names


def test_the_whole_shot_decides_about_a_name_and_a_passer_by():
    cat = ("cat", CENTER, 0)
    assert main_names([cat], [("dog", CENTER, 0), ("person", LEFT, 1)], [cat]) == ["cat"]


def test_a_thing_that_takes_the_place_of_the_main_one_is_main_too():
    assert main_names(*[[("person", CENTER, 1)]] * 8, [("bus", (0.1, 0.1, 0.8, 0.8), 1)]) == ["bus", "person"]


def test_whoever_joins_late_and_stays_is_main_too():
    host = ("person", CENTER, 0)
    assert main_names([host], [host], [host], [host, ("person", RIGHT, 1)]) == ["person", "person"]


def test_a_cat_that_comes_is_not_sought_while_the_dog_is_there():
    things = link([("dog", LEFT, 0)], [("dog", LEFT, 0)], [("cat", RIGHT, 1)])
    [choices] = choose([things], Wish(keep=frozenset(["cat"]), needs_main=False))
    [choice] = (choice for choice in choices if choice.role is Role.MAIN)
    assert (choice.thing.name, choice.after, choice.before) == ("cat", 1, None)


def test_a_shot_without_the_name_gets_nothing_and_a_video_without_it_an_error():
    guess = Thing([Sighting(0, Detection(CENTER, {"person": 0.5, "bird": 0.45}))])
    wish = Wish(keep=frozenset(["person"]), needs_main=False)
    assert [len(choices) for choices in choose([link([("person", CENTER, 0)]), [guess]], wish)] == [1, 0]
    with pytest.warns(ArgumentWarning, match="may be no person"):
        assert choose([[guess]], wish)[0][0].thing is guess
    with pytest.raises(ArgumentError, match="no person found; use dog or a point"):
        choose([link([("dog", CENTER, 0)])], wish)


@pytest.mark.parametrize(
    ("wish", "roles"),
    [
        (Wish(), {}),
        (Wish(has_proposer=False), {"person": Role.MAIN}),
        (Wish(needs_bystanders=True), {"person": Role.WANTED}),
        (Wish(keep=frozenset(["cup"])), {"cup": Role.WANTED}),
        (Wish(keep=frozenset(["cup"]), needs_main=False), {"cup": Role.MAIN}),
        (Wish(drop=frozenset(["cup", "vase"]), needs_bystanders=True), {"person": Role.WANTED, "cup": Role.WANTED}),
    ],
)
def test_only_what_a_wish_needs_is_tracked_from_its_box(wish, roles):
    things = link([("person", CENTER, 0), ("cup", (0.45, 0.5, 0.03, 0.05), 0), ("vase", (0.9, 0.5, 0.03, 0.05), 0)])
    [choices] = choose([things], wish)
    assert {c.thing.name: c.role for c in choices} == dict.fromkeys(["person", "cup", "vase"], Role.OTHER) | roles
