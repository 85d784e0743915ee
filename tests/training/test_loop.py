import json
import os
import platform
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import torch
import torch.distributed as dist
from hypothesis import given
from hypothesis import strategies as st
from lightning_fabric import Fabric
from stand_ins import temporarily
from stand_ins.training import after_each_step, freeze_batch_norm, record_logit_types, spoil_loss
from tensorboard.backend.event_processing.event_accumulator import EventAccumulator
from torch import nn

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import read_gray, write_image
from isomer.model.checkpoint import load_checkpoint, save_model
from isomer.model.config import HeadName, IsomerConfig
from isomer.model.network import Isomer
from isomer.training import loop
from isomer.training.batch_norm import SharedBatchNorm2d
from isomer.training.build import MicroBatches, build_model, build_optimizer, build_samples
from isomer.training.checkpoint import Checkpoint, read_state
from isomer.training.config import OptimizerConfig, TrainConfig, load_config
from isomer.training.ema import MovingAverage
from isomer.training.loop import train
from isomer.training.samples import collate
from isomer.training.validation import Validator, normalize


def read_scalars(output: Path, name: str = "loss/total") -> dict[int, float]:
    events = EventAccumulator(str(output / "tensorboard"))
    events.Reload()
    return {event.step: event.value for event in events.Scalars(name)}


def read_weights(output: Path) -> bytes:
    return (output / "last.safetensors").read_bytes()


@pytest.mark.heavy
@pytest.mark.parametrize("encoder", ["mobilenet_v2", "efficientnet_lite0", "mit_b0", "swin_tiny"])
def test_all_weights_have_gradients(config_file: Path, encoder: str) -> None:
    torch.manual_seed(0)
    config = load_config(config_file, [f"model.encoder={encoder}"])
    model = build_model(config.model).train()
    samples = build_samples(config)
    loop._losses(model, model, collate([samples[i] for i in range(4)]), config.loss).sum().backward()
    names_without_gradient = [
        name for name, p in model.named_parameters() if p.grad is None or not p.grad.abs().sum() > 0
    ]
    shifts = ("conv_mask.bias", "soft_weights.bias")  # a softmax follows: their gradient is 0 but for rounding
    assert [name for name in names_without_gradient if not name.endswith(shifts)] == []


@pytest.mark.slow
def test_only_frozen_parts_keep_their_weights(config_file: Path) -> None:
    config = load_config(config_file, ["model.freeze=[stem, blocks.1]", "optimizer.steps=3"])
    before = build_model(config.model)
    frozen = {name for name, p in before.named_parameters() if not p.requires_grad}
    assert frozen
    assert all(name.split(".", 1)[1].startswith(("stem.", "blocks.1.")) for name in frozen)
    grouped = {id(p) for group in build_optimizer(before, config.optimizer).param_groups for p in group["params"]}
    assert grouped == {id(p) for name, p in before.named_parameters() if name not in frozen}
    torch.manual_seed(config.seed)
    start = dict(build_model(config.model).named_parameters())
    assert train(config)
    end = dict(load_checkpoint(config.output / "last.safetensors").named_parameters())
    unchanged_names = {name for name in start if torch.equal(start[name], end[name])}
    assert unchanged_names == frozen


def test_a_frozen_part_may_be_a_pattern_or_one_encoder(config_file: Path) -> None:
    model = build_model(load_config(config_file, ['model.freeze=["*.depthwise", backbone_y]']).model)
    for name, parameter in model.named_parameters():
        assert parameter.requires_grad != (name.startswith("backbone_y.") or ".depthwise." in name)


@pytest.mark.slow
def test_mixed_precision_works_on_one_device(config_file: Path) -> None:

    types = record_logit_types()
    overrides = ["hardware.accelerator=cpu", "hardware.precision=bf16-mixed", "optimizer.steps=1", "data.workers=0"]
    assert train(load_config(config_file, overrides))
    assert types == {torch.bfloat16}


def test_optimizer_groups_match_the_published_settings(config_file: Path) -> None:
    config = load_config(config_file)
    model = build_model(config.model)
    names = {id(p): name for name, p in model.named_parameters()}
    for group in build_optimizer(model, config.optimizer).param_groups:
        for p in group["params"]:
            encoder = names[id(p)].startswith("backbone")
            assert group["peak"] == (1.2e-4 if encoder else 6e-4)
            assert group["weight_decay"] == (0.01 if p.ndim > 1 else 0)


