import shutil
from pathlib import Path

import cv2
import numpy as np
import pytest

from isomer.cli.main import main
from isomer.datasets.layouts import LAYOUTS, find_sequences
from isomer.errors import InputError
from isomer.flow import DISFlow
from isomer.flow.kitti import read_kitti_flow
from isomer.media.images.files import read_gray, read_image, write_image

INDICES = range(4)


def frame_and_mask(index: int) -> tuple[np.ndarray, np.ndarray]:
    """A textured frame with a block that moves by 3 pixels a frame, and its mask."""
    rng = np.random.default_rng(0)
    frame = cv2.resize(rng.uniform(0, 255, (8, 10, 3)), (80, 64), interpolation=cv2.INTER_CUBIC)
    block = cv2.resize(rng.uniform(0, 255, (4, 4, 3)), (24, 24), interpolation=cv2.INTER_CUBIC)
    mask = np.zeros((64, 80), np.uint8)
    x = 10 + 3 * index
    frame[20:44, x : x + 24] = block
    mask[20:44, x : x + 24] = 255
    return frame.clip(0, 255).astype(np.uint8), mask


def lay_out(root: Path, layout: str, name: str = "goose", mask_suffix: str = "", image: str = ".jpg") -> None:
    frames, masks = (root / part.replace("{sequence}", name) for part in LAYOUTS[layout])
    for index in INDICES:
        frame, mask = frame_and_mask(index)
        write_image(frames / f"{name}_{index:05d}{image}", frame)
        write_image(masks / f"{name}_{index:05d}{mask_suffix}.png", mask)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_every_layout_is_recognized_and_prepared(layout: str, tmp_path: Path) -> None:
    lay_out(tmp_path / "in", layout, mask_suffix="_gt" if layout == "fbms" else "")
    assert main(["prepare", str(tmp_path / "in"), str(tmp_path / "out")]) == 0
    sequence = find_sequences(tmp_path / "out")[0]
    assert sequence.name == "goose"
    assert len(sequence.frames) == len(sequence.masks) == 4
    for index, path in enumerate(sequence.frames):
        np.testing.assert_array_equal(sequence.mask(path), frame_and_mask(index)[1])
        assert np.abs(read_image(path).astype(int) - frame_and_mask(index)[0]).mean() < 6  # JPEG
    assert list(sequence.flow) == [1]
    stored = [sequence.stored_flow(path, 1) for path in sequence.frames]
    assert [flow is None for flow in stored] == [False, False, False, True]


def test_prepared_flow_is_that_of_the_estimator(tmp_path: Path) -> None:
    lay_out(tmp_path / "in", "davis", image=".png")
    assert main(["prepare", str(tmp_path / "in"), str(tmp_path / "out")]) == 0
    stored = read_kitti_flow(tmp_path / "out/goose/flow/goose_00001.png")
    expected = DISFlow().estimate(frame_and_mask(1)[0], frame_and_mask(2)[0])
    np.testing.assert_allclose(stored, expected, atol=1 / 127)
    moving = cv2.erode(frame_and_mask(1)[1], np.ones((9, 9))) > 0
    assert abs(np.median(stored[moving][:, 0]) - 3) < 0.5


def test_dataset_is_found_inside_a_parent_folder(tmp_path: Path) -> None:
    lay_out(tmp_path / "train", "youtube-vos")
    lay_out(tmp_path / "train", "youtube-vos", "swan")
    assert [s.name for s in find_sequences(tmp_path)] == ["goose", "swan"]


def test_one_sequence_is_found_by_its_own_folder(tmp_path: Path) -> None:
    lay_out(tmp_path, "isomer")
    assert [s.name for s in find_sequences(tmp_path / "goose")] == ["goose"]


def test_custom_layout_can_be_given_as_a_template(tmp_path: Path) -> None:
    write_image(tmp_path / "pictures/a/1.png", frame_and_mask(0)[0])
    write_image(tmp_path / "truth/a/1.png", frame_and_mask(0)[1])
    with pytest.raises(InputError, match="no sequences with frames and masks found"):
        find_sequences(tmp_path)
    assert len(find_sequences(tmp_path, "pictures/{sequence}:truth/{sequence}")) == 1
    with pytest.raises(InputError, match="unknown"):
        find_sequences(tmp_path, "pictures")


