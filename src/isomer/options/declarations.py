"""The options of segmenting, each declared once: type, default, range and description.

`SegmenterOptions` are those of `isomer.Segmenter`, `VideoOptions` those of `isomer.segment_video`. The command line,
the server and a batch offer the same ones. An option that is None by default has the value of the quality preset.
"""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from isomer.errors import ArgumentError
from isomer.options.backgrounds import find_effect, is_file, spell_background
from isomer.options.hiding import Hiding, find_hiding
from isomer.options.layer_options import LayerOptions
from isomer.options.object_selector import list_names, parse_selector, parse_time
from isomer.options.option_group import DefaultNumber, DefaultText, OptionGroup, get_options, is_given, option
from isomer.options.presets import QUALITY_PRESETS, FlowEstimator, QualityPreset
from isomer.options.spelling import spell_words
from isomer.options.values import parse_aspect, parse_crop, parse_fps
from isomer.weights import FREE_LICENSES
from isomer.weights.metadata import Model, describe_model

if TYPE_CHECKING:
    from isomer.masks import Window
    from isomer.runtime.backend import Backend

type BackendChoice = str | Backend

BACKENDS = ("auto", "openvino", "onnx", "torch")
PRECISIONS = ("auto", "int8", "float")
FLOWS = ("dis", "raft")
FITS = ("cover", "contain", "stretch")
EDGES = ("map", "refined", "matte")
FRAME_TYPES = ("png", "jpg", "webp", "tiff")
_MAX_HELD = 1024  # largest number of frames that an option keeps in memory
_MAX_REACH = 100  # largest number of pixels by which a mask grows, shrinks or is softened

_PRESET_OPTIONS = frozenset(item.name for item in fields(QualityPreset) if not item.kw_only)


def _preset_text(name: str) -> str:
    """Return the value of an option in the default preset, then those that differ: `384; fast: 256, best: 512`."""
    values = {quality: getattr(preset, name) for quality, preset in QUALITY_PRESETS.items()}
    default = values.pop("default")
    others = [f"{quality}: {value}" for quality, value in values.items() if value != default]
    return f"{default}; {', '.join(others)}" if others else str(default)


@dataclass(frozen=True, kw_only=True)
class SegmenterOptions(OptionGroup):
    """Options of `isomer.Segmenter`: how frames become probability maps."""

    quality: str = option(
        "default",
        "speed or accuracy: fast, default or best",
        choices=tuple(QUALITY_PRESETS),
        metavar="Q",
    )
    model: Model | None = option(  # noqa: RUF009 (it declares a field)
        None,
        "model name, or a checkpoint, ONNX or OpenVINO file",
        kind=str,
        python_type="an Isomer network",
        metavar="M",
        default_text=_preset_text("model"),
    )
    size: int | None = option(
        None,
        "scale frames to about N x N pixels for the main network; larger finds smaller objects, time grows with N²",
        kind=int,
        minimum=64,
        maximum=4096,
        unit=" pixels",
        default_text=_preset_text("size"),
    )
    backend: BackendChoice = option(  # noqa: RUF009
        "auto",
        "inference backend: openvino, onnx, torch, or auto for the fastest",
        choices=BACKENDS,
        python_type="a Backend that runs the main network",
        metavar="B",
    )
    device: str = option(
        "auto",
        "where networks run: auto, cpu, cuda, cuda:1, mps, gpu, npu, coreml or directml",
        metavar="D",
        spell=spell_words,
    )
    flow: str | FlowEstimator | None = option(  # noqa: RUF009
        None,
        "optical flow: dis, or raft for models trained with it (many times slower)",
        kind=str,
        choices=FLOWS,
        python_type="a FlowEstimator",
        metavar="F",
        default_text=_preset_text("flow"),
    )
    max_step: int = option(
        4,
        "largest temporal step of the flow; 1 for precomputed flow",
        minimum=1,
        maximum=_MAX_HELD,
    )
    key_interval: int | None = option(
        None,
        "run the networks when the picture changes, and at least every N frames; 1 takes several times as long",
        kind=int,
        minimum=1,
        default_text=_preset_text("key_interval"),
    )
    views: int | None = option(
        None,
        "average 1, 2 or 4 predictions per frame; takes N times as long",
        kind=int,
        choices=(1, 2, 4),
        default_text=_preset_text("views"),
    )
    smoothing: float | None = option(
        None,
        "reduce flicker: weight of the neighboring key frames",
        kind=float,
        minimum=0,
        maximum=10,
        metavar="W",
        default_text=_preset_text("smoothing"),
    )
    precision: str | None = option(
        None,
        "auto (the fastest here), int8 (faster, with slightly different edges) or float (full precision)",
        kind=str,
        choices=PRECISIONS,
        metavar="P",
        default_text=_preset_text("precision"),
    )
    edges: str = option(
        "refined",
        "map (rough), refined, matte (finer, slower)",
        choices=EDGES,
        metavar="E",
    )
    crop: str | Sequence[int] | None = option(
        None,
        "process only this part of the frame, in pixels from the left and top; finds smaller objects",
        kind=str,
        metavar="X,Y,W,H",
        parse=parse_crop,
        spell=spell_words,
    )
    batch: int = option(
        1,
        "frames per call of the main network, for a GPU; no gain with tracking, which is on by default",
        minimum=1,
        maximum=_MAX_HELD,
    )
    ahead: int = option(
        2, "frames that each step of the pipeline prepares in advance; 0 saves memory", minimum=0, maximum=_MAX_HELD
    )
    detail: int | None = option(
        None,
        "improve limbs and outlines on close-ups of N x N pixels, or 0 to turn this off",
        kind=int,
        minimum=0,
        maximum=1024,
        unit=" pixels",
        default_text=f"{_preset_text('detail')}; the paper's networks: 0",
    )
    tracking: int | None = option(
        None,
        "keep masks steady by tracking objects on close-ups of N x N pixels: 448, 672 or 896; 0 turns it off",
        kind=int,
        choices=(0, 448, 672, 896),
        unit=" pixels",
        default_text=f"{_preset_text('tracking')}; the paper's networks: 0",
    )
    bars: bool = option(True, "find black or blurred bars, and segment only the picture inside them")

    @property
    def window(self) -> Window | None:
        """Rows and columns of `crop`; None for the whole frame."""
        return None if self.crop is None else parse_crop(str(self.crop))

    @property
    def preset_values(self) -> QualityPreset:
        """Values of the preset options: those given, and the quality preset's for the rest."""
        given = {name: value for name in _PRESET_OPTIONS if (value := getattr(self, name)) is not None}
        if self.model is not None and self.quality != "best" and describe_model(self.model).is_from_paper:
            given = {"tracking": 0, "detail": 0} | given  # for comparisons with the paper, which has neither
        return replace(QUALITY_PRESETS[self.quality], **given)

    def as_dict(self, group: type[OptionGroup]) -> dict[str, Any]:
        """Return the values of the options that another group has too, by name, with the preset's values."""
        return super().as_dict(group) | {
            name: getattr(self.preset_values, name) for name in _PRESET_OPTIONS & get_options(group).keys()
        }