class Killed(BaseException):
    """Simulates the end of the process; nothing in the loop catches it."""


def train_until_killed(config: TrainConfig, step: int) -> None:
    """Start a run that ends in a step, before its checkpoint."""

    def die(current_step: int) -> None:
        if current_step == step:
            raise Killed

    with temporarily():
        after_each_step(die)
        with pytest.raises(Killed):
            train(config)


@pytest.mark.slow
def test_killed_run_resumes_exactly(config_file: Path, tmp_path: Path) -> None:
    """It is killed before its first checkpoint and after it. MiT-B0 has drop path, so random numbers matter too."""
    options = ["model.encoder=mit_b0", "optimizer.batch=2"]
    reference_config = load_config(config_file, [*options, f"output={tmp_path / 'whole'}"])
    assert train(reference_config)

    config = load_config(config_file, [*options, "save_every=2"])
    train_until_killed(config, 1)
    assert not (config.output / "last.pt").exists()
    train_until_killed(config, 3)
    assert train(config, resume=True)
    assert read_weights(config.output) == read_weights(reference_config.output)
    assert read_scalars(config.output) == read_scalars(reference_config.output)


TRAPEZOID_OPTIONS = ["optimizer.batch=2", "optimizer.schedule=trapezoid", "optimizer.decay=2", "data.finish_sizes=[96]"]


@pytest.mark.parametrize(("saved", "steps", "decay"), [(3, 6, 2), (1, 3, 2), (3, 4, 1), (1, 5, 4)])
@pytest.mark.slow
def test_number_of_steps_can_change_before_the_decay(
    config_file: Path, saved: int, steps: int, decay: int, tmp_path: Path
) -> None:
    """The weights are the same as with this number from the start, including the steps with `finish_sizes`."""
    changed = [*TRAPEZOID_OPTIONS, f"optimizer.steps={steps}", f"optimizer.decay={decay}"]
    reference_config = load_config(config_file, [*changed, f"output={tmp_path / 'whole'}"])
    assert train(reference_config)
    first = load_config(config_file, [*TRAPEZOID_OPTIONS, "optimizer.steps=5", f"save_every={saved}"])
    train_until_killed(first, saved)
    assert train(load_config(config_file, changed), resume=True)
    assert read_weights(first.output) == read_weights(reference_config.output)
    assert read_scalars(first.output) == read_scalars(reference_config.output)


