"""Object IDs over a whole video and the selection of objects, on drawn scenes with known labels."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import combinations
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BLUE, BOXES, HEIGHT, RED, WIDTH, MovingBox, Position, render_boxes
from palettes import read_palette
from stand_ins.networks import keep_every_region
from stand_ins.tracking import compare_objects_by, cut_before_every_frame

from isomer.errors import ArgumentError
from isomer.flow.backward import add_backward_flow
from isomer.media import open_frames
from isomer.media.images.files import read_gray, write_image
from isomer.objects.regions.tracklets import merge_greedily
from isomer.objects.regions.video_tracker import VideoTracker, track_objects
from isomer.objects.tracked_object import objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.pipeline import segment_video


def assigned_ids(boxes: Sequence[MovingBox], count: int, posts: Sequence[int] = ()) -> dict[int, set[int]]:
    """Return for each true object the IDs that cover more than 5 % of its pixels."""
    scene = list(render_boxes(boxes, count, posts))
    counts = np.zeros((len(boxes) + 1, 256))
    for result, (_, truth) in zip(track_objects([result for result, _ in scene]), scene, strict=True):
        np.add.at(counts, (truth, result.labels), 1)
    is_frequent = counts > 0.05 * counts.sum(axis=1, keepdims=True)
    return {object_id: set(np.flatnonzero(is_frequent[object_id]).tolist()) for object_id in range(1, len(boxes) + 1)}


def fixed_at(x: int, y: int) -> Position:
    return lambda t: (x, y)


def leave_and_return(t: int) -> tuple[int, int] | None:
    """Return the position of a box that moves right, is gone for two seconds, and returns elsewhere."""
    return (20 + 8 * t, 40) if t < 20 else None if t < 68 else (320 - 8 * (t - 67), 110)


@pytest.mark.heavy
def test_object_that_returns_after_a_long_gap_keeps_its_id() -> None:
    assert assigned_ids([MovingBox(RED, (60, 50), leave_and_return)], 90) == {1: {1}}


@pytest.mark.heavy
def test_different_object_that_comes_later_gets_a_new_id() -> None:
    first = MovingBox(RED, (60, 50), lambda t: leave_and_return(t) if t < 20 else None)
    second = MovingBox(BLUE, (60, 50), lambda t: leave_and_return(t) if t > 20 else None)
    assert assigned_ids([first, second], 90) == {1: {1}, 2: {2}}


@pytest.mark.parametrize(("likeness", "ids"), [(0.9, [1, 1]), (0.7, [1, 1]), (0.3, [1, 2])])
def test_colors_do_not_decide_who_is_who_after_a_cut(likeness: float, ids: list[int]) -> None:
    compare_objects_by(lambda *_: likeness)
    cut_before_every_frame()
    frames = [frame for frame, _ in render_boxes([MovingBox(RED, (60, 50), fixed_at(20, 40))], 2)]
    assert [frame.labels.max() for frame in track_objects(frames)] == ids


@pytest.mark.parametrize(("likeness", "ids"), [(0.9, {1}), (0.3, {1, 2})])
def test_colors_do_not_decide_who_returns_in_the_same_shot(likeness: float, ids: set[int]) -> None:
    compare_objects_by(lambda *_: likeness)
    assert assigned_ids([MovingBox(RED, (60, 50), leave_and_return)], 90) == {1: ids}


def test_one_that_is_still_there_does_not_return_as_a_later_one() -> None:
    compare_objects_by(lambda *_: 1.0)
    leaves = MovingBox(BLUE, (30, 30), lambda t: (140, 20) if t < 3 else None)
    comes = MovingBox(RED, (50, 50), lambda t: (240, 120) if t > 20 else None)
    assert assigned_ids([MovingBox(RED, (50, 50), fixed_at(20, 20)), leaves, comes], 30) == {1: {1}, 2: {2}, 3: {2}}


def test_similar_objects_visible_together_get_different_ids() -> None:
    boxes = [MovingBox(RED, (50, 50), fixed_at(20, 20)), MovingBox(RED, (40, 40), fixed_at(240, 120))]
    assert assigned_ids(boxes, 20) == {1: {1}, 2: {2}}


@pytest.mark.parametrize(("size", "second_id"), [((50, 80), 2), ((8, 8), 1)], ids=["companion", "shoe"])
def test_what_stays_near_in_other_colors_is_a_part_only_if_it_is_tiny(size: tuple[int, int], second_id: int) -> None:
    boxes = [MovingBox(RED, (60, 90), lambda t: (40 + t, 40)), MovingBox(BLUE, size, lambda t: (112 + t, 50))]
    assert assigned_ids(boxes, 8) == {1: {1}, 2: {second_id}}


def test_object_split_by_posts_has_one_id() -> None:
    """Posts split the object from the first frame on, for longer than the tracker's patience."""
    box = MovingBox(RED, (130, 90), lambda t: (60 + t, 60))
    assert assigned_ids([box], 40, posts=[90, 160]) == {1: {1}}


