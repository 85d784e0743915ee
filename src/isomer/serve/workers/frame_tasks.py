"""Tasks about single frames of a finished job, too quick to be stored or to wait for a download."""

import base64
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import window_box, window_fractions, window_size
from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame
from isomer.media.drawing.cover import COVER_CONTEXT, NeighborCover
from isomer.media.drawing.titles.title import Title
from isomer.media.frame import Source, read_frames
from isomer.media.images.files import encode_image
from isomer.media.writing.title_pass import choose_picture, place_title
from isomer.objects.geometry import Point, cell_at
from isomer.options import VideoOptions
from isomer.pipeline.editing.layers import Layers
from isomer.pipeline.outputs import refine_results, select_maps
from isomer.pipeline.results import Results
from isomer.pipeline.results.cover_results import CoverResults
from isomer.pipeline.results.job import job_results
from isomer.serve.options import Limits
from isomer.serve.workers.preview import encode_picture, open_preview, preview_size, read_preview_frame, start_rendering
from isomer.serve.workers.search import open_results
from isomer.serve.workers.source import open_upload, read_crop

_THUMBNAIL_HEIGHT = 72  # pixels


def render_picture(folder: Path, limits: Limits, position: int, options: VideoOptions) -> bytes:
    """Return a picture of the preview with the masks as they are now, JPEG."""
    render = start_rendering(open_results(folder, options), options)
    return encode_picture(render(read_preview_frame(folder, position), position))


def render_cutout(folder: Path, limits: Limits, position: int, options: VideoOptions) -> bytes:
    """Return a frame as in the output format `cutouts`, PNG."""
    [frame], render_options = _read_near(folder, limits, position, 0, options)
    return encode_image(OUTPUT_FORMATS["cutouts"].render(frame, render_options))


def render_hidden(folder: Path, limits: Limits, position: int, options: VideoOptions) -> bytes:
    """Return a frame of the output format `composites`, for options that hide the objects, PNG."""
    frames, render_options = _read_near(folder, limits, position, COVER_CONTEXT, options)
    cover = NeighborCover(options.threshold)
    covered = [*chain.from_iterable(map(cover.add, frames)), *cover.flush()]
    [frame] = (frame for frame in covered if frame.index == position)
    return encode_image(OUTPUT_FORMATS["composites"].render(frame, render_options))


def _read_near(
    folder: Path, limits: Limits, position: int, reach: int, options: VideoOptions
) -> tuple[Iterator[SegmentedFrame], RenderOptions]:
    """Return the frames within `reach` of a position, and the options to render them."""
    source, results = open_upload(folder, limits), open_results(folder, options)
    positions = range(max(position - reach, 0), min(position + reach + 1, len(results)))
    cropped = replace(options, crop=read_crop(folder))
    frames = refine_results(source, results, cropped, keeps_network=True, positions=positions)
    return frames, RenderOptions.from_options(fix_title(source, results, options), source)


def arrange_title(folder: Path, limits: Limits, options: VideoOptions) -> dict[str, Any]:
    """Return the title of some options at the size of the preview, as `result_routes.TitleLayout`."""
    source, results = open_upload(folder, limits), open_results(folder, options)
    scale = np.divide(preview_size(source), source.size)
    picture = choose_picture(results.pictures, source.size)
    title = _place_title(source, results, options)
    if not title.color:
        [frame], values = read_frames(source, 0, 1), select_maps(results, options)[0]
        alpha = np.asarray(cv2.resize(values, source.size)[picture], np.uint8)
        pixels = frame.crop(picture).image
        background = RenderOptions.from_options(options, source).background.render(pixels, 0.0, alpha)
        if background is not None:
            title.choose_color([background], None, alpha)
    size, box, image = title.draw(window_size(picture), (scale[0], scale[1]), title.color)
    png = encode_image(np.asarray(cv2.cvtColor(image, cv2.COLOR_mRGBA2RGBA), np.uint8))
    return {
        "size": round(100 * size, 2),
        "color": f"#{bytes(title.color or (255, 255, 255)).hex()}",
        "box": ((box / np.tile(scale, 2) + (*window_box(picture)[:2], 0, 0)) / (source.size * 2)).tolist(),
        "picture": window_fractions(picture, source.size),
        "image": f"data:image/png;base64,{base64.b64encode(png).decode()}",
    }


def fix_title(source: Source, results: Results, options: VideoOptions) -> VideoOptions:
    """Return options with the size and the place that `arrange_title` gives their title; a sticker has its own."""
    if options.title is None or options.is_sticker:
        return options
    title = _place_title(source, results, options)
    assert title.place
    return replace(
        options, title_size=title.size, title_place=options.title_place or f"{title.place.x},{title.place.y}"
    )


def _place_title(source: Source, results: Results, options: VideoOptions) -> Title:
    render_options, maps = RenderOptions.from_options(options, source), select_maps(results, options)
    place_title(render_options, source.size, results.pictures, maps.__getitem__, results.cuts)
    assert render_options.title
    return render_options.title


def find_object(folder: Path, limits: Limits, position: int, point: Point, is_for_cover: bool) -> int | None:
    """Return the ID of the object whose mask has a point, or None."""
    results = Results.open(job_results(folder))
    results = CoverResults(results) if is_for_cover else results
    shape = results.maps[position].shape
    layers, cell = Layers(results, position, shape), cell_at(point, shape)
    return int(layers.owners[cell] * layers.mask[cell]) or None


def render_thumbnails(folder: Path, limits: Limits, count: int) -> list[dict[str, Any]]:
    """Return small images of evenly spaced frames, as `isomer.serve.routes.result_routes.Thumbnail`."""
    preview, thumbnails = open_preview(folder), []
    for frame in preview.frames({(2 * number + 1) * len(preview) // (2 * count) for number in range(count)}):
        height, width = frame.image.shape[:2]
        size = max(1, round(width * _THUMBNAIL_HEIGHT / height)), _THUMBNAIL_HEIGHT
        image = np.asarray(cv2.resize(frame.image, size, interpolation=cv2.INTER_AREA), np.uint8)
        thumbnails.append({"frame": frame.index, "image": to_data_url(image)})
    return thumbnails


def to_data_url(image: NDArray[np.uint8]) -> str:
    """Return an RGB image as the URL of a JPEG."""
    return f"data:image/jpeg;base64,{base64.b64encode(encode_image(image, '.jpg')).decode()}"