@pytest.mark.slow
def test_number_of_steps_cannot_change_after_the_decay(config_file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    options = ["optimizer.batch=2", "optimizer.steps=3"]
    for schedule in (TRAPEZOID_OPTIONS, ["optimizer.schedule=cosine"], ["optimizer.schedule=constant"]):
        output = config_file.parent / str(len(schedule)) / schedule[0]
        command = [str(config_file), *options, *schedule, f"output={output}"]
        assert main(["train", *command]) == 0
        code = main(["train", "--resume", *command, "optimizer.steps=4"])
        if "optimizer.schedule=constant" in schedule:
            assert code == 0
            continue
        assert code == 2
        error = capsys.readouterr().err
        assert error.count("\n") == 1
        assert "last.pt: optimizer.steps and decay were 3 and " in error
        assert "when the run began, and its 3 steps depend on them; set them back" in error


@pytest.mark.slow
def test_run_resumes_exactly_after_ctrl_c(
    config_file: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    options = ["optimizer.batch=2", "data.workers=1"]
    assert main(["train", str(config_file), f"output={tmp_path / 'whole'}", *options]) == 0

    def interrupt(current_step: int) -> None:
        if current_step == 0:
            os.kill(os.getpid(), signal.SIGINT)

    handler = signal.getsignal(signal.SIGINT)
    with temporarily():
        after_each_step(interrupt)
        assert main(["train", str(config_file), *options]) == 130
    assert signal.getsignal(signal.SIGINT) is handler
    assert "--resume" in capsys.readouterr().out
    assert max(read_scalars(tmp_path / "run")) < 4
    assert main(["train", str(config_file), *options]) == 2  # a run is there
    assert main(["train", "--resume", str(config_file), "optimizer.learning_rate=1e-3", *options]) == 2
    assert "optimizer.learning_rate was different" in capsys.readouterr().err
    assert main(["train", "--resume", str(config_file), *options]) == 0
    assert read_weights(tmp_path / "run") == read_weights(tmp_path / "whole")
    assert main(["train", "--resume", str(config_file), *options]) == 0  # nothing left to do
    assert read_weights(tmp_path / "run") == read_weights(tmp_path / "whole")


@pytest.mark.slow
def test_only_the_command_changes_the_allocator(config_file: Path, allocator_calls: list[None]) -> None:
    options = ["optimizer.steps=1", "optimizer.warmup=0"]
    assert train(load_config(config_file, options))
    assert allocator_calls == []
    assert main(["train", "--resume", str(config_file), *options]) == 0
    assert allocator_calls == [None]


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="for glibc alone")
def test_allocator_reuses_freed_memory() -> None:
    """The heap does not shrink, so a second large block needs no new pages."""
    code = """
import resource
from isomer.system.process_settings import keep_freed_memory
keep_freed_memory()
def faults():
    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    bytes(bytearray(b"x") * (64 << 20))
    return resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before
print(faults(), faults())
"""
    process = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    first, second = map(int, process.stdout.split())
    assert second < first / 10


@pytest.mark.slow
def test_infinite_loss_stops_and_lists_the_images(config_file: Path) -> None:
    config = load_config(config_file, ["save_every=2"])

    spoil_loss(step=2)
    with pytest.raises(InputError, match=r"not_finite_0\.json: .*step 2"):
        train(config)
    report = json.loads((config.output / "not_finite_0.json").read_text())
    samples = build_samples(config)
    assert report["sources"] == [list(samples[i].sources) for i in range(8, 12)]
    saved_model = load_checkpoint(config.output / "last.safetensors")
    assert all(p.isfinite().all() for p in saved_model.parameters())


@pytest.mark.slow
def test_full_disk_keeps_the_earlier_checkpoint(config_file: Path) -> None:
    resource = pytest.importorskip("resource", reason="needs limits of processes")
    config = load_config(config_file, ["optimizer.schedule=constant", "optimizer.steps=1"])
    assert train(config)
    before = (config.output / "last.pt").read_bytes()
    longer = load_config(config_file, ["optimizer.schedule=constant", "optimizer.steps=2"])
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    handler = signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    try:
        resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 20, hard))
        with pytest.raises(InputError, match="cannot be written") as error:
            train(longer, resume=True)
        assert str(error.value).count("last.pt") == 1
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))
        signal.signal(signal.SIGXFSZ, handler)
    assert (config.output / "last.pt").read_bytes() == before
    assert not [path for path in config.output.iterdir() if path.name.startswith(".")]


