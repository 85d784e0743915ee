"""Rendering of the images that outputs show, from a segmented frame.

All functions return uint8 images of the frame's size: gray [H, W], RGB [H, W, 3] or RGBA with straight alpha [H, W, 4].
Those that end in 16 return uint16 if the frame has `load_image16`.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.frame import Pixels, Source, pixel_aspect
from isomer.media.images.color import ColorSpace, from_sdr
from isomer.media.images.decoded import YUVImage
from isomer.media.images.yuv import Planes
from isomer.media.labels import LabelMap, extend_labels
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.background import Background, open_background
from isomer.media.writing.foreground import cut_out, place_over
from isomer.media.writing.overlay import draw_object_overlay, draw_overlay, draw_planes, tint_mask, tint_objects
from isomer.options import MaskAdjustments, VideoOptions
from isomer.spool import probability_to_uint8


@dataclass(frozen=True)
class RenderOptions(MaskAdjustments):
    """How masks and frames are rendered; `isomer.options.MaskAdjustments` has the other options."""

    # background of composites
    background: Background = open_background(VideoOptions.background, VideoOptions.fit)  # noqa: RUF009
    # whether colors are multiplied by alpha, in formats with this choice
    premultiplied: bool = VideoOptions.premultiplied

    @classmethod
    def from_options(cls, options: VideoOptions, source: Source) -> RenderOptions:
        """Return the render options for the frames of a source.

        Raises:
            InputError: The background cannot be read.
        """
        background = open_background(options.background, options.fit, pixel_aspect(source), options.max_pixels)
        return cls(**options.as_dict(MaskAdjustments), background=background, premultiplied=options.premultiplied)


DEFAULT_RENDER_OPTIONS = RenderOptions()

Renderer = Callable[[SegmentedFrame, RenderOptions], Pixels]
"""Function that renders the image of a segmented frame."""


def render_mask(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the mask: 255 on the object, 0 elsewhere."""
    return _adjust(_to_uint8(frame.mask(options.threshold)), options)


def render_labels(frame: SegmentedFrame, options: RenderOptions) -> LabelMap:
    """Return the label map."""
    labels = frame.label_map(options.threshold)
    mask = _to_uint8(labels > 0)
    adjusted = _adjust(mask, options)
    return labels if adjusted is mask else np.asarray(cv2.copyTo(extend_labels(labels), adjusted), np.uint8)


