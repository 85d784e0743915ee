"""Config of a training run: a typed YAML file with overrides."""

import difflib
import json
import math
import re
from collections.abc import Sequence
from importlib import resources
from pathlib import Path
from typing import Annotated, Any, Literal

import yaml
from pydantic import BaseModel, ConfigDict, Field, ValidationError, model_validator

from isomer.errors import InputError, brief, reword_pydantic, suggestion
from isomer.media.images.files import read_bytes
from isomer.model.config import EncoderName, FusionName, HeadName
from isomer.system.files import decode_text
from isomer.weights import REMOVED_MODELS

Fraction = Annotated[float, Field(ge=0, le=1)]
MaskValue = Annotated[int, Field(ge=0, le=255)]
Positive = Annotated[int, Field(gt=0)]
SideLength = Annotated[int, Field(ge=32)]

_PACKAGE = Path(str(resources.files("isomer")))
PACKAGED = next(filter(Path.is_dir, (_PACKAGE / "configs", _PACKAGE.parent.parent / "configs")), _PACKAGE)
"""Folder of the package's configs; in a checkout it is beside the source folder."""
_PUBLISHED_KEYS = {"root", "videos", "sizes", "real", "as_published", "strict", "workers"}  # those of `data` that apply
_MAX_SIZE = 1 << 18  # maximum number of characters and values in a config, with aliases expanded


class _Section(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True, strict=True, allow_inf_nan=False)


class ModelConfig(_Section):
    """The network and its initial weights."""

    encoder: EncoderName = "mobilenet_v2"  # see `isomer.model.config.IsomerConfig`, also for the next three
    fusion: FusionName = "isomer"
    head: HeadName = "mlp"
    head_width: Positive = 64
    encoder_weights: Path | None = None  # file with ImageNet weights for both encoders, or the Hub's name of Swin-T
    # weights of the whole network: a checkpoint or a model of the package; it needs this encoder and fusion, and
    # keeps its own head
    init: str | None = None
    freeze: tuple[str, ...] = ()  # modules of the encoders that are not trained: `stem`, `*.depthwise`, `backbone_y`

    @model_validator(mode="after")
    def _check_encoder_weights(self) -> ModelConfig:
        if self.encoder == "dinov2" and self.encoder_weights:
            raise ValueError("the encoder dinov2 takes no encoder_weights, because its own come with the package")
        return self


class CutoutsConfig(_Section):
    """A folder with `images` and `masks` of salient objects, which is sampled in proportion to `weight`."""

    path: Path
    weight: Annotated[float, Field(gt=0)] = 1.0
    name: str = ""  # with `data.reuse`: COCO's name of its objects, such as `person`, unless it has a `labels.tsv`


class SequencesConfig(_Section):
    """A folder of sequences with masks."""

    path: Path  # folder of a dataset or of one sequence
    layout: str | None = None  # see `isomer.datasets.layouts.LAYOUTS`; recognized by default
    background: tuple[MaskValue, ...] = (0,)  # mask values of the background; recognized by default
    unknown: tuple[MaskValue, ...] = (128,)  # mask values of unknown pixels; recognized by default
    sequences: tuple[str, ...] = ()  # names of the sequences to use; all by default
    exclude: tuple[str, ...] = ()  # names of sequences to leave out


class VideosConfig(SequencesConfig):
    """Sequences to train on."""

    # how often each sequence is sampled, relative to those of other folders
    weight: Annotated[float, Field(gt=0)] = 1.0