@dataclass(frozen=True)
class MaskAdjustments(OptionGroup):
    """Changes to the masks; probability maps stay as they are.

    The order is: threshold, fill holes, remove small regions, grow, shrink, feather.
    """

    threshold: float = option(
        DefaultNumber(0.5),
        "probability from which a pixel belongs to the object; lower it if parts are missing",
        kind=float,
        minimum=0,
        maximum=1,
        is_exclusive=True,
        metavar="P",
    )
    fill_holes: bool = option(False, "fill holes in the mask")
    min_area: int = option(0, "remove regions smaller than N pixels", minimum=0, unit=" pixels")
    grow: int = option(0, "expand the mask by N pixels", minimum=0, maximum=_MAX_REACH, unit=" pixels")
    shrink: int = option(0, "shrink the mask by N pixels", minimum=0, maximum=_MAX_REACH, unit=" pixels")
    feather: float = option(
        0.0,
        "soften the edges of cutouts over N pixels",
        minimum=0,
        maximum=_MAX_REACH,
        unit=" pixels",
        metavar="N",
        default_text="0",
    )


@dataclass(frozen=True, kw_only=True)
class VideoOptions(LayerOptions, MaskAdjustments, SegmenterOptions):
    """Options of `isomer.segment_video`: how a video becomes output files."""

    formats: Sequence[str] = option(
        ("overlay",),
        "what to write: overlay, masks, cutout, ...",
        kind=tuple,
        metavar="F",
        spell=spell_words,
        default_text="overlay",
    )
    stride: int = option(1, "process every N-th frame only", minimum=1)
    objects: bool = option(False, "give each object an ID of its own; reads the video twice")
    keep: Sequence[str | int] = option(
        (),
        "keep only these objects: a name (dog), an ID, a point (0.42,0.55@3.2s), largest, longest, center or all",
        kind=tuple,
        metavar="OBJ",
        parse=parse_selector,
        spell=spell_words,
    )
    drop: Sequence[str | int] = option(
        (),
        "leave these objects out of the mask; values as for keep",
        kind=tuple,
        metavar="OBJ",
        parse=parse_selector,
        spell=spell_words,
    )
    background: str | Path = option(  # noqa: RUF009
        DefaultText("#00ff00"),
        "a color, image or video, lens[:N], blur[:N], pixelate[:N], grayscale, original or transparent",
        kind=str,
        metavar="B",
        spell=spell_background,
    )
    fit: str = option(
        "cover",
        "fit the background to the frame: cover (crop), contain (bars) or stretch",
        choices=FITS,
        metavar="F",
    )
    premultiplied: bool = option(False, "multiply colors by alpha in prores and tiff")
    audio: bool = option(True, "write videos with their audio")
    max_pixels: int = option(2**26, "refuse frames with more than N pixels", minimum=1)
    start: str | int | None = option(
        None, "first frame to process: a time (12.5s) or a frame index (300)", kind=str, metavar="T", parse=parse_time
    )
    end: str | int | None = option(
        None,
        "stop before a time (12.5s) or after a frame index (300)",
        kind=str,
        metavar="T",
        parse=parse_time,
    )
    frame: str | int | None = option(
        None,
        "write only the frame at a time (2.5s) or an index (60), as an image",
        kind=str,
        metavar="T",
        parse=parse_time,
    )
    frame_type: str | None = option(
        None, "type of that image", kind=str, choices=FRAME_TYPES, metavar="TYPE", default_text="by its name, or png"
    )
    aspect: str | float | None = option(
        None, "crop to a shape such as 9:16, and follow the object", kind=str, metavar="W:H", parse=parse_aspect
    )
    fps: str | float | None = option(
        None, "frame rate of images or of raw video", kind=str, metavar="N", parse=parse_fps, spell=spell_words
    )
    names: bool = option(False, "give each object an ID and a name: person, dog, ...; downloads a detector once")
    commercial: bool = option(False, "refuse models and projects whose weights are not known to allow paid work")
    reuse: bool = option(
        False, "keep the masks in the cache, and use those of an earlier run on the same video, also of a stopped one"
    )

    def __post_init__(self) -> None:
        super().__post_init__()
        if self.commercial and not self.has_free_weights:
            name = "model" if isinstance(self.backend, str) else "backend"
            value = getattr(self, name)
            shown = value if isinstance(value, (str, Path)) else type(value).__name__
            problem = "no license that allows paid work was found in it; check it, or leave out commercial=True"
            raise ArgumentError(name, shown, problem)
        if self.aspect is not None and self.is_sticker:
            raise ArgumentError("aspect", self.aspect, "a sticker is cropped to its object; leave it out")
        if messenger := self.messenger:
            if self.frame is not None:
                raise ArgumentError("frame", self.frame, f"that sticker is a video; use sticker_side={messenger.side}")
            if self.formats is VideoOptions.formats:
                object.__setattr__(self, "formats", (messenger.format,))  # the class is frozen
            if other := next((name for name in self.formats if name != messenger.format), None):
                problem = f"a sticker for {messenger.name} has the format {messenger.format}; use that"
                raise ArgumentError("formats", other, problem)
            if is_given(self.background):
                problem = f"a sticker for {messenger.name} has no background; leave it out"
                raise ArgumentError("background", self.background, problem)
        self._check_looks()

    def _check_looks(self) -> None:
        """Refuse a look that its background cannot have, or that would fail to hide."""
        effect = find_effect(self.background)
        if self.invert and effect == "lens":
            raise ArgumentError("background", self.background, "is too weak to hide anything; use blur or pixelate")
        if self.invert and self.blend:
            raise ArgumentError("blend", f"{self.blend:g}", "invert=True leaves no object to blend in; leave one out")
        if self.defocus and not is_file(self.background):
            problem = "needs an image or a video as background; to blur the video's own, use background=lens"
            raise ArgumentError("defocus", f"{self.defocus:g}", problem)
        if self.blend and (effect or not is_given(self.background)):
            raise ArgumentError("blend", f"{self.blend:g}", "needs a new background; use background=FILE or a color")

    @property
    def preset_values(self) -> QualityPreset:
        """Values of the preset options; names and hiding need the tracker."""
        values = super().preset_values
        if self.uses_detector or self.segments_for_hiding:
            values = replace(values, tracking=values.tracking or QualityPreset.tracking)
        return values

    @property
    def has_free_weights(self) -> bool:
        """Whether the main network states a license that allows paid work, as those of all other networks do."""
        return isinstance(self.backend, str) and describe_model(self.preset_values.model).license in FREE_LICENSES

    @property
    def needs_ids(self) -> bool:
        """Whether each object needs an ID, to be told apart, named or selected."""
        return bool(self.objects or self.names or self.keep or self.drop)

    @property
    def needs_all_frames(self) -> bool:
        """Whether all frames have to be segmented before the first one is written."""
        return self.needs_ids or any(value is not None for value in (self.hiding, self.aspect, self.frame))

    @property
    def uses_detector(self) -> bool:
        """Whether objects are listed or selected by name, which needs the detector."""
        return bool(self.names or list_names([*self.keep, *self.drop]))

    @property
    def hiding(self) -> Hiding | None:
        """What composites hide; None if they hide nothing."""
        return find_hiding(self, self.background, self.formats, self.keep, self.drop)

    @property
    def segments_for_hiding(self) -> bool:
        """Whether segmenting draws the masks for hiding. That would change any IDs which select."""
        return self.hiding is not None and not self.hiding.has_ids

    @property
    def searched_names(self) -> frozenset[str]:
        """Names of the objects to hide, if segmenting searches for them."""
        return self.hiding.names if self.hiding and self.segments_for_hiding else frozenset()
