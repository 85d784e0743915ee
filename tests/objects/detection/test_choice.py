"""The choice among the things of a shot, on plain records."""

import pytest

from isomer.errors import ArgumentError, ArgumentWarning
from isomer.objects.detection.choice import Role, Wish, choose
from isomer.objects.detection.detected_objects import DetectedObject, Sighting, link_sightings
from isomer.runtime.networks.detector import Detection

CENTER, LEFT, RIGHT = (0.4, 0.2, 0.2, 0.6), (0.15, 0.2, 0.2, 0.6), (0.65, 0.2, 0.2, 0.6)


def link(*frames):
    """Return the things of frames that have a name, a box and a motion for each."""
    return link_sightings(
        [
            [Sighting(position, Detection(box, {name: 0.99}), motion) for name, box, motion in frame]
            for position, frame in enumerate(frames)
        ]
    )


def test_a_cat_that_comes_is_not_sought_while_the_dog_is_there():
    things = link([("dog", LEFT, 0)], [("dog", LEFT, 0)], [("cat", RIGHT, 1)])
    [choices] = choose([things], Wish(keep=frozenset(["cat"]), needs_main=False))
    [choice] = (choice for choice in choices if choice.role is Role.MAIN)
    assert (choice.obj.name, choice.after, choice.before) == ("cat", 1, None)


def test_a_shot_without_the_name_gets_nothing_and_a_video_without_it_an_error():
    guess = DetectedObject([Sighting(0, Detection(CENTER, {"person": 0.5, "bird": 0.45}))])
    wish = Wish(keep=frozenset(["person"]), needs_main=False)
    assert [len(choices) for choices in choose([link([("person", CENTER, 0)]), [guess]], wish)] == [1, 0]
    with pytest.warns(ArgumentWarning, match="may not be a person"):
        assert choose([[guess]], wish)[0][0].obj is guess
    with pytest.raises(ArgumentError, match="no person found; use dog or a point"):
        choose([link([("dog", CENTER, 0)])], wish)


@pytest.mark.parametrize(
    ("wish", "roles"),
    [
        (Wish(), {}),
        (Wish(needs_bystanders=True), {"person": Role.WANTED}),
        (Wish(keep=frozenset(["cup"])), {"cup": Role.WANTED}),
        (Wish(keep=frozenset(["cup"]), needs_main=False), {"cup": Role.MAIN}),
        (Wish(drop=frozenset(["cup", "vase"]), needs_bystanders=True), {"person": Role.WANTED, "cup": Role.WANTED}),
    ],
)
def test_only_what_a_wish_needs_is_tracked_from_its_box(wish, roles):
    things = link([("person", CENTER, 0), ("cup", (0.45, 0.5, 0.03, 0.05), 0), ("vase", (0.9, 0.5, 0.03, 0.05), 0)])
    [choices] = choose([things], wish)
    assert {c.obj.name: c.role for c in choices} == dict.fromkeys(["person", "cup", "vase"], Role.OTHER) | roles
