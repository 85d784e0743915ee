"""Batches, predictions and prepared data that releases have left unfinished go on, and keep what is finished."""

import json
import shutil
from dataclasses import replace
from itertools import permutations
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest

from isomer.batch import BatchOptions, segment_batch
from isomer.batch.manifest import Manifest, read_settings
from isomer.cli.main import main
from isomer.datasets.layouts import find_sequences
from isomer.errors import InputError
from isomer.options import QUALITY_PRESETS
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import get_options
from isomer.options.output_settings import resume_options
from isomer.system.stored_formats import BATCH_MANIFEST
from isomer.weights import DEFAULT_MODEL

STORED = Path(__file__).with_name("stored")
COMMANDS: dict[str, dict[str, Any]] = {
    "batch": {"formats": ["masks"]},
    "r2/batch": {"formats": ["zip"], "grow": 1, "keep": ["largest"]},
    "r2/batch_best": {"formats": ["zip"], "quality": "best"},
    "r3/batch_best": {"formats": ["zip"], "quality": "best", "start": "4", "end": "15"},
    "r4/stopped": {
        "formats": ["zip", "cutout-webp"],
        "key_interval": 6,
        "keep": ["0.31,0.77@2"],
        "start": "01:00:10:02",
    },
    "r8/stopped_earlier_model": {"formats": ["zip"], "model": "isomer_efficientnet_lite0"},
}
"""Options with which the stored batches were begun whose model is gone."""


def resume(path: Path, **given: Any) -> BatchOptions:
    """Return the options with which a batch goes on, after its manifest has accepted them."""
    options = resume_options(BatchOptions(**given), read_settings(path), path, BATCH_MANIFEST)
    Manifest(path, options.output_settings())
    return options


def write_manifest(folder: Path, **changes: object) -> Path:
    """Write the manifest of a batch of version 0.7.0 with other settings."""
    content = json.loads((STORED / "r8/stopped/manifest.json").read_bytes())
    content["settings"] |= changes
    path = folder / "manifest.json"
    path.write_text(json.dumps(content))
    return path


@pytest.mark.parametrize("name", COMMANDS)
def test_a_batch_whose_model_is_gone_gets_the_preset_of_today(name: str) -> None:
    path, given = STORED / name / "manifest.json", COMMANDS[name]
    preset = QUALITY_PRESETS[given.get("quality", "default")]
    assert resume(path, **given).preset_values == replace(
        preset, key_interval=given.get("key_interval", preset.key_interval)
    )
    assert resume(path, **given | {"model": "copy.safetensors"}).model == "copy.safetensors"
    with pytest.raises(InputError, match=r"threshold=0\.5, not 0\.4"):
        resume(path, **given, threshold=0.4)


def test_such_a_batch_keeps_its_finished_videos_and_warns_once(color_network, tmp_path: Path) -> None:
    output = Path(shutil.copytree(STORED / "r8/stopped_earlier_model", tmp_path / "out"))
    videos = [Path(shutil.copy(STORED / "r8/cars.mp4", tmp_path / name)) for name in ("a.mp4", "b.mp4")]
    finished, content = output / "a_masks.zip", json.loads((output / "manifest.json").read_bytes())
    done, pending = content["videos"].values()
    done |= {"modified": videos[0].stat().st_mtime_ns, "outputs": [str(finished)]}
    content["videos"] = {str(videos[0]): done, str(videos[1]): pending}
    (output / "manifest.json").write_text(json.dumps(content))
    before, options = finished.read_bytes(), BatchOptions(**COMMANDS["r8/stopped_earlier_model"])
    with pytest.warns(UserWarning, match="no longer comes with Isomer; finished videos stay, .* the default model"):
        summary = segment_batch(videos, output, options)
    assert (summary.done, summary.skipped, summary.failed) == (1, 1, 0)
    assert finished.read_bytes() == before
    assert read_settings(output / "manifest.json")["model"] == DEFAULT_MODEL
    summary = segment_batch(videos, output, BatchOptions(formats=["zip"]))
    assert (summary.skipped, summary.warnings) == (2, ())


def test_a_batch_of_0_8_0_goes_on_with_its_settings_and_its_outputs(color_network, tmp_path: Path) -> None:
    """The first of its two videos is finished."""
    output = Path(shutil.copytree(STORED / "r10/stopped", tmp_path / "stopped"))
    (tmp_path / "videos").mkdir()
    videos = [Path(shutil.copy(STORED / "r10/cars.mp4", tmp_path / "videos" / name)) for name in ("a.mp4", "b.mp4")]
    manifest = output / "manifest.json"
    content = json.loads(manifest.read_bytes())
    for video, record in zip(videos, list(content["videos"].values()), strict=True):
        outputs = [str(output / Path(path).name) for path in record["outputs"]]
        content["videos"][str(video)] = record | {"outputs": outputs}
    manifest.write_text(json.dumps(content))
    with pytest.raises(InputError, match="use another folder"):
        segment_batch(videos, output, BatchOptions(formats=["masks", "mask"], threshold=0.4))
    for video in videos:  # one at a time, so that no workers are started
        summary = segment_batch([video], output, BatchOptions(formats=["masks", "mask"]))
        assert (summary.done + summary.skipped, summary.failed, summary.warnings) == (1, 0, ())
    assert read_settings(manifest).items() >= content["settings"].items()
    assert [len(list(output.glob(f"{name}_masks/*.png"))) for name in "ab"] == [6, 6]
    assert sorted(path.name for path in output.glob("*.mp4")) == ["a_mask.mp4", "b_mask.mp4"]


