"""The viewport: the part of each frame that outputs of another shape show."""

from dataclasses import replace

from isomer.masks import intersect_windows, locate_window
from isomer.media.drawing.rendering import Renderer, RenderOptions, adjust_alpha
from isomer.media.drawing.untouched import crop_layer
from isomer.media.frame import Pixels
from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.options import MaskAdjustments


def render_viewport(render: Renderer, has_layers: bool, frame: SegmentedFrame, options: RenderOptions) -> Pixels:
    """Render the viewport of a frame; `has_layers` tells whether the image has an alpha or a background.

    A title, a new background and a moved object are laid out in the viewport. All else is a part of the whole image,
    so a cover hides exactly what it hides without a viewport.
    """
    if frame.viewport is None:
        return render(frame, options)
    is_laid_out = options.title or options.behind or options.placement or options.background.path
    if has_layers and is_laid_out and not options.hides_object:
        return render(*_crop_frame(frame, options))
    image = render(frame, options)
    if isinstance(image, list):  # the planes of YUV
        return [plane.copy() for plane in crop_layer(image, frame.viewport)]
    return image[frame.viewport].copy()


def _crop_frame(frame: SegmentedFrame, options: RenderOptions) -> tuple[SegmentedFrame, RenderOptions]:
    """Return the viewport as a frame, and the options for it. Holes and areas are those of the whole mask."""
    assert frame.viewport
    viewport = frame.viewport
    alpha = SoftAlpha(adjust_alpha(frame.alpha_values(options.threshold), options)[viewport].copy())
    part = SegmentedFrame.from_frame(frame.crop(viewport), alpha, alpha=alpha)  # type: ignore[arg-type]
    if frame.picture and (inside := intersect_windows(frame.picture, viewport)) and inside != viewport:
        part = part.replace(picture=locate_window(inside, viewport))
    boxes = [
        locate_window(inside, viewport) for box in options.untouched if (inside := intersect_windows(box, viewport))
    ]
    adjusted = replace(options, **vars(MaskAdjustments(feather=options.feather)))
    background = options.background.as_cover(0, frame.size)  # a blur stays as strong as in the whole frame
    if options.blending:
        options.blending.follow(frame)
    return part.replace(starts_shot=frame.starts_shot), replace(adjusted, untouched=boxes, background=background)