class DataConfig(_Section):
    """Data of the samples. Paths are relative to `root`, fractions are in [0, 1]."""

    root: Path  # folder of the data, relative to the working directory
    cutouts: tuple[CutoutsConfig, ...] = ()  # objects for synthetic scenes
    backgrounds: tuple[Path, ...] = ()  # folders of images without objects for synthetic scenes
    videos: tuple[VideosConfig, ...] = ()  # real sequences
    # the authors' samples, see `isomer.training.published_samples`; validation reads their flow images too
    as_published: bool = False
    # samples have N x N pixels; each step uses one of these sizes
    sizes: Annotated[tuple[SideLength, ...], Field(min_length=1)] = (224,)
    finish_sizes: tuple[SideLength, ...] = ()  # sizes while the learning rate of a trapezoid decays; `sizes` by default
    wide: Fraction = 0.0  # fraction of the steps whose samples are 16:9 instead of square, with about as many pixels
    tall: Fraction = 0.0  # fraction of the steps whose samples are 9:16
    real: Fraction = 0.15  # fraction of samples from real videos
    close: Fraction = 0.0  # fraction of the real samples that are cropped around a point of the object
    zoom: Annotated[float, Field(ge=0, le=2)] = 0.6  # real samples are enlarged by up to exp(zoom)
    still: Fraction = 0.0  # fraction of the synthetic samples that show a whole photograph with its object at rest
    reflection: Fraction = 0.0  # fraction of samples whose object is mirrored in water, if there is room below it
    recolor: Fraction = 0.0  # fraction of samples in which a part of the object or the background has another color
    clutter: Fraction = 0.0  # fraction with a piece of one of the `backgrounds` behind the object or before it
    max_step: Positive = 1  # largest temporal step between the frames of a real pair
    drop_motion: Fraction = 0.06  # fraction of samples whose flow image shows no motion
    motion_from_frame: Fraction = 0.06  # fraction of samples whose flow image is the frame itself, to learn shapes
    drop_appearance: Fraction = 0.0  # fraction of samples whose frame is plain gray
    stored_flow: Fraction = 1.0  # fraction of the pairs with stored flow that use it instead of DIS
    exact_flow: bool = False  # use the exact flow of synthetic scenes instead of an estimate by DIS
    # if not 0, frames are composed anew only for every n-th sample, and get another motion in each; see `training.pool`
    reuse: Annotated[int, Field(ge=0)] = 0
    cache: Path | None = None  # folder for DINOv2's features of those frames, 0.4 MB each at a size of 256
    strict: bool = False  # stop at an unreadable image instead of skipping it
    # processes that create samples; with 0 the training process does. For `auto` see `isomer.training.build`
    workers: Annotated[int, Field(ge=0)] | Literal["auto"] = "auto"

    @property
    def sources(self) -> list[str]:
        """The folders of images and videos, relative to `root`, which itself has its name."""
        groups = (self.videos if self.real > 0 else (), self.cutouts if self.real < 1 else ())
        root = self.root.absolute().name
        return [entry.path.as_posix() if entry.path.name else root for group in groups for entry in group]

    @model_validator(mode="after")
    def _check_published(self) -> DataConfig:
        if not self.as_published:
            return self
        if self.real < 1 or any(entry.weight != 1 for entry in self.videos):
            raise ValueError("as_published uses each frame once per epoch, so real and the weights of videos must be 1")
        for name, field in DataConfig.model_fields.items():
            value = getattr(self, name)
            if name not in _PUBLISHED_KEYS and value and value != field.default:
                raise ValueError(f"{name} has no effect with as_published")
        return self

    @model_validator(mode="after")
    def _check_combinations(self) -> DataConfig:
        if self.drop_motion + self.motion_from_frame + self.drop_appearance > 1:
            raise ValueError("drop_motion, motion_from_frame and drop_appearance are more than 1 together")
        if self.wide + self.tall > 1:
            raise ValueError("wide and tall are more than 1 together")
        if self.reuse and (self.motion_from_frame or self.drop_appearance or self.exact_flow):
            raise ValueError("reuse goes with motion_from_frame: 0, drop_appearance: 0 and exact_flow: false")
        if self.cache and not self.reuse:
            raise ValueError("cache goes with reuse")
        if self.real < 1 and not (self.cutouts and self.backgrounds):
            raise ValueError("cutouts and backgrounds are needed unless real is 1")
        if self.real == 1 and self.clutter:
            raise ValueError("clutter takes the backgrounds of synthetic samples, so real must be below 1")
        if self.real > 0 and not self.videos:
            raise ValueError("videos are needed unless real is 0")
        return self