def test_pairs_need_consecutive_numbers_and_a_mask(tmp_path: Path) -> None:
    for index in (0, 1, 8, 9, 16):
        write_image(tmp_path / "s/frames" / f"{index:05d}.png", frame_and_mask(0)[0])
    for index in (0, 8, 9, 16):
        write_image(tmp_path / "s/masks" / f"{index:05d}.png", frame_and_mask(0)[1])
    sequence = find_sequences(tmp_path)[0]

    def names(step: int) -> list[tuple[str, str]]:
        return [(a.stem.lstrip("0") or "0", b.stem.lstrip("0")) for a, b in sequence.pairs(step)]

    assert names(1) == [("0", "1"), ("8", "9")]
    assert names(7) == [("9", "16")]
    assert names(2) == []


def test_a_video_with_every_fifth_frame_has_pairs(tmp_path: Path) -> None:
    for index in (0, 5, 10, 20):
        write_image(tmp_path / "s/frames" / f"{index:05d}.png", frame_and_mask(0)[0])
        write_image(tmp_path / "s/masks" / f"{index:05d}.png", frame_and_mask(0)[1])
    sequence = find_sequences(tmp_path)[0]
    assert [(a.stem[-2:], b.stem[-2:]) for a, b in sequence.pairs(1)] == [("00", "05"), ("05", "10")]
    assert [(a.stem[-2:], b.stem[-2:]) for a, b in sequence.pairs(2)] == [("00", "10"), ("10", "20")]


