"""Options of results as query parameters, with the ranges and descriptions of `isomer.options`."""

import re
from collections.abc import Callable, Sequence
from inspect import Parameter, Signature
from typing import Annotated, Any, Literal

from fastapi import HTTPException, Query, Request, status
from fastapi.dependencies.models import Dependant
from pydantic import BeforeValidator, Field, WrapValidator

from isomer.errors import InputError, suggestion
from isomer.media.labels import MAX_ID
from isomer.media.writing.fonts import list_font_names
from isomer.options import VideoOptions
from isomer.options.backgrounds import BUILT_IN_BACKGROUNDS
from isomer.options.layer_options import MAX_TITLE
from isomer.options.option_group import Option, get_options, is_given
from isomer.options.spelling import spell_words
from isomer.serve.jobs import UPLOADED

_MAX_TEXT = 40  # maximum number of characters of an outline, a color or a place
_MAX_FONT_NAME = 200  # the same for the name of a font
_UPLOAD = f"{UPLOADED}:[0-9a-f]+"  # pattern of the ID of an uploaded file


def read_options(names: Sequence[str], defaults: VideoOptions, required: str = "") -> Callable[..., dict[str, Any]]:
    """Return a dependency that reads some options from the query; by default they are those of the server."""
    options = get_options(VideoOptions)

    def read(request: Request, **values: Any) -> dict[str, Any]:
        if "title_font" in request.query_params:  # this reads files, so FastAPI has to run it in a thread
            values["title_font"] = _find_font(values["title_font"])
        # The schema takes only plain defaults, but the options' own tell that a value was not given.
        return {name: values[name] if name in request.query_params else getattr(defaults, name) for name in values}

    parameters = [Parameter("request", Parameter.KEYWORD_ONLY, annotation=Request)]
    for name in names:
        default = Parameter.empty if name == required else _to_plain(getattr(defaults, name), options[name])
        annotation = Annotated[_parameter_type(name, options[name]), accept_spellings(name)]  # type: ignore[valid-type]
        parameters.append(Parameter(name, Parameter.KEYWORD_ONLY, default=default, annotation=annotation))
    read.__signature__ = Signature(parameters)  # type: ignore[attr-defined]
    return read


def accept_spellings(name: str) -> BeforeValidator:
    """Return the annotation of a parameter that takes the same spellings as the option of this name."""
    if name == "background":  # the option would look for a file of the server
        return BeforeValidator(spell_words)
    return BeforeValidator(get_options(VideoOptions)[name].respell)


def _find_font(font: str) -> str:
    """Return the ID of an upload or the name of an installed font. A path would be that of a file of the server."""
    if re.fullmatch(_UPLOAD, font):
        return font
    for name in list_font_names():
        if name.casefold() == font.casefold():
            return name
    raise InputError(f"title_font={font}: no such font; use a name from /v1/fonts, or upload the file")


def _to_plain(default: object, option: Option) -> object:
    return default if is_given(default) else option.kind(default)


def refuse_unknown_parameters(request: Request) -> None:
    """Refuse a query parameter that the route does not have, which may be a misspelled one."""
    known = _list_parameters(request.scope["route"].dependant)
    for name in request.query_params:
        if name not in known:
            known_names = f"use {', '.join(known)}" if known else "leave it out"
            detail = f"{name}: no such parameter{suggestion(name, known)}; {known_names}"
            raise HTTPException(status.HTTP_422_UNPROCESSABLE_CONTENT, detail)


def _list_parameters(dependant: Dependant) -> list[str]:
    own = [parameter.alias for parameter in dependant.query_params]
    return own + [name for other in dependant.dependencies for name in _list_parameters(other)]


def _parameter_type(name: str, option: Option) -> object:
    """Return the type of an option in a query, with its range."""
    if name == "background":  # never a path, which would be that of a file of the server
        description = f"{option.description}; {UPLOADED}:ID for an uploaded file"
        return Annotated[str, Query(pattern=f"^({BUILT_IN_BACKGROUNDS}|{_UPLOAD})$", description=description)]
    if name == "behind":
        description = f"{option.description}: {UPLOADED}:ID of an uploaded file"
        return Annotated[str | None, Query(pattern=f"^{_UPLOAD}$", description=description)]
    if name == "title_font":
        description = f"font of the title: a name from /v1/fonts, or {UPLOADED}:ID of an uploaded file"
        return Annotated[str | None, Query(max_length=_MAX_FONT_NAME, description=description)]
    if option.kind is str and option.parse:
        length = MAX_TITLE if name == "title" else _MAX_TEXT
        return Annotated[str | None, Query(max_length=length, description=option.description)]
    if option.kind is tuple:
        return Annotated[Sequence[str], Query(max_length=MAX_ID, description=option.description)]
    if option.choices:
        return Annotated[Literal[option.choices], Query(description=option.description)]
    limits: dict[str, Any] = {}
    if option.minimum is not None:
        limits["gt" if option.is_exclusive else "ge"] = option.minimum
    if option.maximum is not None:
        limits["lt" if option.is_exclusive else "le"] = option.maximum
    if option.kind is float:
        rounding = WrapValidator(lambda text, parse: parse(round(parse(text), 2)))  # each value has a file of its own
        return Annotated[float, Field(**limits), rounding, Query(description=option.description)]
    return Annotated[option.kind, Query(description=option.description, **limits)]