class OptimizerConfig(_Section):
    """The optimizer and its schedule.

    After the warm-up, a trapezoid stays at the peak, so that the run can be prolonged, and then decays with
    1 - sqrt(fraction of the decay) (Hägele et al., NeurIPS 2024).
    """

    steps: Positive = 0  # 0 until `with_epoch_size` has counted them
    epochs: Positive | None = None  # instead of `steps`: passes over the frames of `data.videos`
    batch: Positive = 16  # samples per step, over all processes
    accumulate: Positive = 1  # forward and backward passes per step and process, which split the batch
    learning_rate: Annotated[float, Field(gt=0)] = 6e-4  # peak, without the encoders
    encoder_learning_rate: Annotated[float, Field(gt=0)] = 1.2e-4  # peak of both encoders
    # weight decay of kernels and matrices; biases and norms have none
    weight_decay: Annotated[float, Field(ge=0)] = 0.01
    warmup: Annotated[int, Field(ge=0)] = 150  # steps in which the learning rate grows linearly
    schedule: Literal["cosine", "constant", "trapezoid"] = "cosine"
    decay: Annotated[int, Field(ge=0)] = 0  # number of steps in which a trapezoid decays
    final: Fraction = 0.02  # fraction of the peak at which the cosine or the decay ends
    clip: Annotated[float, Field(gt=0)] | None = 2.0  # maximum norm of the gradient; `null` for none
    ema: Fraction = 0.998  # decay of the averaged weights, which are validated and saved; lower in the first steps
    name: Literal["adamw", "muon"] = "adamw"  # `muon` needs fewer steps from random weights
    # number of recent batches on which the averaged weights get their own statistics of batch norm, for each validation
    # and at the end; with 0 they have those of the last weights, which fit only at a low learning rate
    norm_batches: Annotated[int, Field(ge=0)] = 0

    @model_validator(mode="after")
    def _check_length(self) -> OptimizerConfig:
        if bool(self.steps) == bool(self.epochs):
            raise ValueError("either steps or epochs is needed")
        if (self.decay > 0) != (self.schedule == "trapezoid"):
            raise ValueError("decay and schedule: trapezoid must be set together")
        if self.steps and self.decay > self.steps:
            raise ValueError("decay is more than steps")
        return self

    def with_epoch_size(self, samples: int) -> OptimizerConfig:
        """Return the config with `steps` in place of `epochs`, each of which has this number of samples."""
        if self.epochs is None:
            return self
        steps = math.ceil(self.epochs * samples / self.batch)
        if self.decay > steps:
            raise InputError(f"optimizer.decay: more than the {steps} steps of {self.epochs} epochs; change one")
        return self.model_copy(update={"steps": steps, "epochs": None})

    @property
    def steps_before_decay(self) -> int:
        """Number of first steps whose learning rate does not depend on `steps`."""
        return {"cosine": 0, "constant": self.steps, "trapezoid": self.steps - self.decay}[self.schedule]


class LossConfig(_Section):
    """Weights of the terms of the loss, relative to cross-entropy (see `isomer.training.loss`)."""

    iou: Annotated[float, Field(ge=0)] = 1.0  # weight of the soft IoU
    boundary: Annotated[float, Field(ge=0)] = 0.0  # additional weight of pixels at the object's boundary
    heat_map: Annotated[float, Field(ge=0)] = 0.4  # weight of the loss of the SGST heat maps


class ValidationConfig(SequencesConfig):
    """Sequences for validation, relative to `data.root`; unknown pixels count as background."""

    every: Positive = 200  # steps between validations
    stride: Positive = 5  # use every n-th frame
    size: tuple[Positive, Positive] = (448, 256)  # (width, height) of the network's input
    images: Annotated[int, Field(ge=0)] = 4  # number of samples to show in TensorBoard


class HardwareConfig(_Section):
    """Hardware of a run. With `torchrun` or SLURM, `devices` is the number per node, or `auto`."""

    accelerator: Literal["auto", "cpu", "cuda", "mps"] = "auto"  # `auto` uses a GPU if there is one
    devices: Positive | Literal["auto"] = 1  # processes per node
    nodes: Positive = 1
    precision: Literal["32-true", "bf16-mixed", "16-mixed"] = "32-true"
    threads: Positive | None = None  # CPU threads per process


