"""`isomer predict --as-published`, against the steps of the paper's code written out naively."""

import os
import shutil
from pathlib import Path

import numpy as np
import pytest
from PIL import Image
from published_data import HEIGHT, WIDTH, write_published_checkpoint, write_published_sequence
from stand_ins.limits import set_limits

from isomer.cli.main import main
from isomer.datasets.flow_images import list_annotated_frames, list_flow_images, pair_flow_images
from isomer.errors import InputError

torch = pytest.importorskip("torch")

type Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def dataset(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write_published_sequence(tmp_path / "DAVIS" / "goat")


@pytest.fixture
def quick() -> None:
    """Let the network run on few pixels, for the tests of what surrounds it."""
    set_limits(published_input_side=64)


@pytest.fixture(scope="module")
def checkpoint(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_published_checkpoint(tmp_path_factory.mktemp("model") / "isomer.pth", "mit_b0")


def predict(model: Path | str, *options: str, output: str = "maps") -> int:
    return main(["predict", "DAVIS", "-o", output, "--as-published", "--model", str(model), *options])


def read_maps(output: str = "maps") -> dict[str, np.ndarray]:
    return {file.name: np.array(Image.open(file)) for file in sorted(Path(output, "goat").iterdir())}


def infer_naively(checkpoint: Path, sequence: Path) -> dict[str, np.ndarray]:
    from isomer import create_model

    def load(path: Path) -> torch.Tensor:
        image = np.array(Image.open(path).convert("RGB").resize((512, 512), Image.BILINEAR)) / 255
        image = (image - [0.485, 0.456, 0.406]) / [0.229, 0.224, 0.225]
        return torch.tensor(image.transpose(2, 0, 1).copy(), dtype=torch.float32)[None]

    network, maps = create_model(checkpoint), {}
    for flow, mask in zip(sorted(sequence.glob("Flow/*")), sorted(sequence.glob("GT/*")), strict=False):
        frame = sequence / "Frame" / f"{mask.stem}.jpg"
        with torch.no_grad():
            logits = network(load(frame), load(flow))
        with Image.open(frame) as image:
            size = image.height, image.width
        p = torch.nn.functional.interpolate(logits, size, mode="bilinear", align_corners=False).sigmoid()[0, 0].numpy()
        maps[mask.name] = ((p - p.min()) / (p.max() - p.min() + 1e-8) * 255).astype(np.uint8)
    return maps


@pytest.mark.parametrize("encoder", ["mit_b0", pytest.param("swin_tiny", marks=pytest.mark.heavy)])
def test_the_maps_are_those_of_the_naive_steps(encoder: str, tmp_path: Path) -> None:
    sequence = tmp_path / "DAVIS" / "goat"
    shutil.rmtree(sequence)
    write_published_sequence(sequence, size=(854, 480))  # one side shrinks, and one grows
    for file in "GT/00000.png", "Flow/flow_001.png":  # only some frames have a mask, as in FBMS
        (sequence / file).unlink()
    checkpoint = write_published_checkpoint(tmp_path / "isomer.pth", encoder)
    assert predict(checkpoint) == 0
    maps, expected = read_maps(), infer_naively(checkpoint, sequence)
    assert list(maps) == list(expected) == ["00001.png"]
    difference = np.abs(maps["00001.png"].astype(int) - expected["00001.png"])
    assert difference.max() <= 1
    assert difference.mean() < 0.01  # rounding would give 0.5
    assert len(np.unique(maps["00001.png"])) > 200


def test_the_flow_images_decide_the_maps(checkpoint: Path, quick: None) -> None:
    assert predict(checkpoint) == 0
    maps = read_maps()
    Image.new("RGB", (WIDTH, HEIGHT), "white").save("DAVIS/goat/Flow/flow_002.png")
    assert predict(checkpoint) == 0
    assert [np.array_equal(maps[name], new) for name, new in read_maps().items()] == [True, False]
    for file in "GT/00000.png", "Flow/flow_001.png":
        Path("DAVIS/goat", file).unlink()
    assert predict(checkpoint) == 0
    assert list(read_maps()) == ["00001.png"]


def test_without_flow_images_raft_is_offered(checkpoint: Path, quick: None, capsys: Capture) -> None:
    shutil.rmtree("DAVIS/goat/Flow")
    assert predict(checkpoint) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line.endswith("has no folder Flow with flow images beside it; use --flow raft to estimate them")
    assert not Path("maps").exists()


@pytest.mark.heavy
def test_raft_replaces_the_flow_images(checkpoint: Path, quick: None) -> None:
    with pytest.warns(UserWarning, match="flow images are ignored; to use them, leave out flow=raft"):
        assert predict(checkpoint, "--flow", "raft") == 0
    shutil.rmtree("DAVIS/goat/Flow")
    assert predict(checkpoint, "--flow", "raft", output="without") == 0
    assert list(read_maps()) == ["00000.png", "00001.png"]
    np.testing.assert_equal(read_maps(), read_maps("without"))


def test_a_run_resumes_and_mixes_with_no_other(checkpoint: Path, quick: None, capsys: Capture) -> None:
    assert predict(checkpoint) == 0
    assert predict(shutil.copy(checkpoint, "moved.pth")) == 0
    assert "goat: 2 maps already done" in capsys.readouterr().out
    assert predict(write_published_checkpoint(Path("other.pth"), "mit_b0", seed=1)) == 2
    assert predict(checkpoint, "--flow", "raft") == 2
    assert main(["predict", "DAVIS", "-o", "maps", "--model", str(checkpoint)]) == 2
    assert capsys.readouterr().err.count("contains maps with other options") == 3


@pytest.mark.filterwarnings("ignore:.*no object found")
def test_without_the_option_ignored_flow_images_get_one_line(checkpoint: Path, quick: None, capsys: Capture) -> None:
    write_published_sequence(Path("DAVIS/dog"))
    options = ["--model", str(checkpoint), "--size", "64", "--backend", "torch", "--edges", "map"]
    with pytest.warns(UserWarning, match="flow images are ignored; .*--as-published") as caught:
        assert main(["predict", "DAVIS", "-o", "maps", *options]) == 0
    assert sum("flow images" in str(warning.message) for warning in caught) == 1
    assert predict(checkpoint) == 2
    assert "contains maps with other options" in capsys.readouterr().err


def test_the_default_model_is_not_taken_for_that_of_the_paper(quick: None) -> None:
    with pytest.warns(UserWarning, match="isomer_dinov2: is the default model, not the paper's"):
        assert main(["predict", "DAVIS", "-o", "maps", "--as-published"]) == 0


@pytest.mark.parametrize(
    "options", ["--size 384", "--tracking 448", "--flow dis", "--precision int8", "--keep car", "--quality best"]
)
def test_options_that_would_add_something_are_refused(options: str, checkpoint: Path, capsys: Capture) -> None:
    assert predict(checkpoint, *options.split()) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith(f"isomer: {options.split()[0]}")
    assert "no part of the paper's inference" in line


@pytest.mark.parametrize("file", ["DAVIS/goat/Frame/00001.jpg", "DAVIS/goat/Flow/flow_002.png", "isomer.pth"])
def test_a_damaged_file_is_named_and_leaves_no_maps(file: str, checkpoint: Path, quick: None, capsys: Capture) -> None:
    shutil.copy(checkpoint, "isomer.pth")
    os.truncate(file, 100)
    assert predict("isomer.pth") == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert Path(file).name in line
    assert not list(Path().glob("maps/**/*.png"))


def pair_names(frames: str, masks: str, flows: str) -> list[tuple[str, str]]:
    for folder, names in {"Frame": frames, "GT": masks, "Flow": flows}.items():
        Path("clip", folder).mkdir(parents=True)
        for name in names.split():
            Image.new("RGB", (4, 4)).save(f"clip/{folder}/{name}.png")
    pairs = pair_flow_images(list_annotated_frames(Path("clip/Frame")), list_flow_images(Path("clip/Frame")))
    return [(frame.stem, flow.stem) for frame, flow in pairs]


@pytest.mark.parametrize(
    ("frames", "masks", "flows"),
    [
        ("8 9 10 11", "8 9 10 11", "8 9 10"),
        ("08 09 10 11", "08 09 10 11", "flow_9 flow_10 flow_11"),
        ("a1_0 a1_1 a1_2", "a1_0 a1_1 a1_2", "0_to_1 1_to_2"),
        ("0 1 2 3 4 5", "0 2 5", "0 2 5"),
        ("0 1 2 3 4 5", "0 2 5", "f1 f2 f3"),
    ],
)
def test_each_frame_gets_its_own_flow_image(frames: str, masks: str, flows: str) -> None:
    assert pair_names(frames, masks, flows) == list(zip(masks.split(), flows.split(), strict=False))


@pytest.mark.parametrize(
    ("masks", "flows", "problem"),
    [
        ("0 1 2 3", "0 2 3", "frame 1.png would get the flow image 2.png"),
        ("0 1 2 3", "1 2 3", "frame 0.png would get the flow image 1.png"),
        ("0 1 2 3", "f1 f2 f4", "frame 2.png would get the flow image f4.png"),
        ("0 2 3", "f1 f2 f3", "frame 2.png would get the flow image f2.png"),
        ("0 3", "0 1 2", "has 3 flow images for 2 masks"),
    ],
)
def test_flow_images_that_do_not_pair_up_are_refused(masks: str, flows: str, problem: str) -> None:
    with pytest.raises(InputError, match=problem):
        pair_names("0 1 2 3", masks, flows)
