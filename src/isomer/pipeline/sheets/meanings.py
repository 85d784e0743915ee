"""A sheet of what a click may mean: each meaning in the source, and the cutout that it would leave."""

import warnings
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.parts import grow
from isomer.media.frame import seek_frames
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline.projects import OpenProject
from isomer.pipeline.sheets.pictures import Grid, Picture, View, find_marked
from isomer.pipeline.store import open_session


class MeaningSheet(NamedTuple):
    """The meanings of a click, numbered from 1."""

    image: Picture  # uint8 RGB [H, W, 3]
    areas: list[int]  # of the meanings, in pixels of the frame


def draw_meaning_sheet(opened: OpenProject, click: Correction, options: VideoOptions, without: int = 0) -> MeaningSheet:
    """Draw the meanings of a correction with one point. The project stays as it is.

    Args:
        opened: The project.
        click: The correction.
        options: Options of the hardware.
        without: Number of a correction that the click would replace; 0 for none.
    """
    [(x, y)], adds = click.add + click.remove, bool(click.add)
    with (
        opened.results.copy() as results,
        open_session(opened.frames, results, opened.project.with_quality(options)) as session,
    ):
        if without:
            session.delete(without)
        masks = session.list_meanings(
            click.frame, x, y, remove=not adds, select=click.select, for_cover=click.for_cover
        )
        values, threshold = results.main_maps[results.position_of(click.frame)], results.threshold
    image = next(seek_frames(opened.frames, click.frame)).image
    cutout = _enlarge(values, image) >= 255 * threshold
    regions = [_enlarge(mask * np.uint8(255), image) > 127 for mask in masks]
    captions = [f"meaning {number}" for number in range(1, len(regions) + 1)]
    areas = [int(np.count_nonzero(region)) for region in regions]
    if not regions:  # the sheet then shows where the point is
        nothing = f"nothing to {'add' if adds else 'remove'}"
        warnings.warn(f"frame {click.frame}: there is {nothing} at this point; click on the flaw", stacklevel=2)
        regions, captions = [np.zeros_like(cutout)], [nothing]
    grid = Grid.fit(len(regions), group_size=2)
    # The smaller meanings share a view, so that they can be compared.
    least = sorted(regions, key=np.count_nonzero)[len(regions) // 2] | find_marked([click], cutout.shape)
    rim = len(image) / len(values)  # by which two outlines of one thing differ, in pixels
    groups = []
    for region, caption in zip(regions, captions, strict=True):
        view = View(region | least, grid.side)
        source = view.show(image)
        view.draw_region(source, region, adds)
        view.draw_marks(source, click)
        result = cutout | region if adds else cutout & ~grow(region, rim)
        groups.append({caption: source, "result": view.show_cutout(image, result * np.uint8(255))})
    return MeaningSheet(grid.draw(groups), areas)


def _enlarge(values: NDArray[np.uint8], image: Picture) -> NDArray[np.uint8]:
    """Return a map at the size of an image."""
    return np.asarray(cv2.resize(values, image.shape[1::-1], interpolation=cv2.INTER_LINEAR), np.uint8)