class TrainConfig(_Section):
    """A training run."""

    output: Path  # folder for checkpoints and logs
    seed: Annotated[int, Field(ge=0)] = 0  # seed of weights, samples and regularization
    log_every: Positive = 50  # steps between log entries
    save_every: Positive = 200  # steps between checkpoints
    model: ModelConfig
    data: DataConfig
    optimizer: OptimizerConfig
    loss: LossConfig = LossConfig()
    validation: ValidationConfig | None = None
    hardware: HardwareConfig = HardwareConfig()

    @model_validator(mode="after")
    def _check_sections(self) -> TrainConfig:
        if self.optimizer.epochs and self.data.real < 1:
            raise ValueError("synthetic samples are endless, so optimizer.epochs goes with data.real: 1")
        if self.data.finish_sizes and self.optimizer.schedule != "trapezoid":
            raise ValueError("data.finish_sizes go with optimizer.schedule: trapezoid")
        return self


def load_config(path: str | Path, overrides: Sequence[str] = ()) -> TrainConfig:
    """Read a config and apply overrides such as `optimizer.steps=200` or `data.videos.0.weight=2`.

    The path is that of a YAML file, or the name of a config in the package such as `finetune`. An override of
    `optimizer.steps` with fewer steps than the decay takes shortens warm-up and decay too. An override of
    `optimizer.steps` replaces `optimizer.epochs`, and the other way round.
    """
    path = _find_config(Path(path))
    data = read_bytes(path, _MAX_SIZE + 1)
    try:
        if len(data) > _MAX_SIZE:
            raise ValueError("it is too large")
        content = _parse(decode_text(data))
    except ValueError as error:
        raise InputError(f"{path}: no valid YAML ({brief(error)}); correct it") from error
    if not isinstance(content, dict):
        raise InputError(f"{path}: contains no config; start from a file of configs/")
    return create_config(content, overrides, path)


def create_config(content: dict[str, Any], overrides: Sequence[str], path: Path) -> TrainConfig:
    """Apply overrides to the values of a config, and check them; errors name the file that they came from."""
    for override in overrides:
        _apply(content, override)
    overridden = {override.partition("=")[0] for override in overrides}
    _drop_replaced_length(content, overridden)
    _shorten_schedule(content, overridden)
    try:
        # By way of JSON: there, strictness accepts a list for a tuple and text for a path, and no more.
        return TrainConfig.model_validate_json(json.dumps(content, default=str))
    except ValidationError as error:
        raise InputError(f"{path}: {_describe_first(error)}") from None
    except (TypeError, ValueError, RecursionError) as error:
        raise InputError(f"{path}: {brief(error)}; keep to numbers, texts and lists of them") from error


def _find_config(path: Path) -> Path:
    """Return a config by its path or name."""
    if path.exists() or path.suffix or len(path.parts) > 1:
        return path
    names = [file.stem for file in sorted(PACKAGED.glob("*.yaml"))]
    if path.name.startswith(REMOVED_MODELS):  # their configs have left with them
        raise InputError(
            f"{path}: no longer comes with Isomer; use finetune, or copy {path}.yaml from configs of version 0.7.0"
        )
    if path.name not in names:
        raise InputError(
            f"{path}: no such config{suggestion(path.name, names)}; give a YAML file or {', '.join(names)}"
        )
    return PACKAGED / f"{path.name}.yaml"


def _drop_replaced_length(content: dict[str, Any], overridden: set[str]) -> None:
    """Remove the file's epochs if an override gives steps, and its steps if an override gives epochs."""
    optimizer = content.get("optimizer")
    for given, replaced in ("steps", "epochs"), ("epochs", "steps"):
        is_replaced = f"optimizer.{given}" in overridden and f"optimizer.{replaced}" not in overridden
        if is_replaced and isinstance(optimizer, dict):
            optimizer.pop(replaced, None)


