"""The search for what to hide, of a job that was segmented without it. It runs once, when a result first needs it."""

import hashlib
from pathlib import Path

from isomer.options import VideoOptions
from isomer.pipeline.hiding.objects import lacks_search, view_results
from isomer.pipeline.hiding.search import add_missed, list_missed, search_video
from isomer.serve.options import Limits
from isomer.serve.workers.source import open_upload
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.system.files import atomic_path
from isomer.system.fingerprint import fingerprint


def open_results(folder: Path, options: VideoOptions) -> Results:
    """Open the results of a job, with as much of the search that some options need as is stored."""
    results = _open_searched(folder, options)
    path = _locate_missed(folder, results, options)
    return results.with_search(Results.open(path)) if path and path.exists() else results


def needs_search(folder: Path, options: VideoOptions, *, is_provisional: bool = False) -> bool:
    """Return whether `store_search` has to run before a job can give a result with some options.

    A provisional result does without the chosen objects that the search has missed, so that a click shows at once.
    """
    if not options.hiding:
        return False
    results = _open_searched(folder, options)
    if lacks_search(results, options):
        return True
    path = None if is_provisional else _locate_missed(folder, results, options)
    return path is not None and not path.exists()


def store_search(folder: Path, options: VideoOptions, limits: Limits) -> None:
    """Search the video of a job for what some options hide, and keep the results in its folder."""
    frames = open_upload(folder, limits)
    if lacks_search(results := _open_searched(folder, options), options):
        with search_video(frames, results, options) as searched:
            _save(searched, _locate_search(folder, options))
    results = _open_searched(folder, options)
    if path := _locate_missed(folder, results, options):
        with add_missed(frames, results, options) as completed:
            _save(completed, path)


def _open_searched(folder: Path, options: VideoOptions) -> Results:
    results = view_results(Results.open(job_results(folder)), options)
    if lacks_search(results, options) and (path := _locate_search(folder, options)).exists():
        return results.with_search(Results.open(path))
    return results


def _save(results: Results, path: Path) -> None:
    assert results.search is not None
    with atomic_path(path) as temporary:
        results.search.save(temporary)


def _locate_search(folder: Path, options: VideoOptions) -> Path:
    assert options.hiding
    return folder / f"search-{'-'.join(sorted(options.hiding.names)) or 'objects'}.zip"


def _locate_missed(folder: Path, results: Results, options: VideoOptions) -> Path | None:
    """Return the file of the search with the objects of `list_missed`; None if there are none."""
    if not (missed := list_missed(results, options)):
        return None
    masks = (results.labels[position] == object_id for object_id, position in missed)
    digests = [hashlib.sha256(mask.tobytes()).hexdigest() for mask in masks]
    search = _locate_search(folder, options)
    return search.with_stem(f"{search.stem}-{fingerprint(missed, digests)}")
