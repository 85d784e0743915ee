"""Options as the keywords of a function.

Editors and type checkers read the names and types below, because they cannot derive them from a dataclass; a test keeps
them equal to the declarations. Defaults, ranges and descriptions stand only there.
"""

import inspect
import textwrap
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import fields
from pathlib import Path
from typing import Any, TypedDict

from isomer.errors import suggestion
from isomer.options.declarations import BackendChoice, VideoOptions
from isomer.options.object_selector import format_point
from isomer.options.option_group import get_options
from isomer.options.presets import FlowEstimator
from isomer.weights.metadata import Model


class SegmenterKeywords(TypedDict, total=False):
    """The keywords of `isomer.Segmenter`."""

    quality: str
    size: int | None
    backend: BackendChoice
    device: str
    flow: str | FlowEstimator | None
    max_step: int
    key_interval: int | None
    views: int | None
    smoothing: float | None
    precision: str | None
    edges: str
    crop: str | Sequence[int] | None
    bars: bool
    batch: int
    ahead: int
    detail: int | None
    tracking: int | None
    keep: Sequence[str | int]
    drop: Sequence[str | int]
    names: bool
    commercial: bool


class LayerKeywords(TypedDict, total=False):
    """The keywords of `isomer.options.layer_options.LayerOptions`."""

    invert: bool
    untouched: Sequence[str | Sequence[int]]
    defocus: float
    blend: float
    behind: str | Path | None
    behind_size: float | None
    behind_place: str | None
    title: str | None
    title_font: str | Path | None
    title_color: str | None
    title_size: float | None
    title_place: str | None
    object_size: float | None
    object_place: str | None
    outline: str | None
    sticker: bool
    sticker_side: int | None
    sticker_for: str | None


class ArrayKeywords(SegmenterKeywords, total=False):
    """The keywords of `isomer.read_segmented`."""

    model: Model | None
    threshold: float
    stride: int
    objects: bool
    max_pixels: int
    start: str | int | None
    end: str | int | None
    fps: str | float | None
    reuse: bool


class VideoKeywords(ArrayKeywords, LayerKeywords, total=False):
    """The keywords of `isomer.segment_video`."""

    fill_holes: bool
    min_area: int
    grow: int
    shrink: int
    feather: float
    formats: Sequence[str]
    background: str | Path
    fit: str
    premultiplied: bool
    audio: bool
    frame: str | int | None
    frame_type: str | None
    aspect: str | float | None


def read_keywords(function: str, keywords: Mapping[str, Any], known: type, **others: Any) -> VideoOptions:
    """Return the options of a call of the named function; `known` is the `TypedDict` of the keywords that it takes.

    `others` are the options that it takes as arguments of its own.

    Raises:
        TypeError: It does not take a keyword.
        ArgumentError: A value is invalid.
    """
    if unknown := [name for name in keywords if name not in known.__annotations__]:
        hint = suggestion(unknown[0], known.__annotations__)
        raise TypeError(f"{function}() got an unexpected keyword argument {unknown[0]!r}{hint}")
    values = {**keywords, **others}
    for name in "keep", "drop":
        if isinstance(values.get(name), list):
            values[name] = list(map(format_point, values[name]))
    return VideoOptions(**values)


def show_keywords[Function: Callable[..., Any]](known: type) -> Callable[[Function], Function]:
    """Return a decorator that spells out `**options` of a function or a class, for `help` and notebooks.

    The descriptions of the keywords in the `TypedDict` `known` replace the docstring's line `**options: ...`.
    """

    def decorate(target: Function) -> Function:
        function = vars(target)["__init__"] if isinstance(target, type) else target
        signature = inspect.signature(function)
        own = list(signature.parameters.values())[:-1]
        keywords = [
            inspect.Parameter(item.name, inspect.Parameter.KEYWORD_ONLY, default=item.default, annotation=item.type)
            for item in fields(VideoOptions)
            if item.name in known.__annotations__
        ]
        vars(function)["__signature__"] = signature.replace(parameters=[*own, *keywords])
        lines = []
        for line in (target.__doc__ or "").splitlines():
            indentation, marker, _ = line.partition("**options: ")
            lines += _describe(known.__annotations__, indentation) if marker else [line]
        target.__doc__ = "\n".join(lines)
        return target

    return decorate


def _describe(names: Collection[str], indentation: str) -> list[str]:
    """Return the docstring lines of some options."""
    wrapper = textwrap.TextWrapper(120, initial_indent=indentation, subsequent_indent=indentation + " " * 4)
    lines = []
    for name, declaration in get_options(VideoOptions).items():
        alternative = f"; or {declaration.python_type}" if declaration.python_type else ""
        is_in_signature = declaration.default is not None or not declaration.default_text
        default = "" if is_in_signature else f" (default: {declaration.default_text})"
        if name in names:
            lines += wrapper.wrap(f"{name}: {declaration.description}{alternative}{default}.")
    return lines
