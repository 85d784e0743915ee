"""The output formats, and how the outputs of a run are opened."""

import os
import re
import warnings
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from copy import copy
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from isomer.errors import ArgumentError, ArgumentWarning, InputError, suggestion
from isomer.media.annotations.coco import COCOWriter, PolygonWriter, YouTubeVISWriter
from isomer.media.annotations.cvat import CVATWriter
from isomer.media.annotations.label_studio import LabelStudioWriter
from isomer.media.annotations.prompts import PromptWriter
from isomer.media.drawing.background import OriginalBackground, TransparentBackground
from isomer.media.drawing.cover import NeighborCover
from isomer.media.drawing.rendering import (
    DEFAULT_RENDER_OPTIONS,
    Renderer,
    RenderOptions,
    premultiply,
    render_composite,
    render_composite16,
    render_cutout,
    render_cutout16,
    render_labels,
    render_labels_and_probabilities,
    render_mask,
    render_matte,
    render_overlay,
    render_planes,
    render_probabilities,
)
from isomer.media.drawing.viewport import render_viewport
from isomer.media.frame import Source, SourceView, get_tracks
from isomer.media.images.files import IMAGE_SUFFIXES, encode_palette
from isomer.media.reading.folder import list_images
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.animations import GIFCutoutWriter, GIFWriter, WebPCutoutWriter, WebPWriter
from isomer.media.writing.frame_writer import FrameWriter
from isomer.media.writing.image_folders import (
    EXRFolderWriter,
    PNGZipWriter,
    open_png16_folder,
    open_png_folder,
    open_tiff_folder,
)
from isomer.media.writing.messenger import MessengerWriter
from isomer.media.writing.own_files import find_other_file, find_other_image
from isomer.media.writing.pipe import is_output_pipe, is_standard_output
from isomer.media.writing.transaction import OutputTransaction
from isomer.media.writing.video import VideoWriter, open_h264, open_hevc, open_prores, open_quick_h264, open_vp9
from isomer.options import MaskAdjustments, VideoOptions
from isomer.options.backgrounds import BUILT_IN_BACKGROUNDS
from isomer.options.option_group import get_options
from isomer.system.files import FileTransaction
from isomer.system.replacing import refuse_foreign, refuse_project
from isomer.system.timing import timed

type OpenWriter = Callable[[Path, Source, FileTransaction], FrameWriter]
"""Function that opens a writer; see `FrameWriter`."""


class OutputFormat(NamedTuple):
    """An output format: what it shows of a frame, and how the images are stored."""

    render: Renderer  # renders the image of a frame
    open_writer: OpenWriter  # opens the writer of these images
    suffix: str  # what the default name adds to the name of the input
    help: str  # short description
    premultiplied: OpenWriter | None = None  # the writer with premultiplied alpha, in formats with this choice

    @property
    def shows_video(self) -> bool:
        """Whether it shows the frames themselves, not only masks."""
        return self.render not in _MASK_RENDERERS

    @property
    def shows_background(self) -> bool:
        """Whether it shows `RenderOptions.background`."""
        return self.render in (render_composite, render_composite16)

    @property
    def needs_image16(self) -> bool:
        """Whether it shows frames with more than 8 bits per channel."""
        return self.render in (render_cutout16, render_composite16)

    @property
    def shows_layers(self) -> bool:
        """Whether it is a cutout or a composite, which show an outline and what is behind the object."""
        return self.render in (render_cutout, render_cutout16, render_composite, render_composite16)

    @property
    def has_alpha(self) -> bool:
        """Whether the object has soft edges, not those of a mask."""
        return self.shows_layers or self.render is render_matte

    @property
    def shows_boxes(self) -> bool:
        """Whether `RenderOptions.untouched` changes it."""
        return self.shows_video or self.has_alpha

    @property
    def is_folder(self) -> bool:
        """Whether the output is a folder, not a file."""
        return not Path(self.suffix).suffix

    def find_foreign(self, path: Path, frames: Path, names: Sequence[str] | None = None) -> Path | None:
        """Return a file that an output at `path` would replace, and that somebody else has written or changed.

        `frames` is the path of the input, and `names` has the names of its frames if it is a file that states some.
        """
        if not self.is_folder:
            return find_other_file(path)
        if names is None and frames.is_dir():
            names = [image.stem for image in list_images(frames)]
        return find_other_image(path, {"_exr": ".exr", "_tiff": ".tiff"}.get(self.suffix, ".png"), names)

    def default_path(self, source: Source) -> Path:
        """Return the default path, next to the input: `clip_overlay.mp4` for `clip.mp4`."""
        path = source.path
        if path.name in ("", ".."):
            path = path.resolve()
        stem = path.name if path.is_dir() else path.stem
        return path.with_name(("stdin" if path == Path("-") else stem) + self.suffix)


