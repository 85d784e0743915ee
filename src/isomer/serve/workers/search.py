"""The search for people of a job that was segmented without it. It runs once, when a result first has to hide them."""

from pathlib import Path

from isomer.options import VideoOptions
from isomer.pipeline.hidden_objects import add_search, lacks_search
from isomer.pipeline.results import Results
from isomer.pipeline.results.job import job_results
from isomer.serve.options import Limits
from isomer.serve.workers.source import open_upload
from isomer.system.files import atomic_path


def open_results(folder: Path, options: VideoOptions) -> Results:
    """Open the results of a job, with the stored search that some options need, if there is one."""
    results = Results.open(job_results(folder))
    if lacks_search(results, options) and (path := _locate_search(folder, options)).exists():
        return results.with_search(Results.open(path))
    return results


def needs_search(folder: Path, options: VideoOptions) -> bool:
    """Return whether `store_search` has to run before a job can give a result with some options."""
    return bool(options.hiding and options.hiding.names) and lacks_search(open_results(folder, options), options)


def store_search(folder: Path, options: VideoOptions, limits: Limits) -> None:
    """Search the video of a job for what some options hide, and keep the results in its folder."""
    with add_search(open_upload(folder, limits), Results.open(job_results(folder)), options) as results:
        assert results.search is not None
        with atomic_path(_locate_search(folder, options)) as temporary:
            results.search.save(temporary)


def _locate_search(folder: Path, options: VideoOptions) -> Path:
    assert options.hiding
    return folder / f"search-{'-'.join(sorted(options.hiding.names))}.zip"
