"""The commands of docs/reproducing.md, on a tiny dataset in the layout of the paper's authors."""

import re
import shlex
from pathlib import Path

import pytest
from published_data import write_published_checkpoint, write_published_dataset

from isomer.cli.main import main

PAGE = (Path(__file__).parents[1] / "docs" / "reproducing.md").read_text(encoding="utf-8")
SHORT_TRAINING = ["optimizer.epochs=1", "optimizer.batch=4", "data.sizes=[64]", "validation.size=[64,64]"]
ONE_PROCESS = ["data.workers=0", "hardware.accelerator=cpu", "hardware.devices=1"]


@pytest.fixture(autouse=True)
def download(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("torch")
    monkeypatch.chdir(tmp_path)
    write_published_dataset(tmp_path / "dataset")


def list_commands(name: str, encoder: str) -> list[list[str]]:
    """Return the arguments of each `isomer NAME` in the page's blocks of commands, for an encoder."""
    blocks = "".join(re.findall(r"^```sh\n(.*?)^```$", PAGE, re.MULTILINE | re.DOTALL)).replace("swin_tiny", encoder)
    commands = [shlex.split(command) for command in re.split("&&|\n", blocks)]
    return [words[1:] for words in commands if words[:2] == ["isomer", name]]


def check_table(model: str, encoder: str, capsys: pytest.CaptureFixture[str]) -> None:
    """Predict and evaluate; each column of the page's table has to be printed."""
    (predict,) = list_commands("predict", encoder)
    assert main([word.replace("isomer.pth", model) for word in predict]) == 0
    zvos, vsod = list_commands("evaluate", encoder)
    assert main([*zvos, "--workers", "1"]) == main([*vsod, "--workers", "1"]) == 0
    output = capsys.readouterr().out
    (header,) = (line for line in PAGE.splitlines() if line.startswith("| `J-mean`"))
    assert set(re.findall("`(.+?)`", header)) <= set(output.split())
    assert "nan" not in output


@pytest.mark.heavy
def test_the_checkpoint_leads_to_the_table(capsys: pytest.CaptureFixture[str]) -> None:
    write_published_checkpoint(Path("isomer.pth"), "mit_b0")
    check_table("isomer.pth", "mit_b0", capsys)


@pytest.mark.slow
@pytest.mark.parametrize(("encoder", "fusion"), [("swin_tiny", "published"), ("mit_b0", "isomer")])
def test_the_training_leads_to_the_table(encoder: str, fusion: str, capsys: pytest.CaptureFixture[str]) -> None:
    pytest.importorskip("lightning_fabric")
    from isomer import create_model

    overrides = [*SHORT_TRAINING, *ONE_PROCESS, "model.encoder_weights=null"]
    if fusion == "isomer":
        overrides += re.findall(r"working SGST .* \| `(.+)` \|", PAGE)
    first, second = list_commands("train", encoder)
    assert main([*first, *overrides]) == main([*second, *overrides]) == 0
    (model,) = re.findall(r"`(runs/.+?)`", PAGE.replace("swin_tiny", encoder))
    assert create_model(model).config.fusion == fusion
    check_table(model, encoder, capsys)