def _shorten_schedule(content: dict[str, Any], overridden: set[str]) -> None:
    """Shorten warm-up and decay in proportion if an override leaves fewer steps than the decay takes."""
    optimizer = content.get("optimizer")
    if "optimizer.steps" not in overridden or not isinstance(optimizer, dict):
        return
    lengths = {name: optimizer.get(name, OptimizerConfig.model_fields[name].default) for name in ("warmup", "decay")}
    if not all(type(value) is int and value >= 0 for value in (optimizer["steps"], *lengths.values())):
        return  # validation reports the wrong value
    steps, total = optimizer["steps"], sum(lengths.values())
    if lengths["decay"] > steps and not overridden & {f"optimizer.{name}" for name in lengths}:
        optimizer |= {name: max(length * steps // total, 1) if length else 0 for name, length in lengths.items()}


def _parse(text: str) -> Any:
    """Parse YAML."""
    try:
        return yaml.load(text, _Loader)
    except Exception as error:  # PyYAML raises errors of many types, for instance for 2026-13-45 or `!!bool maybe`
        raise ValueError(brief(error)) from error


class _Loader(yaml.SafeLoader):
    """YAML loader that reads 6e-4 as a number, and limits the size of documents."""

    def construct_document(self, node: yaml.Node) -> Any:
        """Return the values of a document; aliases can make a document endless or much larger than its text."""
        pending, size = [node], 0
        while pending:
            child = pending.pop()
            if isinstance(child, yaml.MappingNode):
                pending += [part for pair in child.value for part in pair]
            elif isinstance(child, yaml.SequenceNode):
                pending += child.value
            elif b"\0" in child.value.encode():
                raise yaml.YAMLError("a text with a null character")
            size += len(child.value) + 1
            if size > _MAX_SIZE:
                raise yaml.YAMLError("it is too large, or contains itself")
        return super().construct_document(node)

    def construct_yaml_int(self, node: yaml.ScalarNode) -> int:
        """Return an integer of at most 64 bits."""
        number: int = super().construct_yaml_int(node)
        if abs(number) >= 2**63:
            raise yaml.YAMLError(f"a number of {number.bit_length()} bits")
        return number


_Loader.add_constructor("tag:yaml.org,2002:int", _Loader.construct_yaml_int)
_Loader.add_implicit_resolver(
    "tag:yaml.org,2002:float", re.compile(r"[-+]?[0-9]+(\.[0-9]*)?[eE][-+]?[0-9]+$"), list("-+0123456789")
)


def _apply(content: dict[str, Any], override: str) -> None:
    name, equals, value = override.partition("=")
    label = brief(override)
    if not equals:
        raise InputError(f"{label}: no override; write KEY=VALUE, for instance optimizer.steps=200")
    try:
        parsed = _parse(value)
    except ValueError:
        raise InputError(f"{label}: the value is no valid YAML; quote it") from None
    *parents, last = name.split(".")
    parent: Any = content
    try:
        for key in parents:
            parent = parent[int(key)] if isinstance(parent, list) else parent.setdefault(key, {})
        parent[int(last) if isinstance(parent, list) else last] = parsed
    except ValueError, IndexError, TypeError, AttributeError:
        raise InputError(f"{label}: there is no {brief(name)} in the config; check the key") from None


def _describe_first(error: ValidationError) -> str:
    """Return `KEY: what is wrong; what to do` for the first error."""
    problem = error.errors()[0]
    keys, is_unknown = _keys(TrainConfig), problem["type"] == "extra_forbidden"
    # Where a key takes values of several types, pydantic adds the type to its location.
    parts = [str(part) for part in problem["loc"] if is_unknown or isinstance(part, int) or part in keys]
    name = brief(".".join(parts)) or "config"
    if is_unknown:
        close = difflib.get_close_matches(parts[-1], keys, n=1)
        # A key that exists in another section is suggested with that section.
        proposal = keys[close[0]] if close == parts[-1:] else "".join(close)
        return f"{name}: unknown key; " + (f"did you mean {proposal}?" if proposal else "remove it")
    if problem["type"] == "missing":
        return f"{name}: missing; add it"
    if problem["type"] == "value_error" and isinstance(problem["input"], dict):  # keys of a section that disagree
        return f"{name}: {problem['msg'].removeprefix('Value error, ')}; change one of them"
    value = brief(json.dumps(problem["input"], default=str))
    return f"{name}: {reword_pydantic(problem['msg'])}, not {value}; correct it"


def _keys(section: type[BaseModel], prefix: str = "") -> dict[str, str]:
    """Return the full name of each key of a section and its subsections, such as `data.videos.N.weight`, by key."""
    keys = {name: prefix + name for name in section.model_fields}
    for name, field in section.model_fields.items():
        arguments = getattr(field.annotation, "__args__", ())
        for annotation in (field.annotation, *arguments):
            if isinstance(annotation, type) and issubclass(annotation, BaseModel):
                is_list = annotation in arguments and type(None) not in arguments
                keys = _keys(annotation, f"{prefix}{name}.{'N.' if is_list else ''}") | keys
    return keys