_MASK_RENDERERS = (render_mask, render_matte, render_labels, render_probabilities, render_labels_and_probabilities)

OUTPUT_FORMATS = {
    "overlay": OutputFormat(
        render_overlay,
        open_quick_h264,
        "_overlay.mp4",
        "H.264 video with the object tinted and outlined, the rest dimmed",
    ),
    "mask": OutputFormat(
        render_mask,
        partial(open_h264, preset="ultrafast"),  # makes it no larger
        "_mask.mp4",
        "H.264 video, white on the object, black elsewhere",
    ),
    "masks": OutputFormat(
        render_mask, open_png_folder, "_masks", "folder of gray PNGs, 255 on the object, 0 elsewhere"
    ),
    "matte": OutputFormat(
        render_matte,
        partial(open_h264, crf="12"),  # errors of a matte are holes in the object
        "_matte.mp4",
        "H.264 video of the alpha in gray, a track matte with soft edges",
    ),
    "mattes": OutputFormat(render_matte, open_png_folder, "_mattes", "folder of gray PNGs, 255 times the alpha"),
    "probabilities": OutputFormat(
        render_probabilities, open_png_folder, "_probabilities", "folder of gray PNGs, 255 times the probability"
    ),
    "cutout": OutputFormat(
        render_cutout, open_vp9, "_cutout.webm", "VP9 video of the object with a transparent background"
    ),
    "cutouts": OutputFormat(
        render_cutout, open_png_folder, "_cutouts", "folder of RGBA PNGs of the object, with straight alpha"
    ),
    "prores": OutputFormat(
        render_cutout16,
        open_prores,
        "_cutout.mov",
        "ProRes 4444 video of the object, with straight 16-bit alpha",
        premultiplied=open_prores,
    ),
    "cutouts16": OutputFormat(
        render_cutout16,
        open_png16_folder,
        "_cutouts16",
        "folder of 16-bit RGBA PNGs of the object, with straight alpha",
    ),
    "tiff": OutputFormat(
        render_cutout16,
        open_tiff_folder,
        "_tiff",
        "folder of 16-bit RGBA TIFFs of the object, with straight alpha",
        premultiplied=partial(open_tiff_folder, premultiplied=True),
    ),
    "exr": OutputFormat(
        render_cutout16, EXRFolderWriter, "_exr", "folder of OpenEXR images of the object, in linear light"
    ),
    "composite": OutputFormat(
        render_composite, open_h264, "_composite.mp4", "H.264 video of the object over a background"
    ),
    "composites": OutputFormat(
        render_composite, open_png_folder, "_composites", "folder of PNGs of the object over a background"
    ),
    "hevc": OutputFormat(
        render_composite16, open_hevc, "_composite_hevc.mp4", "10-bit HEVC video of the object over a background"
    ),
    "gif": OutputFormat(
        render_overlay,
        GIFWriter,
        "_preview.gif",
        "small GIF of the overlay, at most 480 pixels and 10 frames per second",
    ),
    "webp": OutputFormat(
        render_overlay,
        WebPWriter,
        "_preview.webp",
        "small WebP of the overlay, at most 480 pixels and 10 frames per second",
    ),
    "cutout-webp": OutputFormat(
        render_cutout,
        WebPCutoutWriter,
        "_cutout.webp",
        "animated WebP of the object, transparent, at most 720 pixels and 30 fps",
    ),
    "cutout-gif": OutputFormat(render_cutout, GIFCutoutWriter, "_cutout.gif", "the same as a GIF, with hard edges"),
    "zip": OutputFormat(render_mask, PNGZipWriter, "_masks.zip", "zip of the PNGs of masks"),
    "palette": OutputFormat(
        render_labels,
        partial(open_png_folder, encode=encode_palette),
        "_palette",
        "folder of palette PNGs with object IDs, as in DAVIS",
    ),
    "coco": OutputFormat(render_labels, COCOWriter, "_coco.json", "COCO JSON with compressed run lengths"),
    "youtube-vis": OutputFormat(
        render_labels, YouTubeVISWriter, "_youtube_vis.json", "YouTube-VIS JSON with one track per object"
    ),
    "polygons": OutputFormat(render_labels, PolygonWriter, "_polygons.json", "COCO JSON with polygons"),
    "cvat": OutputFormat(render_labels, CVATWriter, "_cvat.xml", "CVAT XML with one track of polygons per object"),
    "label-studio": OutputFormat(
        render_labels,
        LabelStudioWriter,
        "_label_studio.json",
        "Label Studio JSON with one task per frame, one brush per object",
    ),
    "prompts": OutputFormat(
        render_labels_and_probabilities,
        PromptWriter,
        "_prompts.json",
        "JSON with a box, points and a mask of each object, for SAM 2 and matting tools",
    ),
}
"""All output formats by name."""

