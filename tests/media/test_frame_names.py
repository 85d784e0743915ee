from pathlib import Path

import pytest

from isomer.errors import InputError
from isomer.media.frame_names import match_masks, parse_frame_names


@pytest.mark.parametrize(
    ("name", "step"),
    [
        ("{:05d}", 1),
        ("camel01_{:04d}", 1),
        ("dog_000000_{:06d}_leftImg8bit", 1),
        ("{:06d}_480p", 1),
        ("cam2_{}_v3", 1),
        ("clip.{:04d}", 1),
    ],
)
def test_the_frame_number_is_the_one_that_changes(name: str, step: int) -> None:
    parsed = parse_frame_names(name.format(number) for number in range(8, 12))
    assert [frame.number for frame in parsed.values()] == [8, 9, 10, 11]
    assert len({frame.clip for frame in parsed.values()}) == 1


@pytest.mark.parametrize("names", [("a_{:04d}", "b_{:04d}"), ("cam1_{:04d}", "cam2_{:04d}")])
def test_clips_in_one_folder_are_distinguished(names: tuple[str, str]) -> None:
    parsed = parse_frame_names(name.format(number) for name in names for number in range(3))
    assert len({frame.clip for frame in parsed.values()}) == 2
    assert [frame.number for frame in parsed.values()] == [0, 1, 2, 0, 1, 2]


def test_times_in_seconds_are_one_number() -> None:
    parsed = parse_frame_names(["frame_12.967", "frame_13.000", "frame_13.033"])
    assert [frame.number for frame in parsed.values()] == [12967, 13000, 13033]


@pytest.mark.parametrize(
    ("frame", "masks"),
    [
        ("img_{:03d}", ["img_{:03d}"]),
        ("img_{:03d}", ["img_{:03d}_001", "img_{:03d}_002"]),
        ("img_{:03d}", ["img_{:03d}_mask1"]),
        ("img_{:03d}", ["img_{:03d}_v2"]),
        ("img_{:03d}", ["mask_{:03d}"]),
        ("img_{:03d}", ["mask_{:03d}_1", "mask_{:03d}_2"]),
        ("img_{}", ["{:05d}_gt"]),
        ("{:03d}", ["MASK_{:03d}"]),
        ("dog_0_{:06d}_leftImg8bit", ["dog_0_{:06d}_gtFine_labelIds"]),
        ("{:06d}_480p", ["{:06d}"]),
    ],
)
def test_masks_belong_to_their_frames(frame: str, masks: list[str]) -> None:
    numbers = range(1, 12)
    files = [Path("masks", f"{mask.format(number)}.png") for mask in masks for number in numbers]
    matched, unmatched = match_masks([frame.format(number) for number in numbers], files)
    assert unmatched == []
    assert matched == {
        frame.format(number): tuple(Path("masks", f"{mask.format(number)}.png") for mask in masks) for number in numbers
    }


def test_masks_of_two_clips_do_not_mix() -> None:
    frames = ["a_0001", "b_0001"]
    matched, unmatched = match_masks(frames, [Path("mask_a_0001.png"), Path("b_0001_gt.png"), Path("mask_0001.png")])
    assert matched == {"a_0001": (Path("mask_a_0001.png"),), "b_0001": (Path("b_0001_gt.png"),)}
    assert unmatched == [Path("mask_0001.png")]


def test_a_mask_without_a_frame_is_returned() -> None:
    matched, unmatched = match_masks(["f_1", "f_2"], [Path("m_2.png"), Path("m_3.png")])
    assert matched == {"f_2": (Path("m_2.png"),)}
    assert unmatched == [Path("m_3.png")]


def test_ambiguous_names_are_refused() -> None:
    masks = [Path(f"m_{first}_{second}.png") for first, second in ((1, 2), (2, 1))]
    with pytest.raises(InputError, match="name masks like their frames"):
        match_masks(["f1", "f2"], masks)
    with pytest.raises(InputError, match="the same frame"):
        match_masks(["f1"], [Path("f1.png"), Path("f1.bmp")])


def test_masks_named_after_tasks_of_label_studio_are_refused() -> None:
    """Their numbers may be those of other frames."""
    masks = [Path(f"task-{task}-annotation-{task + 3}-by-1-tag-dog-0.png") for task in range(1, 9)]
    with pytest.raises(InputError, match="names a task of Label Studio, not a frame; export JSON"):
        match_masks([f"{index:05d}" for index in range(8)], masks)
