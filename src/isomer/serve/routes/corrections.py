"""Corrections as clients send them: JSON, checked before it is stored."""

from typing import Annotated, Any

from fastapi import HTTPException, Request, status
from pydantic import BaseModel, ConfigDict, Field, ValidationError, model_validator
from pydantic_core import PydanticCustomError

from isomer.errors import reword_pydantic
from isomer.media.annotations.rle import decompress_counts
from isomer.serve.options import Limits
from isomer.serve.routes.upload import receive_bytes

_MAX_POINTS = 64
_MAX_STROKE_POINTS = 1024
_MAX_MASK_SIDE = 4096  # pixels
_MAX_BYTES = 2**18

_Fraction = Annotated[float, Field(ge=0, le=1)]
_Index = Annotated[int, Field(ge=0)]
_Side = Annotated[int, Field(ge=1, le=_MAX_MASK_SIDE)]
_Points = Annotated[list[tuple[_Fraction, _Fraction]], Field(max_length=_MAX_POINTS)]


class Brush(BaseModel):
    """A stroke of a round brush."""

    model_config = ConfigDict(extra="forbid", strict=True)

    points: list[tuple[_Fraction, _Fraction]] = Field(min_length=1, max_length=_MAX_STROKE_POINTS)
    radius: float = Field(gt=0, le=0.5, description="as a fraction of the frame's height")
    erase: bool = False


class RunLengths(BaseModel):
    """A mask as in COCO: its height and width, and compressed run lengths."""

    model_config = ConfigDict(extra="forbid", strict=True)

    size: tuple[_Side, _Side]
    counts: str

    @model_validator(mode="after")
    def _check_counts(self) -> RunLengths:
        counts = decompress_counts(self.counts)
        if min(counts, default=0) < 0 or sum(counts) != self.size[0] * self.size[1]:
            raise PydanticCustomError("counts", "its counts must add up to its size")
        return self


class MaskColor(BaseModel):
    """The pixels of a mask that have one color."""

    model_config = ConfigDict(extra="forbid", strict=True)

    mask: RunLengths
    number: Annotated[int, Field(ge=1, le=255)] | None = Field(None, description="ID that the color stands for")


class CorrectionRequest(BaseModel):
    """A correction of one frame; see `isomer.objects.corrections`."""

    model_config = ConfigDict(extra="forbid", strict=True)

    frame: int = Field(ge=0, description="index of the frame")
    add: _Points = Field([], description="points x, y on what is missing, as fractions of width and height")
    remove: _Points = Field([], description="points x, y on what is too much")
    box: tuple[_Fraction, _Fraction, _Fraction, _Fraction] | None = Field(
        None, description="box around the whole object: x, y, width and height as fractions"
    )
    mask: RunLengths | None = Field(None, description="whole mask of the object")
    mask_colors: list[MaskColor] = Field([], max_length=255, description="the pixels of `mask` by their colors")
    brush: Brush | None = Field(None, description="stroke that adds or erases what it covers")
    number: Annotated[int, Field(ge=1, le=255)] | None = Field(
        None, description="ID of the object (default: the nearest)"
    )
    new_object: bool = Field(False, description="add a new object, and leave the others; the job lists its `number`")
    select: bool = Field(False, description="give the thing at the one point to add an ID of its own")
    meaning: int = Field(0, ge=0, le=255, description="which of the `meanings` of the point, counted round")
    redraw: bool = Field(False, description="track the object through its shot again; needs no points")
    start: _Index | None = Field(None, description="first frame that it may change (default: where the flaw begins)")
    end: _Index | None = Field(None, description="last frame that it may change (default: where the flaw ends)")
    for_cover: bool = Field(False, description="made for a result that hides objects; no other correction uncovers")
    # A client may send a correction from a project file, which can have these keys.
    holds: bool = Field(True, exclude=True, description="has no effect")
    follows: bool = Field(True, exclude=True, description="has no effect")
    detail: bool = Field(True, exclude=True, description="has no effect")

    @model_validator(mode="after")
    def _check_content(self) -> CorrectionRequest:
        if not (self.add or self.remove or self.box or self.mask or self.brush or self.redraw):
            raise PydanticCustomError("empty", "empty; give points to add or to remove, or a box")
        if self.brush and (self.add or self.remove or self.box or self.mask):
            raise PydanticCustomError("brush", "a brush comes alone; send the rest as another correction")
        if any(self.mask is None or color.mask.size != self.mask.size for color in self.mask_colors):
            raise PydanticCustomError("colors", "mask_colors need a mask of their size; send it with them")
        if self.new_object and (self.number or self.redraw or self.remove or (self.brush and self.brush.erase)):
            raise PydanticCustomError("new", "new_object only adds; send points to add, a box, a mask or a brush")
        of_selection = {"frame", "add", "select", "meaning", "start", "end", "for_cover"}
        others = self.model_dump(exclude_defaults=True).keys() - of_selection
        if self.select and not self.number and (len(self.add) != 1 or others):
            raise PydanticCustomError("select", "select takes one point to add; send the rest as another correction")
        if not (self.start or 0) <= self.frame <= (self.frame if self.end is None else self.end):
            raise PydanticCustomError("range", "its start and end must include its frame")
        if self.box is not None:
            x, y, width, height = self.box
            if not (width > 0 and height > 0 and x + width <= 1 and y + height <= 1):
                raise PydanticCustomError("box", "its box must be within the frame; give x, y, width and height")
        return self


class RangeRequest(BaseModel):
    """New limits of a correction. One that is left out stays; with null, the correction lasts as long as the flaw."""

    model_config = ConfigDict(extra="forbid", strict=True)

    start: _Index | None = Field(None, description="first frame that it may change")
    end: _Index | None = Field(None, description="last frame that it may change")


async def receive_correction(request: Request, limits: Limits) -> dict[str, Any]:
    """Return the correction in a request, as `Correction.from_dict` takes it but for `new_object`."""
    return (await _receive(CorrectionRequest, request, limits)).model_dump(mode="json", exclude_defaults=True)


async def receive_range(request: Request, limits: Limits) -> dict[str, int | None]:
    """Return those of `start` and `end` that a request has."""
    return (await _receive(RangeRequest, request, limits)).model_dump(exclude_unset=True)


async def _receive(model: type[BaseModel], request: Request, limits: Limits) -> BaseModel:
    content = await receive_bytes(request, _MAX_BYTES, limits)
    try:
        return model.model_validate_json(content)
    except ValidationError as error:
        first = error.errors()[0]
        if first["type"] == "json_invalid":
            detail = f"not JSON ({first['ctx']['error']}); send a correction"
            raise HTTPException(status.HTTP_400_BAD_REQUEST, detail) from error
        where = ".".join(map(str, first["loc"])) or "correction"
        detail = f"{where}: {reword_pydantic(first['msg'])}"
        raise HTTPException(status.HTTP_422_UNPROCESSABLE_CONTENT, detail) from error


def describe_correction() -> dict[str, Any]:
    """Return the JSON schema of a correction, without references, which would not hold inside the API's description."""
    schema = CorrectionRequest.model_json_schema()
    definitions = schema.pop("$defs")
    for name, model in (("mask", RunLengths), ("brush", Brush)):
        schema["properties"][name]["anyOf"][0] = definitions[model.__name__]
    definitions["MaskColor"]["properties"]["mask"] = definitions["RunLengths"]
    schema["properties"]["mask_colors"]["items"] = definitions["MaskColor"]
    return schema
