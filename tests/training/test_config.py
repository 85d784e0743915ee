from itertools import pairwise
from pathlib import Path

import pytest
import yaml

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.training.config import load_config

CONFIGS = sorted((Path(__file__).resolve().parents[2] / "configs").glob("*.yaml"))


@pytest.mark.parametrize("path", CONFIGS, ids=lambda path: path.stem)
def test_configs_are_valid(path: Path) -> None:
    optimizer = load_config(path).optimizer
    assert optimizer.steps or optimizer.epochs


@pytest.mark.parametrize("path", CONFIGS, ids=lambda path: path.stem)
def test_validation_sequences_are_not_trained_on(path: Path) -> None:
    config = load_config(path)
    if config.validation is not None:
        for videos in config.data.videos:
            if videos.path == config.validation.path:
                assert config.validation.sequences
                assert set(config.validation.sequences) <= set(videos.exclude)


def test_configs_exist() -> None:
    assert {"finetune", "isomer_dinov2", "isomer_swin_tiny_stage1", "isomer_mit_b0_stage2"} <= {
        path.stem for path in CONFIGS
    }


def test_data_source_is_named_after_the_root_folder() -> None:
    assert load_config(Path("finetune"), ["data.root=some/animals"]).data.sources == ["animals"]


def test_overrides_change_nested_keys(config_file: Path) -> None:
    overrides = ["seed=3", "optimizer.learning_rate=6e-4", "data.cutouts.0.weight=2", "loss.boundary=5",
                 "data.sizes=[32, 64]", "model.init=some/where.safetensors"]  # fmt: skip
    config = load_config(config_file, overrides)
    assert config.seed == 3
    assert config.optimizer.learning_rate == 0.0006
    assert config.data.cutouts[0].weight == 2
    assert config.loss.boundary == 5
    assert config.data.sizes == (32, 64)
    assert config.model.init == "some/where.safetensors"


@pytest.mark.parametrize(
    ("override", "message"),
    [
        ("optimizer.step=3", "optimizer.step: unknown key; did you mean steps"),
        ("init=some/where", "init: unknown key; did you mean model.init"),
        ("weight=1", "weight: unknown key; did you mean data.cutouts.N.weight"),
        ("optimiser.steps=3", "optimiser: unknown key; did you mean optimizer"),
        ("optimizer.steps=many", "optimizer.steps: .*many"),
        ("optimizer.steps=2.5", "optimizer.steps: .*2.5"),
        ("optimizer.steps='200'", 'optimizer.steps: .*"200"'),
        ("optimizer.steps=0", "optimizer.steps: "),
        ("data.strict=1", "data.strict: "),
        ("data.cutouts.0.wieght=1", "data.cutouts.0.wieght: unknown key; did you mean weight"),
        ("data.cutouts.5.weight=1", "there is no data.cutouts.5.weight"),
        ("data.real=1.5", "data.real: "),
        ("data.videos=[]", "data: .*videos are needed"),
        ("model.encoder=resnet", "model.encoder: .*mobilenet_v2"),
        ("hardware.precision=half", "hardware.precision: "),
        ("hardware.devices=many", "config_file.yaml: hardware.devices: "),
        ("optimizer.schedule=trapezoid", "optimizer: .*trapezoid"),
        ("optimizer.decay=2", "optimizer: .*trapezoid"),
        (
            "optimizer={steps: 4, schedule: trapezoid, decay: 5}",
            "optimizer: decay is more than steps; change one of them$",
        ),
        ("data.finish_sizes=[64]", "finish_sizes"),
        ("seed", "no override"),
        ("seed=[", "no valid YAML"),
        ("seed=2026-13-45", "no valid YAML"),
        ("seed=" + "9" * 5000, "no valid YAML"),
        ("data.cutouts.0.weight=.inf", "data.cutouts.0.weight: "),
        ("model.encoder=" + "x" * 5000, "model.encoder: "),
        ("x" * 5000 + ".0=1", "xxx"),
    ],
)
def test_errors_name_the_key(config_file: Path, override: str, message: str) -> None:
    with pytest.raises(InputError, match=message) as error:
        load_config(config_file, [override])
    assert len(str(error.value)) < len(str(config_file)) + 500


EXPONENTIAL_ALIASES = "\n".join(
    f"{name}: &{name} [{', '.join(10 * [f'*{before}'])}]" for before, name in pairwise("zabcdef")
)


