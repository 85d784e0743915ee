"""Rendering of the images that outputs show, from a segmented frame.

All functions return uint8 images of the frame's size: gray [H, W], RGB [H, W, 3] or RGBA with straight alpha [H, W, 4].
Those that end in 16 return uint16 if the frame has `load_image16`. In a frame with bars, they draw in its picture.
"""

from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from fractions import Fraction
from functools import reduce

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Window, create_disc, label_mask, probability_to_uint8
from isomer.media.bars import has_blurred_bars
from isomer.media.drawing.background import (
    Background,
    Canvas,
    ImageBackground,
    LensBackground,
    OriginalBackground,
    VideoBackground,
    open_background,
    open_behind,
)
from isomer.media.drawing.blending import Blending
from isomer.media.drawing.cover import measure_cover, render_cover
from isomer.media.drawing.foreground import Layer, cut_out, place_over
from isomer.media.drawing.layers import AlphaLayer, blend, draw_outline, stack
from isomer.media.drawing.overlay import draw_planes, draw_rgb, tint_mask, tint_objects
from isomer.media.drawing.placement import ObjectAligner, Placement, move_frame
from isomer.media.drawing.titles.title import Title
from isomer.media.drawing.untouched import crop_layer, draw_in_picture, erase_boxes, restore_parts
from isomer.media.frame import Pixels, Source, pixel_aspect
from isomer.media.images.color import ColorSpace, from_sdr
from isomer.media.images.decoded import YUVImage, is_even
from isomer.media.images.yuv import Planes
from isomer.media.labels import LabelMap, extend_labels
from isomer.media.reading.folder import DEFAULT_FPS
from isomer.media.segmented_frame import SegmentedFrame
from isomer.options import MaskAdjustments, VideoOptions, parse_fps
from isomer.options.colors import Outline, parse_outline
from isomer.options.messengers import Messenger
from isomer.options.option_group import is_given
from isomer.options.values import check_window, parse_box


@dataclass(frozen=True)
class RenderOptions(MaskAdjustments):
    """How masks and frames are rendered; `isomer.options.MaskAdjustments` has the other options."""

    # background of composites
    background: Background = open_background(VideoOptions.background, VideoOptions.fit)  # noqa: RUF009
    # whether colors are multiplied by alpha, in formats with this choice
    premultiplied: bool = VideoOptions.premultiplied
    _: KW_ONLY
    # whether the surroundings take the place of the object
    invert: bool = VideoOptions.invert
    # whether composites make the object unrecognizable; see `isomer.media.drawing.cover`
    hides_object: bool = False
    # the layers between the object and the background, from the back
    behind: ImageBackground | VideoBackground | None = None
    title: Title | None = None
    outline: Outline | None = None
    # gives the object the light of a new background
    blending: Blending | None = None
    # where the frame of the object lies; None if it stays as it is
    placement: Placement | None = None
    # replaces `placement` if the object has a named place and keeps its size
    aligner: ObjectAligner | None = None
    # whether the outputs are cropped to the object, and their longer side then; see `isomer.media.drawing.sticker`
    is_sticker: bool = False
    sticker_side: int | None = None
    # the messenger whose limits the sticker keeps; see `isomer.media.writing.messenger`
    messenger: Messenger | None = None
    # width of the pixels divided by their height
    aspect: Fraction = Fraction(1)
    # rows and columns of the boxes that stay as they are
    untouched: Sequence[Window] = ()
    # index of the one frame that images show; earlier ones are rendered too, because they set the color of a title
    only_index: int | None = None

    @classmethod
    def from_options(cls, options: VideoOptions, source: Source | None = None) -> RenderOptions:
        """Return the render options for the frames of a source; without one, for square pixels.

        Raises:
            InputError: The background, the file behind the object or the font cannot be used, or a box is outside.
        """
        untouched = tuple(parse_box(str(box)) for box in options.untouched)
        if source:
            for box in untouched:
                check_window("untouched", box, source.size)
        fps = source.fps if source else DEFAULT_FPS
        aspect = Fraction(1) if options.is_sticker else pixel_aspect(source)
        canvas = Canvas(aspect, options.max_pixels, fps, parse_fps(str(options.fps or fps)))
        keeps_surroundings = options.has_layer_behind and not is_given(options.background)
        defocused = canvas._replace(lens=LensBackground(options.defocus, aspect) if options.defocus else None)
        background = open_background("original" if keeps_surroundings else options.background, options.fit, defocused)
        blending = Blending(options.blend / 100, background) if options.blend else None
        rim = "white" if options.is_sticker and options.outline is None else options.outline
        outline = None if rim is None else parse_outline(str(rim))
        behind_placement = Placement.from_options(options.behind_place, options.behind_size, "center")
        placement = Placement.from_options(options.object_place, options.object_size, "bottom")
        aligns_object = options.object_place and placement and placement.place.is_aligned and placement.scale == 1
        return cls(
            **options.as_dict(MaskAdjustments),
            background=background,
            premultiplied=options.premultiplied,
            invert=options.invert,
            hides_object=options.hiding is not None,
            behind=None if options.behind is None else open_behind(options.behind, canvas, behind_placement),
            title=None if options.title is None else Title(options, aspect),
            outline=None if outline and outline.width == 0 else outline,
            blending=blending,
            placement=placement,
            aligner=ObjectAligner(placement.place) if placement and aligns_object else None,
            is_sticker=options.is_sticker,
            sticker_side=options.messenger.side if options.messenger else options.sticker_side,
            messenger=options.messenger,
            aspect=aspect,
            untouched=untouched,
        )

    def for_moved_frames(self) -> RenderOptions:
        """Return the options for the frames of `move_frame`, whose alpha has been adjusted and moved already."""
        unmoved = replace(self, placement=None, aligner=None, is_sticker=False)
        return replace(unmoved, **vars(MaskAdjustments()), invert=False, hides_object=False, untouched=())