def test_crossing_objects_keep_their_ids() -> None:
    boxes = [
        MovingBox(RED, (60, 100), lambda t: (250 - 6 * t, 40)),
        MovingBox(BLUE, (50, 60), lambda t: (10 + 6 * t, 70)),
    ]
    first, second = assigned_ids(boxes, 40).values()
    assert len(first) == len(second) == 1
    assert first != second


def partitions(items: list[int]) -> Iterator[list[list[int]]]:
    if not items:
        yield []
        return
    first, *rest = items
    for groups in partitions(rest):
        yield [[first], *groups]
        for index, group in enumerate(groups):
            yield [*groups[:index], [first, *group], *groups[index + 1 :]]


@pytest.mark.parametrize("seed", range(8))
def test_greedy_merge_matches_an_exhaustive_search(seed: int) -> None:
    rng = np.random.default_rng(seed)
    group = rng.integers(0, 3, 7)
    evidence = np.where(group[:, None] == group, 2.0, -2.0) + rng.normal(0, 0.8, (7, 7))
    evidence += evidence.T

    def total_evidence(groups: list[list[int]]) -> float:
        return sum(float(evidence[pair]) for members in groups for pair in combinations(sorted(members), 2))

    def pair_evidence(members: list[int], other_members: list[int]) -> float:
        return float(evidence[np.ix_(members, other_members)].sum())

    best = max(partitions(list(range(7))), key=total_evidence)
    merged_groups = merge_greedily(
        [[index] for index in range(7)], pair_evidence, lambda members, other_members: members + other_members
    )
    assert sorted(map(sorted, merged_groups)) == sorted(sorted(members) for members in best)


def test_merge_uses_the_evidence_of_the_merged_group() -> None:
    """The evidence favors merging a with b and b with c, but not the merged ab with c."""
    evidence = {("a", "b"): 3.0, ("b", "c"): 2.0, ("a", "c"): -1.0, ("ab", "c"): -5.0}
    groups = merge_greedily(
        ["a", "b", "c"], lambda first, second: evidence[min(first, second), max(first, second)], lambda a, b: a + b
    )
    assert groups == ["ab", "c"]


def test_merge_leaves_zero_or_one_item_unchanged() -> None:
    no_items: list[str] = []
    for items in (no_items, ["a"]):
        assert merge_greedily(items, lambda first, second: 1.0, lambda first, second: first + second) == items


def test_object_moving_behind_a_post_has_one_id() -> None:
    """The regions on both sides of the post grow and shrink, so their centers pass each other."""
    box = MovingBox(RED, (130, 60), lambda t: (190 - 5 * t, 60))
    assert assigned_ids([box], 40, posts=[150]) == {1: {1}}


@pytest.fixture(scope="module")
def objects() -> Iterator[VideoObjects]:
    with VideoTracker() as tracker:
        for frame, flow in add_backward_flow(frame for frame, _ in render_boxes(BOXES, 20)):
            tracker.add(frame, frame.probability, flow)
        yield tracker.objects()


