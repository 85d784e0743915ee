"""How to run each command on the samples, for the tries that vary its environment."""

import shutil
from dataclasses import dataclass
from pathlib import Path

NETWORK = ("--size", "64")


@dataclass(frozen=True)
class CommandSpec:
    """How a command is called.

    Attributes:
        words: its arguments; `INPUT` stands for the name of its input, `OUT` for that of its output.
        sample: its input.
        extra_input: another sample that it reads.
        suffix: suffix of its output; empty for a folder.
        resume: further arguments to resume after an interruption.
        keeps_finished: whether finished outputs stay after an interruption.
        may_partly_fail: whether exit code 1 is allowed, which means that some inputs failed.
    """

    words: tuple[str, ...]
    sample: str = "clip.mp4"
    extra_input: str = ""
    suffix: str = ""
    resume: tuple[str, ...] = ()
    keeps_finished: bool = False
    may_partly_fail: bool = False

    @property
    def writes(self) -> bool:
        """Whether it writes anything."""
        return any("OUT" in word for word in self.words)

    def command(self, input_name: str, out: str) -> list[str]:
        """Return the command with its names filled in."""
        return [word.replace("INPUT", input_name).replace("OUT", out) for word in self.words]

    def supply(self, samples: Path, folder: Path, name: str = "") -> str:
        """Copy the command's samples into a folder, the input as `name`, and return the name of the input."""
        name = name or Path(self.sample).name
        for source, target in ((self.sample, name), *((self.extra_input, self.extra_input),) * bool(self.extra_input)):
            copy = shutil.copytree if (samples / source).is_dir() else shutil.copy
            copy(samples / source, folder / target)
        return name


COMMANDS = {
    "segment": CommandSpec(("segment", "INPUT", "-o", "OUT", "--format", "masks", *NETWORK)),
    "segment video": CommandSpec(("segment", "INPUT", "-o", "OUT", *NETWORK), suffix=".mp4"),
    "predict": CommandSpec(("predict", "INPUT", "-o", "OUT", *NETWORK), "dataset", keeps_finished=True),
    "batch": CommandSpec(
        ("batch", "INPUT", "-o", "OUT", "--format", "masks", *NETWORK),
        "clips",
        keeps_finished=True,
        may_partly_fail=True,
    ),
    "convert": CommandSpec(("convert", "INPUT", "-o", "OUT"), "masks"),
    "convert json": CommandSpec(("convert", "INPUT", "-o", "OUT"), "masks", suffix=".json"),
    "prepare": CommandSpec(("prepare", "INPUT", "OUT"), "dataset", keeps_finished=True, may_partly_fail=True),
    "prepare jobs": CommandSpec(
        ("prepare", "INPUT", "OUT", "--jobs", "2"), "dataset", keeps_finished=True, may_partly_fail=True
    ),
    "evaluate": CommandSpec(
        ("evaluate", "zvos", "maps", "INPUT/Annotations", "--workers", "2", "--save", "OUT"),
        *("dataset", "maps", ".csv"),
    ),
    "synth": CommandSpec(("synth", "OUT", "--size", "96x64", "--frames", "8"), suffix=".mp4"),
    "live": CommandSpec(("live", "INPUT", "-o", "OUT", "--format", "masks", *NETWORK)),
    "export": CommandSpec(  # OpenVINO's conversion takes a fifth of the time of ONNX's
        ("export", "INPUT", "-o", "OUT", "--format", "openvino"),
        *("checkpoints/isomer_dinov2.safetensors", "", ".xml"),
    ),
    "train": CommandSpec(
        ("train", "INPUT", "output=OUT"), "recipe.yaml", "data", resume=("--resume",), keeps_finished=True
    ),
    "models": CommandSpec(("models",)),
    "doctor": CommandSpec(("doctor",)),
}