@pytest.mark.parametrize(
    "text",
    [
        "output: &a [*a]",
        "output: &a {b: *a}",
        "&a ? *a : 1",
        "output: " + "[\n" * 5000,  # within one line PyYAML takes seconds for them
        "output: 2026-13-45",
        "2026-01-02: a date for a key",
        '? "a\\nb' + "c" * 5000 + '"\n: 1',
        "seed: " + "9" * 5000,
        "seed: 0x" + "f" * 5000,
        "seed: 0b" + "1" * 64,
        "seed: !!bool maybe",
        "seed: !!timestamp today",
        "seed: !!int many",
        'output: "run\\0"',
        'output: "\\ud800"',
        "? [a, b]\n: c",
        "#" * (1 << 19),
    ],
    ids=lambda text: text[:20],
)
def test_invalid_yaml_gives_a_one_line_error(config_file: Path, text: str) -> None:
    config_file.write_text(f"{config_file.read_text()}\n{text}\n")  # of two entries of a key the later one counts
    with pytest.raises(InputError) as error:
        load_config(config_file)
    assert str(error.value).startswith(f"{config_file}: ")
    assert "\n" not in str(error.value)
    assert len(str(error.value)) < len(str(config_file)) + 300


@pytest.mark.parametrize(
    "text",
    [
        "z: &z lol\n" + EXPONENTIAL_ALIASES,
        "z: &z {lol: 1}\n" + EXPONENTIAL_ALIASES.replace("[", "{<<: [").replace("]", "]}"),
        f"z: &z {'lol' * 9999}\nb: [{', '.join(1000 * ['*z'])}]",
    ],
    ids=["lists", "merges", "texts"],
)
def test_exponential_aliases_are_refused(config_file: Path, text: str) -> None:
    config_file.write_text(text)
    with pytest.raises(InputError, match="it is too large, or contains itself"):
        load_config(config_file)


def test_binary_files_are_refused(config_file: Path) -> None:
    config_file.write_bytes(b"\xff\xfe\x00" * 99)
    with pytest.raises(InputError, match=r"config_file\.yaml: no valid YAML"):
        load_config(config_file)
    with pytest.raises(InputError, match="no valid YAML"):
        load_config(Path("/dev/zero"))


def test_aliases_are_expanded(config_file: Path) -> None:
    sections = yaml.safe_load(config_file.read_text())
    sections["data"]["cutouts"].append(sections["data"]["cutouts"][0])
    config_file.write_text(yaml.safe_dump(sections))
    assert "*id001" in config_file.read_text()
    assert load_config(config_file).data.cutouts[0] == load_config(config_file).data.cutouts[1]


def test_clutter_without_backgrounds_to_take_it_from_is_refused(config_file: Path) -> None:
    with pytest.raises(InputError, match="real must be below 1"):
        load_config(config_file, ["data.real=1", "data.clutter=0.3"])


def test_errors_name_missing_keys_and_files(
    config_file: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    config_file.write_text("output: run\nmodel: {}\ndata: {root: d, real: 0, cutouts: [{path: a}], backgrounds: [b]}\n")
    assert main(["train", str(config_file)]) == 2
    assert "optimizer: missing" in capsys.readouterr().err
    for text in ("just text", "a: [1", ""):
        config_file.write_text(text)
        assert main(["train", str(config_file)]) == 2
    assert main(["train", str(tmp_path / "none.yaml")]) == 2
    assert capsys.readouterr().err.count("\n") == 4


def test_configs_in_the_package_load_by_name() -> None:
    finetune = next(path for path in CONFIGS if path.stem == "finetune")
    assert load_config(Path("finetune")) == load_config(finetune) == load_config(str(finetune))
    with pytest.raises(InputError, match=r"finetun: no such config \(did you mean finetune\?\); give a YAML file or "):
        load_config(Path("finetun"))


def test_fewer_steps_shorten_warm_up_and_decay() -> None:
    optimizer = load_config(Path("finetune"), ["optimizer.steps=70"]).optimizer
    assert (optimizer.warmup, optimizer.decay) == (10, 60)
    assert load_config(Path("finetune"), ["optimizer.steps=4"]).optimizer.steps_before_decay >= 1
    optimizer = load_config(Path("finetune"), ["optimizer.steps=400"]).optimizer
    assert (optimizer.warmup, optimizer.decay) == (50, 300)
    optimizer = load_config(Path("finetune"), ["optimizer.steps=40", "optimizer.decay=20"]).optimizer
    assert (optimizer.warmup, optimizer.decay) == (50, 20)


@pytest.mark.parametrize("name", ["isomer_efficientnet_lite0", "isomer_mobilenet_v2_stage1"])
def test_the_config_of_a_removed_model_gets_the_way_to_its_file(name: str) -> None:
    with pytest.raises(InputError, match=rf"copy {name}\.yaml from configs of version 0\.7\.0"):
        load_config(name)