@pytest.mark.slow
def test_resume_refuses_damaged_and_foreign_states(config_file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    config = load_config(config_file, ["optimizer.steps=1"])
    assert train(config)
    path = config.output / "last.pt"
    command = ["train", "--resume", str(config_file), "optimizer.steps=1"]
    assert main([*command, "hardware.precision=bf16-mixed"]) == 2
    assert "hardware.precision was different" in capsys.readouterr().err

    state = torch.load(path, weights_only=True)
    older = json.loads(state["config"])
    del older["loss"]["boundary"], older["hardware"]["threads"]  # as if these keys were newer
    torch.save(state | {"config": json.dumps(older)}, path)
    assert main(command) == 0

    for damaged in ([], {}, state | {"config": "{"}, {k: v for k, v in state.items() if k != "optimizer"}):
        torch.save(damaged, path)
        capsys.readouterr()
        assert main(command) == 2
        assert "not readable as the state of a run" in capsys.readouterr().err


def test_changed_validation_resets_the_best_score(config_file: Path, tmp_path: Path) -> None:
    fabric, path = Fabric(accelerator="cpu"), tmp_path / "last.pt"
    first = load_config(config_file, ["validation.path=videos"])
    model = build_model(first.model)
    average = MovingAverage(model, first.optimizer.ema)
    optimizer = build_optimizer(model, first.optimizer)
    state = fabric, model, average, optimizer
    Checkpoint(path, first, *state).save(3, 0.5)
    assert Checkpoint(path, first, *state).restore(read_state(path)) == (3, 0.5)
    other = load_config(config_file, ["validation.path=videos", "validation.stride=2"])
    assert Checkpoint(path, other, *state).restore(read_state(path)) == (3, -1.0)


@pytest.mark.slow
def test_output_folder_is_locked(config_file: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "run").mkdir()
    (tmp_path / "run" / ".isomer-lock").touch()  # left by a process that was killed
    codes = []

    def start_second_run(current_step: int) -> None:
        if current_step < 2 and len(codes) == current_step:  # before and after the first checkpoint
            codes.append(-1)
            codes[current_step] = main(["train", str(config_file), *current_step * ["--resume"]])

    after_each_step(start_second_run)
    assert main(["train", str(config_file), "save_every=1", "optimizer.steps=2"]) == 0
    assert codes == [2, 2]
    assert (
        capsys.readouterr().err
        == 2 * f"isomer: {tmp_path / 'run'}: another process writes to it; wait for it, or choose another output\n"
    )
    assert not (tmp_path / "run" / ".isomer-lock").exists()


def test_weights_of_another_origin_are_not_replaced(config_file: Path) -> None:
    config = load_config(config_file, ["data.root=nowhere"])
    config.output.mkdir(exist_ok=True)
    (config.output / "best.safetensors").write_text("mine")
    with pytest.raises(InputError, match=r"best\.safetensors: exists"):
        train(config)


def test_invalid_output_is_refused_before_data_are_read(config_file: Path, tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    config = load_config(config_file, [f"output={tmp_path / 'file/run'}", "data.root=nowhere"])
    with pytest.raises(InputError, match="file/run: cannot be written to"):
        train(config)


def test_validation_averages_both_kinds_of_flow(config_file: Path, data: Path, tmp_path: Path) -> None:
    shutil.copytree(data / "videos", tmp_path / "val")
    options = ["validation.path=val", "validation.stride=1", "validation.size=[64, 64]"]
    config = load_config(config_file, [*options, "validation.sequences=['1', '4']"])
    assert config.validation is not None
    torch.manual_seed(0)
    model = build_model(config.model).eval()
    validator = Validator(config.validation, tmp_path)
    assert list(validator.sequences) == ["1", "4"]
    scores = validator(model)
    assert scores["J&F"] == pytest.approx((scores["J&F DIS"] + scores["J&F stored"]) / 2)
    assert scores["J&F"] == pytest.approx((scores["J"] + scores["F"]) / 2)
    assert scores["J"] == pytest.approx((scores["J/1"] + scores["J/4"]) / 2)
    assert scores["J&F DIS"] != scores["J&F stored"]

    (tmp_path / "val/4/flow/00001.png").unlink()
    dis_scores = Validator(config.validation, tmp_path)(model)
    assert dis_scores["J&F"] == scores["J&F DIS"]
    assert not any("stored" in name for name in dis_scores)
    validation_with_exclusions = load_config(config_file, [*options, "validation.exclude=['0', '2']"]).validation
    assert validation_with_exclusions is not None
    assert list(Validator(validation_with_exclusions, tmp_path).sequences) == ["1", "3", "4", "5"]


def test_training_sequences_are_selected_by_name(config_file: Path, data: Path) -> None:
    videos = build_samples(load_config(config_file, ["data.videos=[{path: videos, exclude: ['0', '3']}]"])).videos
    assert [video.name for video in videos] == ["1", "2", "4", "5"]
    with pytest.raises(InputError, match=rf"^goose: neither a sequence of {data / 'videos'}"):
        build_samples(load_config(config_file, ["data.videos=[{path: videos, sequences: [goose]}]"]))


def test_validation_refuses_images_of_different_sizes(config_file: Path, data: Path, tmp_path: Path) -> None:
    shutil.copytree(data / "videos" / "0", tmp_path / "val" / "0")
    mask = sorted((tmp_path / "val/0/masks").iterdir())[1]
    write_image(mask, read_gray(mask)[:10])
    config = load_config(config_file, ["validation.path=val", "validation.stride=1"])
    assert config.validation is not None
    with pytest.raises(InputError, match="differs in size"):
        Validator(config.validation, tmp_path)


def test_shared_batch_norm_supports_bfloat16(tmp_path: Path) -> None:
    shared, single = SharedBatchNorm2d(3), nn.BatchNorm2d(3)
    x = (3 * torch.randn(4, 3, 5, 5, generator=torch.Generator().manual_seed(0)) + 1).bfloat16()
    dist.init_process_group("gloo", init_method=f"file://{tmp_path / 'store'}", rank=0, world_size=1)
    try:
        with torch.autocast("cpu", torch.bfloat16):
            normal = shared(x)
    finally:
        dist.destroy_process_group()
    assert normal.dtype == torch.bfloat16
    torch.testing.assert_close(normal, single(x.float()).bfloat16())
    torch.testing.assert_close(shared.running_mean, single.running_mean)
    torch.testing.assert_close(shared.running_var, single.running_var)


@pytest.mark.slow
def test_two_processes_equal_one_with_twice_the_batch(config_file: Path, tmp_path: Path) -> None:
    options = ["optimizer.steps=4", "model.fusion=isomer", "optimizer.warmup=0"]
    single_config = load_config(config_file, [*options, f"output={tmp_path / 'alone'}"])
    assert train(single_config)
    launch = [
        sys.executable,
        "-m",
        "torch.distributed.run",
        "--standalone",
        "--nproc-per-node=2",
        "--no-python",
    ]
    isomer = str(Path(sys.executable).with_name("isomer"))
    command = [*launch, isomer, "train", str(config_file), *options, "hardware.devices=2"]
    environment = os.environ | {"OMP_NUM_THREADS": "1"}
    result = subprocess.run(command, env=environment, capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
    assert result.stderr.count("isomer segment --model") == 1
    assert "isomer: warning" not in result.stderr
    shared, single = read_scalars(tmp_path / "run"), read_scalars(single_config.output)
    assert shared.keys() == single.keys() == {1, 2, 3, 4}
    for step, value in single.items():
        assert shared[step] == pytest.approx(value, rel=2e-4)
    assert read_scalars(tmp_path / "run", "gradient_norm")[4] == pytest.approx(
        read_scalars(single_config.output, "gradient_norm")[4], rel=5e-3
    )


@pytest.mark.slow
def test_gradient_accumulation_equals_one_pass(config_file: Path) -> None:
    """Batch norm is fixed, because its statistics differ between the passes."""
    freeze_batch_norm()
    norms = {}
    for passes in (1, 4):
        config = load_config(
            config_file, [f"optimizer.accumulate={passes}", f"output={config_file.parent / str(passes)}"]
        )
        assert train(config)
        norms[passes] = read_scalars(config.output, "gradient_norm")
    first = min(norms[1])
    assert norms[4][first] == pytest.approx(norms[1][first], rel=1e-3)
    assert norms[4] == pytest.approx(norms[1], rel=2e-2)  # Adam's first steps amplify rounding


@given(st.integers(1, 4), st.integers(1, 3), st.integers(1, 3), st.integers(0, 3))
def test_each_sample_is_used_once(processes: int, accumulate: int, size: int, start: int) -> None:
    batch = processes * accumulate * size
    config = OptimizerConfig(steps=4, batch=batch, accumulate=accumulate)
    lists = [list(MicroBatches(config, start, rank, processes)) for rank in range(processes)]
    assert all(len(micro_batch) == size for micro_batches in lists for micro_batch in micro_batches)
    for step in range(4 - start):
        indices = [
            i
            for micro_batches in lists
            for micro_batch in micro_batches[step * accumulate : (step + 1) * accumulate]
            for i in micro_batch
        ]
        assert sorted(indices) == list(range((start + step) * batch, (start + step + 1) * batch))


def test_indivisible_batch_is_refused() -> None:
    with pytest.raises(InputError, match=r"optimizer\.batch"):
        MicroBatches(OptimizerConfig(steps=1, batch=6), 0, 0, 4)


def test_dry_run_prints_counts_and_writes_nothing(config_file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["train", "--dry-run", str(config_file), "validation.path=videos", "model.freeze=[stem]"]) == 0
    out = capsys.readouterr().out
    model = Isomer(IsomerConfig("mobilenet_v2", head_width=16))
    frozen = 2 * sum(p.numel() for p in model.backbone_x.stem.parameters())  # type: ignore[union-attr]
    trained = sum(p.numel() for p in model.parameters()) - frozen
    for text in (f"{trained:,} trained, {frozen:,} frozen", "12 from stills", "backgrounds 12",
                 "6 sequences, 18 pairs", "4 of 4 samples: 16"):  # fmt: skip
        assert text in out
    assert not (config_file.parent / "run").exists()


def test_training_starts_from_initial_weights(config_file: Path, tmp_path: Path) -> None:
    torch.manual_seed(9)
    start = Isomer(IsomerConfig(head_width=16))
    save_model(start, tmp_path / "start.safetensors")
    model = build_model(load_config(config_file, [f"model.init={tmp_path / 'start.safetensors'}"]).model)
    for name, value in model.state_dict().items():
        assert torch.equal(value, start.state_dict()[name])
    shipped = ["model.encoder=dinov2", "model.init=isomer_dinov2", "model.head_width=64"]
    assert build_model(load_config(config_file, shipped).model).training
    for key, value in ("encoder", "mit_b0"), ("fusion", "cst"):
        other = [f"model.init={tmp_path / 'start.safetensors'}", f"model.{key}={value}"]
        with pytest.raises(InputError, match=f"^model.{key}: .* not {value};"):
            build_model(load_config(config_file, other).model)


@pytest.mark.slow
@pytest.mark.parametrize(("head", "next_head"), [("mlp", "pyramid"), ("pyramid", "mlp")])
def test_a_run_keeps_the_head_of_its_initial_weights_also_after_these_are_replaced(
    config_file: Path, tmp_path: Path, head: HeadName, next_head: HeadName
) -> None:
    path, start = tmp_path / "start.safetensors", IsomerConfig(head=head, head_width=8)
    options = [f"model.init={path}", "optimizer.batch=2", "optimizer.schedule=constant"]
    save_model(Isomer(start), path, {"license": "MIT"})
    with pytest.warns(UserWarning, match=f"keeps its own head .model.head={head} model.head_width=8"):
        assert train(load_config(config_file, [*options, "optimizer.steps=1"]))
    save_model(Isomer(IsomerConfig(head=next_head, head_width=12)), path, {"license": "MIT"})
    assert train(load_config(config_file, [*options, "optimizer.steps=2"]), resume=True)
    trained = load_checkpoint(tmp_path / "run/last.safetensors")
    assert (trained.config, trained.metadata["step"], trained.metadata["license"]) == (start, "2", "MIT")


@pytest.mark.slow
def test_100_steps_reduce_the_validation_error(config_file: Path) -> None:
    options = ["optimizer.steps=100", "optimizer.batch=4", "optimizer.ema=0.95", "optimizer.warmup=10",
               "optimizer.encoder_learning_rate=6e-4", "optimizer.learning_rate=2e-3", "data.real=0",
               "log_every=25", "validation.path=videos", "validation.every=50",
               "validation.stride=1", "validation.size=[64, 64]"]  # fmt: skip
    config = load_config(config_file, options)
    assert config.validation is not None
    torch.manual_seed(config.seed)
    start = Validator(config.validation, config.data.root)(build_model(config.model).eval())
    assert train(config)
    scores = read_scalars(config.output, "validation/J&F")
    assert set(scores) == {50, 100}
    assert 1 - scores[100] < 0.8 * (1 - start["J&F"])
    losses = read_scalars(config.output)
    assert losses[100] < 0.9 * losses[25]
    best = load_checkpoint(config.output / "best.safetensors")
    best_scores = Validator(config.validation, config.data.root)(best)
    assert best_scores["J&F"] == pytest.approx(max(scores.values()), abs=2e-3)


@pytest.mark.heavy
def test_the_averaged_weights_get_their_own_statistics_of_batch_norm(config_file: Path) -> None:
    config = load_config(config_file, ["optimizer.steps=3", "optimizer.batch=2", "optimizer.norm_batches=2"])
    assert train(config)
    network, samples, inputs = load_checkpoint(config.output / "last.safetensors"), build_samples(config), []
    layer = network.decode_head.linear_fuse.bn
    stored = layer.running_mean.clone()
    layer.register_forward_pre_hook(lambda _, given: inputs.append(given[0].mean((0, 2, 3))))
    for module in network.modules():
        module.training = isinstance(module, torch.nn.BatchNorm2d)
    for first in 2, 4:
        batch = collate([samples[first], samples[first + 1]])
        network(normalize(batch.frame, network), normalize(batch.flow, network))
    torch.testing.assert_close(stored, (inputs[0] + inputs[1]) / 2, atol=1e-4, rtol=1e-3)
