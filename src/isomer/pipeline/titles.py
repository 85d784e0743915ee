"""Place a title by the results of a video, before any frame is drawn."""

from dataclasses import replace

from isomer.masks import Window, intersect_windows
from isomer.media import RenderOptions
from isomer.media.drawing.titles.title import Title
from isomer.media.frame import FrameSource
from isomer.media.writing.title_pass import choose_picture, place_title
from isomer.options import VideoOptions
from isomer.pipeline.outputs import select_maps
from isomer.pipeline.viewports import plan_viewports
from isomer.storage import Results


def fix_title(source: FrameSource, results: Results, options: VideoOptions) -> VideoOptions:
    """Return options with the size and the place that `find_title` gives their title; a sticker has its own."""
    if options.title is None or options.is_sticker:
        return options
    title, _ = find_title(source, results, options)
    assert title.place
    return replace(
        options, title_size=title.size, title_place=options.title_place or f"{title.place.x},{title.place.y}"
    )


def find_title(source: FrameSource, results: Results, options: VideoOptions) -> tuple[Title, Window]:
    """Return the title of some options, placed, and the part of a frame for which it is laid out."""
    render_options, maps = RenderOptions.from_options(options, source), select_maps(results, options)
    pictures = results.pictures
    if options.aspect is not None and not options.hiding:
        pairs = zip(plan_viewports(source, results, options, results.shots).values(), pictures, strict=True)
        pictures = [intersect_windows(viewport, picture or viewport) for viewport, picture in pairs]
    place_title(render_options, source.size, pictures, maps.__getitem__, results.cuts)
    assert render_options.title
    return render_options.title, choose_picture(pictures, source.size)
