"""Tasks about single frames of a finished job, too quick to be stored or to wait for a download."""

import base64
import os
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.cover_results import CoverResults
from isomer.corrections.layers import Layers
from isomer.masks import window_box, window_fractions, window_size
from isomer.media import RenderOptions
from isomer.media.frame import read_frames
from isomer.media.images.files import encode_image
from isomer.media.writing.still import find_formats
from isomer.objects.geometry import Point, cell_at
from isomer.options import VideoOptions
from isomer.pipeline.outputs import refine_results, select_maps
from isomer.pipeline.titles import find_title
from isomer.pipeline.writing import write_results
from isomer.serve.options import Limits
from isomer.serve.workers.preview import encode_picture, open_preview, preview_size, read_preview_frame, start_rendering
from isomer.serve.workers.search import open_results
from isomer.serve.workers.source import open_upload, read_crop
from isomer.serve.workers.stickers import draw_sticker, plan_sticker
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.storage.stored_parts import EDGES
from isomer.system.files import discard

_THUMBNAIL_HEIGHT = 72  # pixels


def render_picture(folder: Path, limits: Limits, position: int, options: VideoOptions) -> bytes:
    """Return a picture of the preview with the masks as they are now, JPEG."""
    render = start_rendering(open_results(folder, options), options)
    return encode_picture(render(read_preview_frame(folder, position), position))


def render_frame(folder: Path, limits: Limits, position: int, options: VideoOptions) -> bytes:
    """Return a frame as the one format of some options has it, as an image of their `frame_type`."""
    options = replace(options, crop=read_crop(folder))
    results = _open_for_frames(folder, options)
    if options.is_sticker:
        return encode_image(draw_sticker(open_upload(folder, limits), results, options, position))
    options = replace(options, frame=position)
    [output] = find_formats(options).values()
    source = open_upload(folder, limits, image16=output.needs_image16)
    # Not named as the scratch folders of results, which are swept whenever one of those is finished.
    with TemporaryDirectory(dir=folder, prefix=".frame-", ignore_cleanup_errors=True) as scratch:
        path = Path(scratch, output.suffix)
        read = partial(refine_results, keeps_network=True)  # a frame without an object is no error here
        write_results(source, results, options, [(output, path)], source, read=read)
        return path.read_bytes()


def _open_for_frames(folder: Path, options: VideoOptions) -> Results:
    """Open the results of a job. They keep the edges of the last frame, because users try many looks on one."""
    results = open_results(folder, options)
    results.edges_folder = folder / "paused"
    for older in sorted(results.edges_folder.glob(f"{EDGES}-*"), key=os.path.getmtime)[:-1]:
        discard(older)
    return results


def arrange_title(folder: Path, limits: Limits, options: VideoOptions) -> dict[str, Any]:
    """Return the title of some options at the size of the preview, as `result_routes.TitleLayout`."""
    source, results = open_upload(folder, limits), _open_for_frames(folder, options)
    scale, sides = np.divide(preview_size(source), source.size), source.size
    title, picture = find_title(source, results, options)
    if not (title.color or options.messenger):  # whose stickers have no background
        [frame], values = read_frames(source, 0, 1), select_maps(results, options)[0]
        alpha = np.asarray(cv2.resize(values, source.size)[picture], np.uint8)
        pixels = frame.crop(picture).image
        background = RenderOptions.from_options(options, source).background.render(pixels, 0.0, alpha)
        if background is not None:
            title.choose_color([background], None, alpha)
    if options.is_sticker:
        sticker = plan_sticker(source, results, options)
        assert sticker.options.title
        color, title, sides = title.color, sticker.options.title, sticker.source.size
        title.color, picture, scale = color, np.s_[0 : sides[1], 0 : sides[0]], np.ones(2)
    size, box, image = title.draw(window_size(picture), (scale[0], scale[1]), title.color)
    png = encode_image(np.asarray(cv2.cvtColor(image, cv2.COLOR_mRGBA2RGBA), np.uint8))
    return {
        "size": round(100 * size, 2),
        "color": f"#{bytes(title.color or (255, 255, 255)).hex()}",
        "box": ((box / np.tile(scale, 2) + (*window_box(picture)[:2], 0, 0)) / (sides * 2)).tolist(),
        "picture": window_fractions(picture, sides),
        "image": f"data:image/png;base64,{base64.b64encode(png).decode()}",
    }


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
