"""Datasets as they are downloaded, found by every command alike."""

from pathlib import Path

import numpy as np
import pytest

from isomer.datasets.layouts import LAYOUTS, find_annotations, find_frame_folders, find_sequences
from isomer.errors import InputError
from isomer.media.images.files import write_image

IMAGE = np.zeros((4, 6), np.uint8)


def create(folder: Path, *names: str) -> None:
    for name in names or ("00000.png", "00001.png"):
        write_image(folder / name, IMAGE)


def lay_out(root: Path, layout: str, *names: str) -> None:
    for name in names:
        for template in LAYOUTS[layout]:
            create(root / template.replace("{sequence}", name))


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("parent_folder", ["", "downloads/data"])
def test_all_commands_find_the_same_sequences(layout: str, parent_folder: str, tmp_path: Path) -> None:
    lay_out(tmp_path / parent_folder, layout, "camel", "dog")
    sequences = find_sequences(tmp_path)
    assert [sequence.name for sequence in sequences] == ["camel", "dog"]
    assert all(len(sequence.frames) == len(sequence.masks) == 2 for sequence in sequences)
    assert find_frame_folders(tmp_path) == {sequence.name: sequence.frames[0].parent for sequence in sequences}
    masks = {sequence.name: [file for files in sequence.masks.values() for file in files] for sequence in sequences}
    assert find_annotations(tmp_path) == masks


@pytest.mark.parametrize("folder", ["Annotations", "Annotations/480p", "Annotations/480p/dog"])
def test_annotations_are_found_from_any_subfolder(folder: str, tmp_path: Path) -> None:
    lay_out(tmp_path, "davis", "camel", "dog")
    expected = ["dog"] if folder.endswith("dog") else ["camel", "dog"]
    assert list(find_annotations(tmp_path / folder)) == expected


def test_upper_case_and_hyphens_make_no_difference(tmp_path: Path) -> None:
    create(tmp_path / "dog/Imgs")
    create(tmp_path / "dog/ground_truth")
    assert list(find_sequences(tmp_path)[0].masks) == ["00000", "00001"]


@pytest.mark.parametrize(
    ("frames", "masks"), [("rgb", "Mask"), ("images", "annotations"), ("JPEGImages", "labels"), ("img", "gt")]
)
def test_common_folder_names_for_frames_and_masks_are_recognized(frames: str, masks: str, tmp_path: Path) -> None:
    for name in ("camel", "dog"):
        create(tmp_path / "apart" / name / frames)
        create(tmp_path / "apart" / name / masks)
        create(tmp_path / "together" / frames / name)
        create(tmp_path / "together" / masks / name)
    for folder in ("apart", "together"):
        assert [sequence.name for sequence in find_sequences(tmp_path / folder)] == ["camel", "dog"]
        assert (
            list(find_annotations(tmp_path / folder)) == list(find_frame_folders(tmp_path / folder)) == ["camel", "dog"]
        )


def test_training_takes_the_train_split_and_evaluation_the_test_split(tmp_path: Path) -> None:
    for split in ("test", "train", "val"):
        lay_out(tmp_path / split, "isomer", f"{split}_dog")
    assert [sequence.name for sequence in find_sequences(tmp_path)] == ["train_dog"]
    assert list(find_frame_folders(tmp_path)) == list(find_annotations(tmp_path)) == ["test_dog"]


def test_folder_with_several_datasets_is_refused(tmp_path: Path) -> None:
    for name in ("DAVIS", "FBMS"):
        lay_out(tmp_path / name, "isomer", "dog")
    with pytest.raises(InputError, match=r"several datasets \(DAVIS, FBMS\); give the folder of one"):
        find_sequences(tmp_path)


def test_masks_in_one_folder_per_object_are_found(tmp_path: Path) -> None:
    """As some sequences of SegTrack v2."""
    create(tmp_path / "JPEGImages/bird")
    create(tmp_path / "JPEGImages/race")
    create(tmp_path / "GroundTruth/bird")
    for object_id in "12":
        create(tmp_path / "GroundTruth/race" / object_id)
    bird, race = find_sequences(tmp_path)
    assert [len(files) for files in (*bird.masks.values(), *race.masks.values())] == [1, 1, 2, 2]
    assert [len(files) for files in find_annotations(tmp_path / "GroundTruth").values()] == [2, 4]


def test_files_of_other_programs_are_ignored(tmp_path: Path) -> None:
    lay_out(tmp_path, "isomer", "dog")
    for folder in (tmp_path, tmp_path / "dog", tmp_path / "dog/masks", tmp_path / "dog/frames"):
        create(folder / ".ipynb_checkpoints", "00001-checkpoint.png")
        create(folder / "@eaDir/00001.png", "SYNOPHOTO_THUMB_M.png")
        create(folder / "__MACOSX", "._00001.png")
        (folder / ".DS_Store").write_bytes(b"\0")
        (folder / "._00001.png").write_bytes(b"\0")
    (sequence,) = find_sequences(tmp_path)
    assert len(sequence.frames) == len(sequence.masks) == 2
    assert {name: len(files) for name, files in find_annotations(tmp_path).items()} == {"dog": 2}
    assert list(find_frame_folders(tmp_path)) == ["dog"]


def test_photographs_beside_masks_are_not_annotations(tmp_path: Path) -> None:
    create(tmp_path / "dog", "0.jpg", "1.jpg")
    create(tmp_path / "dog/masks", "0.png", "1.png")
    assert find_annotations(tmp_path) == {"dog": [tmp_path / "dog/masks/0.png", tmp_path / "dog/masks/1.png"]}
    (sequence,) = find_sequences(tmp_path / "dog")
    assert sequence.name == "dog"