@pytest.mark.parametrize(
    ("given", "stored"),
    [
        ({}, {}),
        ({}, {"precision": "int8"}),
        ({"model": "mine.safetensors"}, {"model": "mine.safetensors", "tracking": 0, "detail": 0}),
        ({"quality": "best"}, {"passes": 3, "key_interval": 6, "tracking": 448}),
    ],
)
def test_a_batch_whose_model_is_still_there_goes_on_as_it_began(given: dict, stored: dict, tmp_path: Path) -> None:
    path = write_manifest(tmp_path, **stored)
    settings = resume(path, formats=["zip"], **given).output_settings()
    for key in "model", "precision", "tracking", "detail", "key_interval":
        assert settings[key] == read_settings(path)[key]


@pytest.mark.parametrize("name", ["r5/halted", "r6/halted", "r6/paused"])
def test_a_batch_with_layers_goes_on_with_them_and_with_no_others(name: str, monkeypatch) -> None:
    monkeypatch.chdir(STORED / "r5")  # which has the picture behind the object
    path = STORED / name / "manifest.json"
    stored = read_settings(path)
    names = {*get_options(LayerOptions), "background", "crop", "end"} & stored.keys()
    given = {name: stored[name] for name in names} | {"formats": stored["outputs"]}
    settings = resume(path, **given).output_settings()
    assert {name: settings[name] for name in names} == {name: stored[name] for name in names}
    with pytest.raises(InputError, match="contains a batch with outline="):
        resume(path, **given | {"outline": "green:9"})


@pytest.mark.parametrize("given", [{"quality": "best"}, {"quality": "fast"}, {"tracking": 0}, {"model": "a.onnx"}])
def test_it_refuses_other_masks(given: dict, tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"contains a batch with|was begun without quality=best"):
        resume(write_manifest(tmp_path), formats=["zip"], **given)


@pytest.mark.parametrize(("first", "second"), list(permutations(QUALITY_PRESETS, 2)))
def test_no_folder_of_today_mixes_two_qualities(first: str, second: str, tmp_path: Path) -> None:
    path = tmp_path / "manifest.json"
    Manifest(path, BatchOptions(quality=first).output_settings()).save()
    assert resume(path, quality=first).quality == first
    with pytest.raises(InputError, match="use another folder"):
        resume(path, quality=second)


def test_predictions_whose_model_is_gone_are_made_again(color_network, tmp_path: Path) -> None:
    maps = tmp_path / "maps"
    maps.mkdir()
    shutil.copy(STORED / "maps/predictions.json", maps)
    (maps / "car").mkdir()
    earlier = Path(shutil.copy(STORED / "data/car/masks/00000.png", maps / "car")).read_bytes()
    command = ["predict", str(STORED / "data"), "-o", str(maps), "--edges", "map", "-q"]
    assert main(command) == 2  # that release left no mark in its maps
    assert (maps / "car/00000.png").read_bytes() == earlier
    assert main([*command, "--overwrite"]) == 0
    assert (maps / "car/00000.png").read_bytes() != earlier
    assert len(list(maps.glob("car/*.png"))) == 3


def test_predictions_of_0_7_0_go_on_with_their_settings_and_with_no_others(color_network, tmp_path: Path) -> None:
    maps = Path(shutil.copytree(STORED / "r8/maps", tmp_path / "maps"))
    command = ["predict", str(STORED / "data"), "-o", str(maps), "-q"]
    before = (maps / "predictions.json").read_bytes()
    assert main([*command, "--tracking", "0"]) == 2
    assert (maps / "predictions.json").read_bytes() == before
    assert main(command) == 0
    assert [len(list(maps.glob(f"{name}/*.png"))) for name in ("car", "van")] == [3, 3]


@pytest.mark.parametrize(
    ("name", "flow", "other"), [("prepared", "dis", "raft"), ("r8/prepared", "raft", "dis")], ids=["no note", "0.7.0"]
)
def test_prepared_data_keeps_its_flow_and_takes_no_other(name, flow, other, tmp_path: Path, capsys) -> None:
    folder = Path(shutil.copytree(STORED / name, tmp_path / "data"))
    car = find_sequences(folder)[0]
    codes = cv2.imread(str(folder / "car/flow/00000.png"), cv2.IMREAD_UNCHANGED)[..., [2, 1]]
    np.testing.assert_array_equal(car.stored_flow(car.frames[0], 1), (codes - 2.0**15) / 64)  # as KITTI defines it

    before = {path: path.read_bytes() for path in folder.rglob("*.*")}
    assert main(["prepare", str(folder), str(folder), "--flow", flow]) == 0
    assert main(["prepare", str(folder), str(folder), "--flow", other]) != 0
    assert "contains flow of another method" in "".join(capsys.readouterr())
    assert {path: path.read_bytes() for path in folder.rglob("*.*")} == before