@pytest.mark.heavy
def test_prepare_resumes_with_the_missing_sequences(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for name in ("goose", "swan"):
        lay_out(tmp_path / "in", "davis", name)
    damaged_file = tmp_path / "in/JPEGImages/480p/swan/swan_00002.jpg"
    original_bytes = damaged_file.read_bytes()
    damaged_file.write_bytes(b"not an image")
    command = ["prepare", str(tmp_path / "in"), str(tmp_path / "out"), "--jobs", "2"]
    assert main(command) == 1
    assert "swan_00002.jpg" in capsys.readouterr().out
    assert [p.name for p in (tmp_path / "out").iterdir()] == ["goose"]
    first_mtime = (tmp_path / "out/goose/flow/goose_00000.png").stat().st_mtime_ns
    damaged_file.write_bytes(original_bytes)
    assert main(command) == 0
    assert "1 written, 1 there before, 0 left out: 4 frames, 4 masks, 3 flows" in capsys.readouterr().out
    assert (tmp_path / "out/goose/flow/goose_00000.png").stat().st_mtime_ns == first_mtime
    assert (tmp_path / "out/swan/masks/swan_00003.png").exists()


def test_flow_of_more_steps_is_added_pair_by_pair(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    lay_out(tmp_path / "in", "davis", image=".png")
    out = tmp_path / "out"
    assert main(["prepare", str(tmp_path / "in"), str(out)]) == 0
    first_mtimes = {path: path.stat().st_mtime_ns for path in out.rglob("*.png")}
    assert main(["prepare", str(out), str(out), "--steps", "2", "1", "3"]) == 0
    assert "0 written, 1 there before, 0 left out: 0 frames, 0 masks, 3 flows" in capsys.readouterr().out
    assert {path: path.stat().st_mtime_ns for path in first_mtimes} == first_mtimes
    sequence = find_sequences(out)[0]
    assert list(sequence.flow) == [1, 2, 3]
    for step in (1, 2, 3):
        for index, path in enumerate(sequence.frames):
            stored = sequence.stored_flow(path, step)
            if index + step > 3:
                assert stored is None
                continue
            expected = DISFlow().estimate(frame_and_mask(index)[0], frame_and_mask(index + step)[0])
            assert stored is not None
            np.testing.assert_allclose(stored, expected, atol=1 / 127)
    assert all(sequence.stored_flow(path, 4) is None for path in sequence.frames)

    (out / "goose/flow_2/goose_00001.png").unlink()  # as if it had been interrupted
    assert main(["prepare", str(tmp_path / "in"), str(out), "--steps", "1", "2", "3"]) == 0
    assert "0 masks, 1 flows" in capsys.readouterr().out


def test_flow_of_two_estimators_does_not_mix(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    lay_out(tmp_path / "in", "davis")
    command = ["prepare", str(tmp_path / "in"), str(tmp_path / "out")]
    assert main(command) == 0
    note = tmp_path / "out/goose/flow/estimator.txt"
    note.write_text("raft\n")
    assert main(command) == 1
    assert f"left out goose: {note.parent}: contains flow of another method; delete" in capsys.readouterr().out
    note.unlink()  # as flow by DIS of version 0.2
    assert main(command) == 0
    assert main([*command, "--flow", "raft"]) == 1
    assert f"left out goose: {note.parent}: contains flow of another method; delete" in capsys.readouterr().out
    shutil.rmtree(note.parent)
    assert main(command) == 0


def test_prepare_refuses_steps_below_1(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["prepare", str(tmp_path), str(tmp_path / "out"), "--steps", "1", "0"]) == 2
    assert capsys.readouterr().err.startswith("isomer: --steps 0: must be 1 or more")


def test_prepare_reports_unusual_mask_values_and_wrong_sizes(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    lay_out(tmp_path / "in", "davis")
    mask = tmp_path / "in/Annotations/480p/goose/goose_00001.png"
    levels = read_gray(mask)
    levels[0, 0] = 3
    write_image(mask, levels)
    assert main(["prepare", str(tmp_path / "in"), str(tmp_path / "out"), "--flow", "none"]) == 0
    assert "1 masks have values other than 0 and 255" in capsys.readouterr().out
    assert not (tmp_path / "out/goose/flow").exists()
    write_image(mask, levels[:10])
    assert main(["prepare", str(tmp_path / "in"), str(tmp_path / "again")]) == 1
    assert "goose_00001.png: differs in size" in capsys.readouterr().out
    assert not (tmp_path / "again").exists()


@pytest.mark.parametrize("line", ["goose", "/JPEGImages/480p/goose/00000.jpg /Annotations/480p/goose/00000.png"])
def test_prepare_takes_a_split(line: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for name in ("goose", "swan"):
        lay_out(tmp_path / "in", "davis", name)
    split = tmp_path / "train.txt"
    split.write_text(f"{line}\n")
    command = [
        "prepare",
        str(tmp_path / "in"),
        str(tmp_path / "out"),
        "--split",
        str(split),
        "--flow",
        "none",
    ]
    assert main(command) == 0
    assert [p.name for p in (tmp_path / "out").iterdir()] == ["goose"]
    split.write_text("goose\nheron\n")
    assert main(command) == 2
    assert "heron" in capsys.readouterr().err


def test_prepare_converts_single_images_and_resumes(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for index in INDICES:
        frame, mask = frame_and_mask(index)
        write_image(tmp_path / "in/DUTS-TR-Image" / f"{index}.jpg", frame)
        write_image(tmp_path / "in/DUTS-TR-Mask" / f"{index}.png", cv2.GaussianBlur(mask, (3, 3), 0))
    command = ["prepare", str(tmp_path / "in"), str(tmp_path / "out")]
    command += ["--stills", "DUTS-TR-Image:DUTS-TR-Mask"]
    assert main(command) == 0
    out = capsys.readouterr().out
    assert "4 written" in out
    assert "levels" not in out
    for index in INDICES:
        mask = read_gray(tmp_path / "out/masks" / f"{index}.png")
        assert set(np.unique(mask)) == {0, 255}
        assert (mask != frame_and_mask(index)[1]).sum() <= 4  # the blur rounds the corners
    assert main(command) == 0
    assert "0 written, 4 there before" in capsys.readouterr().out
    (tmp_path / "out/masks/2.png").unlink()
    (tmp_path / "in/DUTS-TR-Image/2.jpg").write_bytes(b"not an image")
    assert main(command) == 1
    assert f"left out 2: {tmp_path}/in/DUTS-TR-Image/2.jpg: " in capsys.readouterr().out


def test_the_development_data_are_found(shared: Path) -> None:
    sequences = find_sequences(shared / "data/davis-dev")
    assert {s.name: len(s.frames) for s in sequences} == {
        "blackswan": 50, "bmx-trees": 80, "breakdance": 84, "car-roundabout": 75, "goat": 90, "libby": 49,
    }  # fmt: skip
    assert len(find_sequences(shared / "data/video/sbi2015")) == 10


def test_flow_in_an_unsupported_format_gives_a_warning(tmp_path: Path) -> None:
    for folder in ("frames", "masks", "flow"):
        write_image(
            tmp_path / "dog" / folder / f"00000{'.jpg' if folder == 'flow' else '.png'}", np.zeros((4, 6), np.uint8)
        )
    with pytest.warns(UserWarning, match="ignores flow such as 00000.jpg"):
        find_sequences(tmp_path)
