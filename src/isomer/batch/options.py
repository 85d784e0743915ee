"""Options of a batch, and of its workers."""

from dataclasses import dataclass, replace
from pathlib import Path

from isomer.batch.inputs import Video
from isomer.batch.shards import MIN_SHARD
from isomer.errors import ArgumentError, suggestion
from isomer.media import OUTPUT_FORMATS
from isomer.media.drawing.rendering import RenderOptions
from isomer.media.writing.format_choice import choose_formats
from isomer.media.writing.formats import check_layers
from isomer.media.writing.still import find_formats
from isomer.options import VideoOptions
from isomer.options.option_group import OptionGroup, option
from isomer.options.output_settings import output_settings

# Options that do not change the outputs.
_NOT_IN_OUTPUTS = ("backend", "device", "batch", "ahead", "max_pixels", "reuse", "shard")


@dataclass(frozen=True, kw_only=True)
class BatchOptions(VideoOptions):
    """Options of a batch: those of `isomer.segment_video`, and how long videos are split.

    Raises:
        ArgumentError: A value is out of range, or the model or flow is an object: a batch needs its name to resume.
    """

    shard: int = option(
        0,
        "split long videos into shards of about N frames, which workers segment in parallel",
        minimum=0,
        default_text="never",
    )

    def __post_init__(self) -> None:
        super().__post_init__()
        vars(self).update(vars(choose_formats(self, None)))  # the class is frozen
        preset = self.preset_values
        for name, value in {"model": preset.model, "flow": preset.flow, "backend": self.backend}.items():
            if not isinstance(value, (str, Path)):
                raise ArgumentError(name, type(value).__name__, "must be a name or a path in a batch")
        for name in self.formats:
            if name not in OUTPUT_FORMATS:
                hint = suggestion(name, OUTPUT_FORMATS)
                raise ArgumentError("formats", name, f"no such format{hint}; use {', '.join(OUTPUT_FORMATS)}")
        check_layers(RenderOptions.from_options(self), list(find_formats(self).values()))
        if 0 < self.shard < MIN_SHARD:
            raise ArgumentError("shard", self.shard, f"must be {MIN_SHARD} or more; 0 splits no video")

    def output_paths(self, video: Video) -> dict[str, Path]:
        """Return the path of each output of a video, by format."""
        formats = find_formats(self)
        return {name: video.target.with_name(video.target.name + output.suffix) for name, output in formats.items()}

    def output_settings(self) -> dict[str, object]:
        """Return the options that change the outputs, for the manifest."""
        without_repeats = replace(self, formats=tuple(dict.fromkeys(self.formats)))
        return output_settings(without_repeats, BatchOptions, _NOT_IN_OUTPUTS)


@dataclass(frozen=True)
class Resources(OptionGroup):
    """Workers of a batch, and the cluster they run on."""

    address: str | None = option(
        None,
        "Ray cluster: auto or ray://HOST:10001",
        kind=str,
        metavar="ADDRESS",
        default_text="this machine",
    )
    workers: int | None = option(
        None, "number of workers", kind=int, minimum=1, maximum=10**5, default_text="as many as the cores allow"
    )
    cpus: int = option(2, "cores per worker", minimum=1, maximum=1024)
    retries: int = option(2, "how often a video is tried again after its worker has crashed", minimum=0)
