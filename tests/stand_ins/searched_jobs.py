"""A stand-in for the worker that segments a job, which also leaves a finished search for people."""

from pathlib import Path

import numpy as np

from isomer.media import Frame
from isomer.options import VideoOptions
from isomer.pipeline.store import Store
from isomer.serve.options import Limits
from isomer.serve.workers import tasks
from isomer.serve.workers.source import open_upload
from isomer.serve.workers.tasks import JobFields
from isomer.serve.workers.worker_process import Report
from isomer.storage.results import Origin, Results
from stand_ins.workers import Values, _find_bright, _Segmenter


def miss_the_right_half(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels of the left half, and store a search for people that has those of both halves."""
    with Results() as search:
        with Store(open_upload(folder, limits), search, options, _Segmenter(_find_bright)) as store:
            store.fill()
        search.origin, search.searched_names = Origin.HIDING, frozenset({"person"})
        search.rename_objects({obj.id: "person" for obj in search.objects.objects})
        search.save(folder / "search-person.zip")

    def find_left(frame: Frame) -> Values:
        return _find_bright(frame) * (np.arange(frame.size[0]) < frame.size[0] // 2)

    return tasks.segment(folder, options, limits, report, _Segmenter(find_left))