_FILE_SUFFIXES = (
    IMAGE_SUFFIXES
    | {Path(output.suffix).suffix for output in OUTPUT_FORMATS.values() if not output.is_folder}
    | {".mkv"}
)
"""Suffixes that the name of an output folder must not have."""
_EXTENSION = re.compile(r"(\.[a-z0-9]+)?$")  # of a default name; `Path.suffix` would find one in the folder a.b_masks


def find_format(name: str) -> OutputFormat:
    """Return an output format by its name; raises InputError if there is none."""
    if name not in OUTPUT_FORMATS:
        raise InputError(f"{name}: no such format{suggestion(name, OUTPUT_FORMATS)}; use {', '.join(OUTPUT_FORMATS)}")
    return OUTPUT_FORMATS[name]


def output_paths(
    source: Source, output: str | Path | None, formats: Sequence[OutputFormat], *, overwrite: bool | None = None
) -> tuple[Path, ...]:
    """Return the path of each output.

    Args:
        source: Source of the frames.
        output: File or folder of images of the one format; or the folder for all outputs, if there are several formats
            or if the one format is a file and `output` has no suffix or is a folder; None for the default paths.
            It may be `-`, standard output, or a named pipe.
        formats: Formats of the outputs.
        overwrite: True to replace any file but a project. Otherwise only empty files and unchanged outputs of Isomer
            are replaced. With False, a default name that is taken gets a number, as in `clip_overlay-2.mp4`.

    Raises:
        InputError: A folder would have the name of a file, a pipe cannot take these formats, or another file would be
            lost.
    """
    paths = _choose_paths(source, output, formats, takes_free_names=overwrite is False)
    for output_format, path in zip(formats, paths, strict=True):
        refuse_project(path)
        is_input = os.path.realpath(path) == os.path.realpath(source.path)  # which the writer refuses
        if not (overwrite or is_input or is_output_pipe(path)):
            refuse_foreign(output_format.find_foreign(path, source.path, getattr(source, "names", None)))
    return paths


def _choose_paths(
    source: Source, output: str | Path | None, formats: Sequence[OutputFormat], *, takes_free_names: bool
) -> tuple[Path, ...]:
    defaults = [output_format.default_path(source) for output_format in formats]
    if output is None:
        if is_input_pipe(source.path):
            raise InputError(f"{source.path}: is a pipe, so the output has no default name; name one, or - for a pipe")
        return _find_free_paths(defaults) if takes_free_names else tuple(defaults)
    output = Path(output)
    if is_output_pipe(output):
        _check_pipe(output, formats)
        return (output,)
    names_output = len(formats) == 1 and (formats[0].is_folder or (bool(output.suffix) and not output.is_dir()))
    if (not names_output or formats[0].is_folder) and output.suffix.lower() in _FILE_SUFFIXES and not output.is_dir():
        what = "this format is a folder" if names_output else "several formats need a folder"
        raise InputError(f"{output}: {what}; leave out {output.suffix}")
    if names_output:
        return (output,)
    defaults = [output / path.name for path in defaults]
    return _find_free_paths(defaults) if takes_free_names else tuple(defaults)


