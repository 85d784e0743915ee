"""Option values in `manifest.json` and `predictions.json`, with which a later run completes the outputs of a folder."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from isomer.errors import InputError
from isomer.options import QualityPreset, VideoOptions
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import OptionGroup, get_options
from isomer.system.stored_formats import StoredFormat, made_later
from isomer.weights import REMOVED_MODELS

_KEYS: dict[str, str] = {"formats": "outputs"}  # keys in the files for renamed options, by option name
_REMOVED_KEYS = "passes", "appearance"  # of options that only earlier versions had
_NETWORK_KEYS = {*vars(QualityPreset()), *_REMOVED_KEYS, "quality"}  # whose values were chosen for the model

_EARLIER_DEFAULTS: dict[str, object] = {"edges": "map", "audio": False, "bars": False}
"""What versions did that lacked these options, where it differs from today's default."""
_LATER_OPTIONS = (*get_options(LayerOptions), "aspect", "frame")  # which no output has whose file lacks them


def output_settings(options: VideoOptions, group: type[OptionGroup], without: Collection[str]) -> dict[str, Any]:
    """Return option values for a file, by key."""
    values = {name: value for name, value in options.as_dict(group).items() if name not in without}
    if options.quality != "best":
        del values["quality"]  # the other qualities are only values of the other options
    return {_KEYS.get(name, name): _as_json(value) for name, value in values.items()}


def has_removed_model(settings: Mapping[str, object]) -> bool:
    """Whether a file's model has left the package. With `commercial`, versions up to 0.4.0 ran one without a name."""
    return "model" in settings and settings["model"] in (None, *REMOVED_MODELS)


def binding_settings(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings of a file that a later run must keep: all but those for a model that is gone."""
    void_keys = _NETWORK_KEYS if has_removed_model(settings) else ()
    return {key: value for key, value in settings.items() if key not in void_keys}


def option_name(key: str) -> str:
    """Return the name of the option with this key in the files."""
    return next((name for name, other_key in _KEYS.items() if other_key == key), key)


def resume_options[AnyOptions: VideoOptions](
    options: AnyOptions,
    settings: Mapping[str, object],
    path: Path,
    stored_format: StoredFormat,
    other_keys: Collection[str] = (),
) -> AnyOptions:
    """Return the options to resume a run with.

    Options without a value keep the defaults of the version that began the run. If its model is gone, the default
    takes its place, also when the command is repeated with the name of that model.
    """
    names = get_options(type(options))
    if settings.keys() - {_KEYS.get(name, name) for name in names} - {*other_keys, *_REMOVED_KEYS, stored_format.key}:
        raise made_later(path)
    for name in _LATER_OPTIONS:
        if name not in settings and (given := getattr(options, name)) != getattr(VideoOptions, name):
            raise InputError(f"{path.parent}: contains a batch without {name}={given}; use another folder")
    earlier: dict[str, Any] = {}
    for name, default in _EARLIER_DEFAULTS.items():
        is_given = getattr(options, name) != names[name].default
        if not is_given and settings.get(_KEYS.get(name, name), default) == default:
            earlier[name] = default
    if not has_removed_model(settings):
        if (was_best := _is_best(settings)) != (options.quality == "best"):
            raise InputError(
                f"{path.parent}: was begun {'with' if was_best else 'without'} quality=best; use another folder"
            )
        earlier |= _read_earlier_preset(options, settings)
    elif options.model == settings["model"]:
        earlier["model"] = None
    return replace(options, **earlier)


def _is_best(settings: Mapping[str, object]) -> bool:
    """Whether a file was written with the best quality; up to version 0.7.0 only that had several passes."""
    return settings.get("quality") == "best" or settings.get("passes", 1) != 1


def _read_earlier_preset(options: VideoOptions, settings: Mapping[str, object]) -> dict[str, object]:
    """Return the values that the quality preset had in a file of version 0.7.0 or earlier, for unset options."""
    if "tracking" in settings and "passes" not in settings:  # the file is of a later version
        return {}
    names = ["tracking", "detail", "precision", "key_interval"]
    if options.quality == "best":
        names += ["size", "views"]
    stored = {"tracking": QualityPreset.tracking if settings.get("passes") == 3 else 0, "detail": 0, **settings}
    return {name: stored[name] for name in names if name in stored and getattr(options, name) is None}


def _as_json(value: object) -> object:
    if isinstance(value, Path):
        return str(value)
    return list(map(_as_json, value)) if isinstance(value, list | tuple) else value