def test_tracked_objects_have_ids_times_and_sizes(objects: VideoObjects) -> None:
    first, second, third = objects.objects
    assert [obj.id for obj in objects.objects] == [1, 2, 3]
    assert (first.frames, first.spans, first.start) == (20, ((0, 19),), 0)
    assert (third.frames, third.spans) == (10, ((10, 19),))
    assert third.start == pytest.approx(10 / 24)
    assert third.end == pytest.approx(19 / 24)
    assert first.area == pytest.approx(90 * 90 / (WIDTH * HEIGHT), rel=0.02)
    assert second.box[2:] == pytest.approx((40 / WIDTH, 40 / HEIGHT), rel=0.1)


def test_objects_computed_from_label_maps_match_the_tracked_ones(objects: VideoObjects) -> None:
    """`objects_in` finds the same objects in the label maps as the tracker did."""
    for obj, expected in zip(objects_in(objects.labels, objects.frame_times), objects.objects, strict=True):
        assert replace(obj, area=0, best_frame=0, box=expected.box) == replace(expected, area=0, best_frame=0)
        assert obj.area == pytest.approx(expected.area)


def test_unselected_objects_are_removed() -> None:
    scene = list(render_boxes(BOXES, 20))
    for result, (before, truth) in zip(track_objects([frame for frame, _ in scene], keep=["2"]), scene, strict=True):
        assert result.labels is not None
        assert not result.probability[(truth == 1) | (truth == 3)].any()
        np.testing.assert_array_equal(result.probability[truth == 2], before.probability[truth == 2])
        np.testing.assert_array_equal(result.labels, np.where(truth == 2, 2, 0))


@pytest.fixture
def clip(tmp_path: Path, color_network: None) -> Path:
    folder = tmp_path / "clip"
    folder.mkdir()
    for result, _ in render_boxes(BOXES, 20):
        write_image(folder / f"{result.name}.png", result.image)
    return folder


@pytest.mark.heavy
@pytest.mark.parametrize("key_interval", [1, None])  # with 1, the edges add a part of the green box as it pops up
def test_every_output_contains_only_the_selected_objects(key_interval: int | None, clip: Path, tmp_path: Path) -> None:
    formats = ["masks", "palette", "probabilities", "cutouts"]
    options = {"keep": ["1", "3"], "drop": ["largest"], "key_interval": key_interval}
    with pytest.warns(UserWarning, match="drop: leaves no object in"):
        segment_video(clip, tmp_path / "out", formats=formats, objects=True, **options)
    truth = [truth for _, truth in render_boxes(BOXES, 20)]
    for position, frame in enumerate(open_frames(clip)):
        mask = read_gray(tmp_path / f"out/clip_masks/{frame.name}.png") > 0
        expected = truth[position] == 3
        assert (mask & expected).sum() >= 0.9 * expected.sum()
        assert not (mask & (truth[position] > 0) & ~expected).any()
        labels = read_palette(tmp_path / f"out/clip_palette/{frame.name}.png")
        np.testing.assert_array_equal(labels, np.where(mask, 3, 0))
        levels = read_gray(tmp_path / f"out/clip_probabilities/{frame.name}.png")
        np.testing.assert_array_equal(levels >= 128, mask)


@pytest.mark.heavy
def test_tracking_without_a_selection_keeps_the_probability_maps(clip: Path, tmp_path: Path) -> None:
    """Except for the rounding of maps to 8 bits, and small regions, which only tracking keeps."""
    keep_every_region()
    segment_video(clip, tmp_path / "plain", formats=["probabilities"], edges="map", tracking=0)
    segment_video(clip, tmp_path / "apart", formats=["probabilities"], objects=True, edges="map", tracking=0)
    for frame in open_frames(clip):
        plain_map, tracked_map = (
            read_gray(tmp_path / name / f"{frame.name}.png").astype(int) for name in ("plain", "apart")
        )
        assert abs(plain_map - tracked_map).max() <= 1


def test_selecting_a_missing_object_writes_nothing(clip: Path, tmp_path: Path) -> None:
    before = sorted(path.name for path in tmp_path.iterdir())
    with pytest.raises(ArgumentError, match="keep=9: no such object; use 1 to 3"):
        segment_video(clip, tmp_path / "out", formats=["masks"], keep=["9"])
    assert sorted(path.name for path in tmp_path.iterdir()) == before