def render_probabilities(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return 255 times the probability, rounded."""
    return probability_to_uint8(frame.probability)


def render_labels_and_probabilities(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return label map and probabilities as [H, W, 2]."""
    return np.dstack((render_labels(frame, options), render_probabilities(frame, options)))


def render_matte(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the alpha channel: that of the object times that of the input."""
    alpha = _render_object_alpha(frame, options)
    if frame.input_alpha is None:
        return alpha
    return np.asarray(cv2.multiply(alpha, frame.input_alpha, scale=1 / 255), np.uint8)


def _render_object_alpha(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    adjusted = _adjust(frame.alpha_values(options.threshold), options)
    if options.feather:
        adjusted = np.asarray(cv2.GaussianBlur(adjusted, (0, 0), options.feather / 2), np.uint8)
    return adjusted


def render_cutout(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the object as RGBA; transparent pixels far from it are black, which compresses well."""
    return _cut_out(frame, options, frame.image)


def render_cutout16(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the same with all bits of the source, in its color space."""
    image = frame.image if frame.load_image16 is None else frame.load_image16().image
    return _cut_out(frame, options, image)


def _cut_out(frame: SegmentedFrame, options: RenderOptions, image: Pixels) -> Pixels:
    alpha = _render_object_alpha(frame, options)
    cutout = np.asarray(cv2.cvtColor(cut_out([np.ascontiguousarray(image)], alpha)[0], cv2.COLOR_RGB2RGBA), image.dtype)
    cv2.insertChannel(alpha * image.dtype.type(np.iinfo(image.dtype).max // 255), cutout, 3)
    if frame.input_alpha is not None:  # afterward, because no background has to be removed from the input's colors
        cutout[..., 3] = np.rint(cutout[..., 3] * (frame.input_alpha / np.float32(255)))
    return cutout


def premultiply(render: Renderer) -> Renderer:
    """Return a renderer whose colors are multiplied by alpha."""

    def render_premultiplied(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
        image = render(frame, options)
        white = np.iinfo(image.dtype).max
        alpha = cv2.cvtColor(cv2.extractChannel(image, 3), cv2.COLOR_GRAY2RGBA)  # its fourth channel is white
        return np.asarray(cv2.multiply(image, alpha, scale=1 / white), image.dtype)

    return render_premultiplied


def render_composite(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the object over the background as RGB, or as RGBA if the background is transparent."""
    return _render_over_background(frame, options, frame.image, ColorSpace())


def render_composite16(frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Return the same with all bits of the source, in its color space."""
    if frame.load_image16 is None:
        return render_composite(frame, options)
    return _render_over_background(frame, options, *frame.load_image16())


def _render_over_background(
    frame: SegmentedFrame, options: RenderOptions, image: Pixels, color_space: ColorSpace
) -> Pixels:
    alpha = render_matte(frame, options)
    background = options.background.render(image, frame.time, alpha)
    if background is None:
        return _cut_out(frame, options, image)
    background = background if background.dtype == image.dtype else from_sdr(background, color_space)
    return place_over([np.ascontiguousarray(image)], alpha, [np.ascontiguousarray(background)])[0]


def render_overlay(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the frame with each object tinted and outlined, and the rest dimmed."""
    if frame.labels is None:
        return draw_overlay(frame.image, render_mask(frame, options))
    return draw_object_overlay(frame.image, render_labels(frame, options))


def _render_cutout_planes(frame: SegmentedFrame, options: RenderOptions, image: Planes) -> Planes:
    alpha = _render_object_alpha(frame, options)
    return [*cut_out(image, alpha, black=(16, 128, 128)), alpha]


def _render_composite_planes(frame: SegmentedFrame, options: RenderOptions, image: Planes) -> Planes:
    alpha = _render_object_alpha(frame, options)
    return place_over(image, alpha, options.background.render_planes(image, frame.time, alpha))


def _render_overlay_planes(frame: SegmentedFrame, options: RenderOptions, image: Planes) -> Planes:
    if frame.labels is None:
        return draw_planes(image, tint_mask(render_mask(frame, options)))
    return draw_planes(image, tint_objects(render_labels(frame, options)))


_PLANE_RENDERERS = {
    render_cutout: _render_cutout_planes,
    render_composite: _render_composite_planes,
    render_overlay: _render_overlay_planes,
}


def render_planes(render: Renderer, frame: SegmentedFrame, options: RenderOptions) -> Planes | Pixels:
    """Return the image of a renderer, but as planes if the frame has some: then it is never converted to RGB."""
    image = frame.decoded
    if isinstance(image, YUVImage) and render in _PLANE_RENDERERS and frame.input_alpha is None:
        return _PLANE_RENDERERS[render](frame, options, image.to_planes())
    return render(frame, options)


def _to_uint8(mask: NDArray[np.bool_]) -> NDArray[np.uint8]:
    return np.asarray(mask.view(np.uint8) * np.uint8(255), np.uint8)


def _adjust(alpha: NDArray[np.uint8], options: RenderOptions) -> NDArray[np.uint8]:
    """Return an alpha channel or mask, uint8 [H, W], after the adjustments; the same array if there are none.

    Pixels that are at least half opaque belong to the object. Others belong to the region that they touch.
    """
    if options.fill_holes:
        alpha = alpha.copy()
        contours, _ = cv2.findContours((alpha > 127).view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_NONE)
        filled = cv2.drawContours(np.zeros_like(alpha), contours, -1, 255, cv2.FILLED)
        alpha[(filled > 0) & (alpha < 128)] = 255
    if options.min_area:
        _, regions = cv2.connectedComponents((alpha > 0).view(np.uint8))
        areas = np.bincount(regions[alpha > 127], minlength=int(regions.max()) + 1)
        alpha = np.where((areas < options.min_area)[regions], np.uint8(0), alpha)
    if options.grow:
        alpha = np.asarray(cv2.dilate(alpha, _disc(options.grow)), np.uint8)
    if options.shrink:
        alpha = np.asarray(cv2.erode(alpha, _disc(options.shrink)), np.uint8)
    return alpha


def _disc(radius: int) -> NDArray[np.uint8]:
    offsets = np.square(np.arange(-radius, radius + 1))
    return np.asarray(offsets[:, None] + offsets <= radius * (radius + 1), np.uint8)