def _find_free_paths(paths: Sequence[Path]) -> tuple[Path, ...]:
    """Return default paths with the lowest number that is free for all, so that those of one run belong together."""
    numbered, number = tuple(paths), 1
    while any(map(os.path.lexists, numbered)):
        number += 1
        numbered = tuple(path.with_name(_EXTENSION.sub(rf"-{number}\g<0>", path.name, count=1)) for path in paths)
    return numbered


def find_existing(paths: Iterable[Path]) -> tuple[Path, ...]:
    """Return the paths at which an output would replace something: files, and folders with images."""

    def has_images(folder: Path) -> bool:
        return any(file.suffix in (".exr", ".png", ".tiff") for file in folder.glob("*"))

    return tuple(
        path for path in paths if (path.is_file() and not is_output_pipe(path)) or (path.is_dir() and has_images(path))
    )


def _check_pipe(pipe: Path, formats: Sequence[OutputFormat]) -> None:
    if len(formats) > 1:
        raise InputError(f"{pipe}: a pipe takes one format; name a folder for several")
    if is_standard_output(pipe) and os.isatty(1) and not formats[0].suffix.endswith((".json", ".xml")):
        raise InputError(f"{pipe}: standard output is a terminal; pipe it into a program, or name a file")


class OutputWriter:
    """An open output, the file or folder at `path`."""

    def __init__(self, render: Renderer, writer: FrameWriter, options: RenderOptions, has_alpha: bool) -> None:
        self.path = writer.path
        self._render, self._has_alpha = render, has_alpha
        self._writer = writer
        self._options = options
        self._start: float | None = None
        hides_object = options.hides_object and render in (render_composite, render_composite16)
        self._cover = NeighborCover(options.threshold) if hides_object else None
        if hides_object:  # this output lags behind the others, so it needs its own reader of the video behind
            self._options = replace(options, behind=copy(options.behind))

    @timed("overlay and encode")
    def write(self, frame: SegmentedFrame) -> None:
        """Add the next frame; the output begins at the time of the first."""
        if self._start is None:
            self._start = frame.time
        frame = frame.with_edits().replace(time=frame.time - self._start)
        if self._options.invert:  # the surroundings of a dog are no dog
            frame = frame.replace(names={})
        if self._options.aligner and frame.starts_shot:  # animations skip frames, but it must not miss a cut
            render_viewport(render_matte, True, frame, self._options)
        for finished in self._cover.add(frame) if self._cover else [frame]:
            self._write(finished)

    @property
    def frames_to_check(self) -> list[int] | None:
        """Indices of the frames in which a hidden object may show; None if this output hides none."""
        if self._cover is None:
            return None
        return [index for index in self._cover.frames_to_check if self._options.only_index in (None, index)]

    def flush(self) -> None:
        """Write the frames that wait for later ones; `open_outputs` does so in the end."""
        for frame in self._cover.flush() if self._cover else ():
            self._write(frame)

    def _write(self, frame: SegmentedFrame) -> None:
        if self._options.only_index is not None and frame.index > self._options.only_index:
            return
        takes_planes = isinstance(self._writer, VideoWriter) and self._writer.takes_planes
        render: Any = partial(render_planes, self._render) if takes_planes else self._render
        self._writer.write(frame, partial(render_viewport, render, self._has_alpha, frame, self._options))


