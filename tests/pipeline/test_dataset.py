"""Saliency maps of a whole dataset: layouts, resuming and errors."""

from collections.abc import Iterable, Iterator
from pathlib import Path

import cv2
import numpy as np
import pytest
from stand_ins.packages import pretend_another_version

from isomer.cli.main import main
from isomer.datasets.layouts import find_frame_folders
from isomer.errors import InputError
from isomer.media import Frame, SegmentedFrame
from isomer.pipeline.dataset import predict_dataset


class BrightnessSegmenter:
    """Returns the red channel as the probability, so that the output is known, and counts the frames."""

    def __init__(self) -> None:
        self.frames = 0

    def __call__(self, frames: Iterable[Frame], objects: float | None = None) -> Iterator[SegmentedFrame]:
        for frame in frames:
            self.frames += 1
            yield SegmentedFrame.from_frame(frame, frame.image[..., 0].astype(np.float32) / 255)


def write_frames(folder: Path, count: int = 3, size: tuple[int, int] = (12, 16)) -> None:
    folder.mkdir(parents=True)
    for i in range(count):
        cv2.imwrite(str(folder / f"{i:05d}.png"), np.full((*size, 3), 40 * i, np.uint8))


LAYOUTS = {
    "DAVIS": "JPEGImages/480p/{}",
    "YouTube-VOS": "JPEGImages/{}",
    "DAVSOD": "{}/Imgs",
    "ours": "{}/frames",
    "FBMS": "{}",
}


@pytest.mark.parametrize("layout", LAYOUTS)
def test_layouts_are_recognized_beside_their_annotations(tmp_path: Path, layout: str) -> None:
    for name in ("camel", "dog"):
        write_frames(tmp_path / LAYOUTS[layout].format(name))
        annotations = {
            "DAVIS": "Annotations/480p/{}",
            "YouTube-VOS": "Annotations/{}",
            "DAVSOD": "{}/GT",
            "ours": "{}/masks",
        }
        write_frames(tmp_path / annotations.get(layout, "{}/GroundTruth").format(name), 1)
    assert find_frame_folders(tmp_path) == {name: tmp_path / LAYOUTS[layout].format(name) for name in ("camel", "dog")}


def test_predict_writes_one_gray_map_per_frame_and_resumes(tmp_path: Path) -> None:
    for name in ("camel", "dog"):
        write_frames(tmp_path / "data" / name)
    segmenter, out = BrightnessSegmenter(), tmp_path / "maps"

    def predict() -> list[bool]:
        return [result.skipped for result in predict_dataset(tmp_path / "data", out, segmenter, {"size": 1})]  # type: ignore[arg-type]

    assert predict() == [False, False]
    saliency_map = cv2.imread(str(out / "dog" / "00002.png"), cv2.IMREAD_UNCHANGED)
    assert saliency_map.shape == (12, 16)
    assert (saliency_map == 80).all()

    (out / "dog" / "00001.png").write_bytes((out / "dog" / "00001.png").read_bytes()[:40])  # half a file
    segmenter.frames = 0
    assert predict() == [True, False]
    assert segmenter.frames == 3
    assert (cv2.imread(str(out / "dog" / "00001.png"), cv2.IMREAD_UNCHANGED) == 40).all()
    assert predict() == [True, True]


def list_skipped(folder: Path, *sequences: str) -> Iterator[bool]:
    results = predict_dataset(folder / "data", folder / "maps", BrightnessSegmenter(), {}, sequences)  # type: ignore[arg-type]
    return (result.skipped for result in results)


def test_changed_frames_get_new_maps(tmp_path: Path) -> None:
    for name in ("camel", "dog"):
        write_frames(tmp_path / "data" / name)
    assert list(list_skipped(tmp_path)) == [False, False]
    cv2.imwrite(str(tmp_path / "data/dog/00001.png"), np.full((12, 16, 3), 7, np.uint8))
    assert list(list_skipped(tmp_path)) == [True, False]
    assert (cv2.imread(str(tmp_path / "maps/dog/00001.png")) == 7).all()


def test_a_folder_never_has_maps_of_two_versions(tmp_path: Path) -> None:
    for name in ("camel", "dog"):
        write_frames(tmp_path / "data" / name)
    list(list_skipped(tmp_path))
    pretend_another_version()
    with pytest.raises(InputError, match=r"maps of another version of Isomer, .* \(dog\)"):
        list(list_skipped(tmp_path, "camel"))
    assert len(list(tmp_path.glob("maps/*/*.png"))) == 6
    assert not next(list_skipped(tmp_path))  # a run that is stopped after its first sequence
    assert {path.parent.name for path in tmp_path.glob("maps/*/*.png")} == {"camel"}
    assert list(list_skipped(tmp_path)) == [True, False]


def test_maps_of_another_method_are_neither_adopted_nor_replaced(tmp_path: Path) -> None:
    write_frames(tmp_path / "data/dog")
    write_frames(tmp_path / "maps/dog")
    with pytest.raises(InputError, match="is no output of Isomer"):
        list(list_skipped(tmp_path))
    assert [path.name for path in (tmp_path / "maps").iterdir()] == ["dog"]


def test_only_the_named_sequences_are_predicted(tmp_path: Path) -> None:
    for name in ("camel", "cow", "dog"):
        write_frames(tmp_path / "data" / name)
    (tmp_path / "list.txt").write_text("dog\n")
    segmenter, out = BrightnessSegmenter(), tmp_path / "maps"

    def predict(*sequences: str) -> list[tuple[str, bool]]:
        results = predict_dataset(tmp_path / "data", out, segmenter, {}, sequences)  # type: ignore[arg-type]
        return [(result.name, result.skipped) for result in results]

    assert predict("cow", str(tmp_path / "list.txt")) == [("cow", False), ("dog", False)]
    assert not (out / "camel").exists()
    assert predict() == [("camel", False), ("cow", True), ("dog", True)]
    with pytest.raises(InputError, match="data: has no sequence blackswan"):
        predict("davis16-val")
    with pytest.raises(InputError, match="horse: neither a sequence of"):
        predict("horse")


def test_the_command_checks_the_sequences_before_it_works(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_frames(tmp_path / "data" / "cow")
    command = ["predict", str(tmp_path / "data"), "-o", str(tmp_path / "maps"), "--sequences", "horse"]
    assert main(command) == 2
    assert "horse: neither a sequence of" in capsys.readouterr().err
    assert not (tmp_path / "maps").exists()


def test_an_output_made_with_other_settings_is_refused(tmp_path: Path) -> None:
    write_frames(tmp_path / "data" / "dog")
    out = tmp_path / "maps"
    list(predict_dataset(tmp_path / "data", out, BrightnessSegmenter(), {"size": 384}))  # type: ignore[arg-type]
    with pytest.raises(InputError, match="other options"):
        list(predict_dataset(tmp_path / "data", out, BrightnessSegmenter(), {"size": 512}))  # type: ignore[arg-type]
    (out / "predictions.json").write_bytes(b"\xff")
    with pytest.raises(InputError, match="other options"):
        list(predict_dataset(tmp_path / "data", out, BrightnessSegmenter(), {"size": 384}))  # type: ignore[arg-type]


def test_a_folder_without_sequences_is_named(tmp_path: Path) -> None:
    (tmp_path / "empty").mkdir()
    with pytest.raises(InputError, match="no sequences"):
        find_frame_folders(tmp_path)
