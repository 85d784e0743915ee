"""The output format of a run whose options name none."""

from dataclasses import replace
from pathlib import Path

from isomer.errors import InputError
from isomer.media.writing.formats import OUTPUT_FORMATS
from isomer.options import VideoOptions
from isomer.options.declarations import FRAME_TYPES
from isomer.options.option_group import is_given


def choose_formats[Options: VideoOptions](options: Options, output: str | Path | None) -> Options:
    """Return options with formats: if none is given, one with the suffix of the output that shows the given layers.

    Raises:
        InputError: The messenger of `sticker_for` takes no file with the suffix of the output.
    """
    suffix = "" if output is None or Path(output).is_dir() else Path(output).suffix.lower()
    if (messenger := options.messenger) and suffix not in ("", required := _get_suffix(messenger.format)):
        raise InputError(f"{output}: {messenger.name} takes no {suffix} sticker; use {required}")
    if options.frame is not None and suffix:
        kind = {".jpeg": "jpg", ".tif": "tiff"}.get(suffix, suffix[1:])
        if kind not in (kinds := [options.frame_type] if options.frame_type else FRAME_TYPES):
            raise InputError(f"{output}: not an image for this frame; use .{' or .'.join(kinds)}")
        options, suffix = replace(options, frame_type=kind), ""
    if options.formats is not VideoOptions.formats:
        return options
    has_background = is_given(options.background) or (options.has_layer_behind and not options.is_sticker)
    has_layers = has_background or options.outline is not None or options.is_sticker or options.moves_object
    if options.aspect is not None and not (has_layers or options.invert) and suffix in ("", ".mp4", ".mov", ".mkv"):
        return replace(options, formats=["composite"], background="original")
    if options.frame is not None:
        is_cutout = has_layers or options.frame_type != "jpg"  # which has no alpha
        return replace(options, formats=["composite" if has_background else "cutout" if is_cutout else "overlay"])
    names = ["composite" if has_background else "cutout-webp" if options.is_sticker else "cutout"] * has_layers
    if (has_background and suffix == ".mov") or (has_layers and suffix == ".mkv"):  # which hold H.264 too
        names = ["composite"]
    elif fitting := [name for name in OUTPUT_FORMATS if suffix and _get_suffix(name) == suffix]:
        names = [min(fitting, key=lambda name: has_layers and not OUTPUT_FORMATS[name].shows_layers)]
    return replace(options, formats=names) if names else options


def _get_suffix(name: str) -> str:
    return Path(OUTPUT_FORMATS[name].suffix).suffix