@contextmanager
def open_outputs(
    outputs: Iterable[tuple[OutputFormat, str | Path]], source: Source, options: RenderOptions = DEFAULT_RENDER_OPTIONS
) -> Iterator[list[OutputWriter]]:
    """Open the outputs of a run, which are then written frame by frame.

    The outputs appear together when the context is left. After an error none appears, and earlier files stay. All are
    opened at once, so that one that cannot be written is reported before any work. A pipe gets a video frame by
    frame, and other formats in the end.

    Raises:
        InputError: An output cannot be written (also when the context is left), is the input itself or has a wrong
            suffix; or no output shows a layer or has premultiplied alpha, though one was requested.
        BrokenPipeError: The reader of a pipe has left.
    """
    outputs = list(outputs)
    check_layers(options, [output for output, _ in outputs])
    if options.premultiplied and not any(output.premultiplied for output, _ in outputs):
        formats = " or ".join(name for name, output in OUTPUT_FORMATS.items() if output.premultiplied)
        raise ArgumentError("premultiplied", "", f"not supported by these formats; use {formats}")
    if options.hides_object:  # subtitles, captions and titles may name who is hidden
        tracks = get_tracks(source)
        source = SourceView(source, tracks=tracks and tracks.without_text(), has_captions=False)
    with OutputTransaction() as transaction, ExitStack() as resources:
        writers = []
        for output, path in outputs:
            for name, layer in (("the background", options.background), ("the file behind the object", options.behind)):
                if layer and layer.path and Path(path).resolve() == layer.path.resolve():
                    raise InputError(f"{path}: is {name} itself; choose another output")
            open_writer, render = output.open_writer, output.render
            if options.premultiplied and output.premultiplied:
                open_writer, render = output.premultiplied, premultiply(render)
            if options.messenger:
                open_writer = partial(MessengerWriter, messenger=options.messenger)
            writer = resources.enter_context(open_writer(Path(path), source, transaction))
            writers.append(OutputWriter(render, writer, options, output.has_alpha))
        yield writers
        for output_writer in writers:
            output_writer.flush()


def check_layers(options: RenderOptions, outputs: Sequence[OutputFormat]) -> None:
    """Refuse a layer that no output shows, and a transparent background if an output is a video."""
    if options.is_sticker and not all(output.shows_layers for output in outputs):
        raise ArgumentError(
            "sticker", "", "only cutouts and composites can be cropped; write other formats in a second run"
        )
    for name in ("behind", "title", "outline"):
        if getattr(options, name) and not any(output.shows_layers for output in outputs):
            raise ArgumentError(name, "", "no chosen format shows it; add a cutout or a composite")
    background, showing = options.background, [output for output in outputs if output.shows_background]
    if background == TransparentBackground() and any(output.suffix.endswith(".mp4") for output in showing):
        raise ArgumentError("background", "transparent", "videos of this format have no alpha; use cutout")
    if options.placement:
        name = "object_place" if options.placement.scale == 1 else "object_size"
        if not any(output.has_alpha for output in outputs):
            raise ArgumentError(name, "", "no chosen format shows it; add a cutout or a composite")
        if showing and background.is_of_frame:
            raise ArgumentError(name, "", "needs a new background; use background=FILE or a color")
    default = OriginalBackground() if options.behind or options.title else DEFAULT_RENDER_OPTIONS.background
    if background != default and not showing:
        *formats, last = (name for name, output in OUTPUT_FORMATS.items() if output.shows_background)
        raise ArgumentError("background", "", f"no chosen format shows it; add {', '.join(formats)} or {last}")


def warn_unused_options(options: VideoOptions, outputs: Sequence[OutputFormat]) -> None:
    """Warn of options that change none of the outputs; `check_layers` refuses a layer that none shows."""
    has_alpha = any(output.has_alpha for output in outputs)
    has_masks = any(output.render is not render_probabilities for output in outputs)
    has_background_file = not re.fullmatch(BUILT_IN_BACKGROUNDS, str(options.background))
    formats = " and ".join(name for name, output in OUTPUT_FORMATS.items() if output in outputs)
    unused = {
        "feather": (not has_alpha, formats, "cutouts or composites"),
        "edges": (not has_alpha and options.edges == "matte", formats, "cutouts or composites"),
        "untouched": (not any(output.shows_boxes for output in outputs), formats, "composites"),
        "fit": (not has_background_file, "this background", "an image or a video"),
        "frame_type": (options.frame is None, formats, "frame=T"),
    }
    unused |= {name: (not has_masks, formats, "masks") for name in get_options(MaskAdjustments) if name != "feather"}
    for name, (is_unused, target, remedy) in unused.items():
        if is_unused and getattr(options, name) != getattr(VideoOptions, name):
            warnings.warn(ArgumentWarning(name, f"has no effect on {target}; use it with {remedy}"), stacklevel=3)


@contextmanager
def open_output(
    output: OutputFormat, path: str | Path, source: Source, options: RenderOptions = DEFAULT_RENDER_OPTIONS
) -> Iterator[OutputWriter]:
    """Open one output; see `open_outputs`."""
    with open_outputs([(output, path)], source, options) as (writer,):
        yield writer