DEFAULT_RENDER_OPTIONS = RenderOptions()

type Renderer = Callable[[SegmentedFrame, RenderOptions], Pixels]
"""Function that renders the image of a segmented frame."""
type _ImageReader = Callable[[SegmentedFrame], tuple[Layer, ColorSpace]]


def render_mask(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the mask: 255 on the object, 0 elsewhere."""
    mask = _adjust_mask(_to_uint8(frame.mask(options.threshold)), frame, options)
    return _invert(mask, frame) if options.invert else mask


def render_labels(frame: SegmentedFrame, options: RenderOptions) -> LabelMap:
    """Return the label map; inverted, all that is no object is object 1."""
    labels = frame.label_map(options.threshold)
    mask = _to_uint8(labels > 0)
    adjusted = _adjust_mask(mask, frame, options)
    if options.invert:
        return (_invert(adjusted, frame) > 0).view(np.uint8)
    return labels if adjusted is mask else opencv.copy_to(extend_labels(labels), adjusted)


def render_probabilities(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return 255 times the probability, rounded."""
    values = probability_to_uint8(frame.probability)
    return _invert(values, frame) if options.invert else values


def _adjust_mask(mask: NDArray[np.uint8], frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return a mask after the adjustments; it neither grows into bars nor shrinks away from them."""
    if frame.picture is None:
        return adjust_alpha(mask, options)
    adjusted = np.array(mask, np.uint8)
    adjusted[frame.picture] = adjust_alpha(mask[frame.picture], options)
    return adjusted


def _invert(values: NDArray[np.uint8], frame: SegmentedFrame) -> NDArray[np.uint8]:
    """Return the opposite of a mask or map; bars, and what is transparent in the input, belong to neither."""
    if frame.picture:
        inverted = np.zeros_like(values)
        inverted[frame.picture] = ~values[frame.picture]
        return inverted
    return ~values if frame.input_alpha is None else np.where(frame.input_alpha > 0, ~values, np.uint8(0))


def render_labels_and_probabilities(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return label map and probabilities as [H, W, 2]."""
    return np.dstack((render_labels(frame, options), render_probabilities(frame, options)))


def render_matte(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the alpha channel: that of the object times that of the input."""

    def draw(part: SegmentedFrame, options: RenderOptions) -> Layer:
        return [_within_input(_render_alpha(part, options), part)]

    return np.asarray(_render_in_picture(draw, frame, options)[0], np.uint8)


def _render_in_picture(
    draw: Callable[[SegmentedFrame, RenderOptions], Layer],
    frame: SegmentedFrame,
    options: RenderOptions,
    new_bars: Layer | None = None,
) -> Layer:
    """Move the object to its place and call `draw`; for bars and untouched boxes, see `draw_in_picture`."""

    def move_and_draw(part: SegmentedFrame, boxes: Sequence[Window]) -> Layer:
        return draw(*_move_object(part, replace(options, untouched=boxes)))

    return draw_in_picture(move_and_draw, frame, options.threshold, options.untouched, new_bars)


def _render_layers(frame: SegmentedFrame, options: RenderOptions, read: _ImageReader, *, is_composite: bool) -> Layer:
    """Return a composite or a cutout, in the form in which `read` returns the image of a frame."""

    def draw(part: SegmentedFrame, options: RenderOptions) -> Layer:
        return (_draw_composite if is_composite else _draw_cutout)(part, options, *read(part))

    if is_composite and options.hides_object:  # the cover of a hidden object has to reach into bars and boxes
        return draw(*_move_object(frame, replace(options, untouched=()), hides_object=True))
    if is_composite and options.blending:
        options.blending.follow(frame)
    new_bars = None
    if is_composite and not options.background.is_of_frame and has_blurred_bars(frame):
        # Such bars show the old surroundings once more, so the new background spans them too.
        no_object = np.zeros(frame.size[::-1], np.uint8)
        new_bars = _render_background(options.background, frame.time, no_object, *read(frame))
    if new_bars and frame.picture:
        options = replace(options, background=_RenderedBackground(crop_layer(new_bars, frame.picture)))
    return _render_in_picture(draw, frame, options, new_bars)


@dataclass(frozen=True)
class _RenderedBackground(Background):
    """The background of one frame, already in the form of its image."""

    layer: Layer

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        return self.layer[0]

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        return [np.ascontiguousarray(plane, np.uint8) for plane in self.layer]


def _render_background(
    source: Background, time: float, excluded: NDArray[np.uint8], image: Layer, color_space: ColorSpace
) -> Layer | None:
    """Return a background with planes like those of the image; None if it is transparent."""
    if len(image) > 1:
        return list(source.render_planes(list(image), time, excluded))
    if (rgb := source.in_color_space(color_space).render(image[0], time, excluded)) is None:
        return None
    return [np.ascontiguousarray(rgb if rgb.dtype == image[0].dtype else from_sdr(rgb, color_space))]


def _read_rgb(frame: SegmentedFrame) -> tuple[Layer, ColorSpace]:
    return [np.ascontiguousarray(frame.image)], ColorSpace()


def _read_rgb16(frame: SegmentedFrame) -> tuple[Layer, ColorSpace]:
    image, color_space = frame.load_image16() if frame.load_image16 else (frame.image, ColorSpace())
    return [np.ascontiguousarray(image)], color_space


def _read_planes(frame: SegmentedFrame) -> tuple[Planes, ColorSpace]:
    assert isinstance(frame.decoded, YUVImage)
    return frame.decoded.to_planes(), ColorSpace()


def _move_object(
    frame: SegmentedFrame, options: RenderOptions, hides_object: bool = False
) -> tuple[SegmentedFrame, RenderOptions]:
    """Return the frame with its object at the place of the options, and the options for that frame."""
    if options.placement is None:
        return frame, options
    alpha, aligner = _within_input(_render_alpha(frame, options, hides_object), frame), options.aligner
    moving, alpha = erase_boxes(frame, alpha, options.untouched)  # they stay where they are
    box = aligner.find_box(frame, alpha) if aligner else options.placement.find_box(frame.size, frame.size)
    return move_frame(moving, alpha, box, frame.size), options.for_moved_frames()


def _within_input(alpha: NDArray[np.uint8], frame: SegmentedFrame) -> NDArray[np.uint8]:
    if frame.input_alpha is None:
        return alpha
    return opencv.multiply(alpha, frame.input_alpha, scale=1 / 255)


def _render_alpha(frame: SegmentedFrame, options: RenderOptions, hides_object: bool = False) -> NDArray[np.uint8]:
    """Return the alpha of the layer in front: the object or, inverted, its surroundings."""
    alpha = adjust_alpha(frame.alpha_values(options.threshold), options)
    if options.feather:
        softened = opencv.gaussian_blur(alpha, (0, 0), options.feather / 2)
        alpha = np.maximum(alpha, softened) if hides_object else softened  # which may lose thin parts
    if hides_object:
        alpha = render_cover(alpha, frame.shown)
    return ~alpha if options.invert else alpha


def _render_between(
    options: RenderOptions,
    time: float,
    alpha: NDArray[np.uint8],
    image: Layer,
    color_space: ColorSpace,
    background: Layer | None = None,
) -> AlphaLayer | None:
    """Return all that lies between the object and the background, with planes like those of the image."""
    in_planes = len(image) > 1
    layers = [options.behind.render_cutout(time, alpha.shape, in_planes)] if options.behind else []
    if title := options.title:
        if background:
            title.choose_color(background, next(iter(layers), None), alpha)
        layers.append(title.render_cutout(alpha, in_planes, title.color if background else None))
    layers += [draw_outline(alpha, options.outline, in_planes, float(options.aspect))] if options.outline else []
    if not layers:
        return None
    between = reduce(stack, layers)
    is_same_depth = between.colors[0].dtype == image[0].dtype
    return between if is_same_depth else between._replace(colors=[from_sdr(between.colors[0], color_space)])


def render_cutout(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the object as RGBA; transparent pixels far from it are black, which compresses well."""
    return _render_layers(frame, options, _read_rgb, is_composite=False)[0]


def render_cutout16(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the cutout with all bits of the source, in its color space."""
    return _render_layers(frame, options, _read_rgb16, is_composite=False)[0]


def _draw_cutout(frame: SegmentedFrame, options: RenderOptions, image: Layer, color_space: ColorSpace) -> Layer:
    """Return the object over the layers behind it: one plane of RGBA, or the planes of YUV and alpha."""
    alpha = _render_alpha(frame, options)
    # The input's alpha comes afterward, because no background has to be removed from the input's colors.
    front = AlphaLayer(cut_out(image, alpha), _within_input(alpha, frame))
    between = _render_between(options, frame.time, front.alpha, image, color_space)
    colors, alpha = stack(between, front) if between else (front.colors, alpha)
    if len(colors) > 1:
        return [*colors, alpha]
    cutout = opencv.convert_color(colors[0], cv2.COLOR_RGB2RGBA)
    cv2.insertChannel(alpha * cutout.dtype.type(np.iinfo(cutout.dtype).max // 255), cutout, 3)
    if frame.input_alpha is not None and not between:  # in all bits of the image
        cutout[..., 3] = np.rint(cutout[..., 3] * (frame.input_alpha / np.float32(255)))
    return [cutout]


def premultiply(render: Renderer) -> Renderer:
    """Return a renderer whose colors are multiplied by alpha."""

    def render_premultiplied(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
        image = render(frame, options)
        white = np.iinfo(image.dtype).max
        alpha = cv2.cvtColor(cv2.extractChannel(image, 3), cv2.COLOR_GRAY2RGBA)  # its fourth channel is white
        return opencv.multiply(image, alpha, scale=1 / white)

    return render_premultiplied


def render_composite(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the object over the background as RGB, or as RGBA if the background is transparent."""
    return _render_layers(frame, options, _read_rgb, is_composite=True)[0]


def render_composite16(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the composite with all bits of the source, in its color space."""
    return _render_layers(frame, options, _read_rgb16, is_composite=True)[0]


def _draw_composite(frame: SegmentedFrame, options: RenderOptions, image: Layer, color_space: ColorSpace) -> Layer:
    """Return the object over the layers behind it and over the background, with planes like those of the image."""
    alpha = _within_input(_render_alpha(frame, options, options.hides_object), frame)
    excluded = _find_excluded(alpha, options)
    source = options.background
    if options.hides_object:
        source = source.as_cover(measure_cover(~alpha), frame.size)
    if (background := _render_background(source, frame.time, excluded, image, color_space)) is None:
        return _draw_cutout(frame, options, image, color_space)
    between = _render_between(options, frame.time, alpha, image, color_space, background)

    def place(back: Layer) -> Layer:
        # The edge of a cover lies in the surroundings, where no colors are mixed.
        return blend(back, image, alpha) if options.hides_object else place_over(image, alpha, back)

    if isinstance(options.background, OriginalBackground):  # the frame stays exactly as it is where nothing is between
        return blend(image, place(between.colors), between.alpha) if between else image
    background = blend(background, *between) if between else background
    if options.blending:
        image = options.blending.apply(frame.index, image, color_space, alpha, background)
    return place(background)


def _find_excluded(alpha: NDArray[np.uint8], options: RenderOptions) -> NDArray[np.uint8]:
    """Return the alpha of what must not bleed into an effect; a hidden object is mixed with its surroundings."""
    if options.hides_object:
        return np.zeros_like(alpha)
    excluded = alpha.copy() if options.untouched else alpha
    for box in options.untouched:
        excluded[box] = 255
    return excluded


def render_overlay(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the frame with each object tinted and outlined, and the rest dimmed."""
    return _draw_overlay(frame, options, [frame.image])[0]


def _draw_overlay(frame: SegmentedFrame, options: RenderOptions, image: Planes) -> Layer:
    is_one = frame.labels is None or options.invert
    tints = tint_mask(render_mask(frame, options)) if is_one else tint_objects(render_labels(frame, options))
    overlay = draw_planes(image, tints) if len(image) > 1 else [draw_rgb(image[0], tints)]
    return restore_parts(overlay, frame, options.untouched)


def render_planes(render: Renderer, frame: SegmentedFrame, options: RenderOptions) -> Planes | Pixels:
    """Render a frame in its YUV planes where that is possible, which saves the conversion to RGB; else as usual."""
    is_plain = frame.input_alpha is None and options.placement is None and (not frame.picture or is_even(frame.picture))
    if isinstance(frame.decoded, YUVImage) and is_plain:
        if render is render_overlay:
            return list(_draw_overlay(frame, options, frame.decoded.to_planes()))
        if render in (render_cutout, render_composite):
            return list(_render_layers(frame, options, _read_planes, is_composite=render is render_composite))
    return render(frame, options)


def _to_uint8(mask: NDArray[np.bool_]) -> NDArray[np.uint8]:
    return np.asarray(mask.view(np.uint8) * np.uint8(255), np.uint8)


def adjust_alpha(alpha: NDArray[np.uint8], options: RenderOptions) -> NDArray[np.uint8]:
    """Return an alpha channel or mask, uint8 [H, W], after the adjustments; the same array if there are none.

    Pixels that are at least half opaque belong to the object. Others belong to the region that they touch.
    """
    if options.fill_holes:
        alpha = alpha.copy()
        contours, _ = cv2.findContours((alpha > 127).view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_NONE)
        filled = cv2.drawContours(np.zeros_like(alpha), contours, -1, 255, cv2.FILLED)
        alpha[(filled > 0) & (alpha < 128)] = 255
    if options.min_area:
        _, regions = label_mask(alpha > 0)
        areas = np.bincount(regions[alpha > 127], minlength=int(regions.max()) + 1)
        alpha = np.where((areas < options.min_area)[regions], np.uint8(0), alpha)
    if options.grow:
        alpha = opencv.dilate(alpha, create_disc(options.grow))
    if options.shrink:
        alpha = opencv.erode(alpha, create_disc(options.shrink))
    return alpha
