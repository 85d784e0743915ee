"""Write the saliency maps of a dataset."""

import json
import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from isomer.datasets.images import list_images
from isomer.datasets.layouts import find_frame_folders
from isomer.datasets.splits import select_sequences
from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, FrameSource, open_frames, open_output
from isomer.media.images.files import read_gray
from isomer.media.reading.sampling import SampledFrames
from isomer.media.writing.frames import write_frames
from isomer.media.writing.own_files import find_origin
from isomer.options import VideoOptions
from isomer.options.output_settings import binding_settings
from isomer.pipeline.outputs import SegmentedFrames
from isomer.pipeline.segmenter import Segmenter
from isomer.storage.inputs import fingerprint_frames, fingerprint_program
from isomer.system.files import FileTransaction, atomic_path
from isomer.system.replacing import Origin, has_content, refuse_foreign
from isomer.system.stored_formats import PREDICTIONS

SETTINGS = "predictions.json"
"""Name of the file with the options of the maps."""

STATE_KEYS = "weights", "program", "sequences"
"""Its keys with fingerprints: of the user's model, of Isomer, and of the frames of each finished sequence."""

PUBLISHED_KEY = "as_published"
"""Its key that marks the maps of the paper's inference."""

_MAPS = OUTPUT_FORMATS["probabilities"]
_log = logging.getLogger(__name__)


@dataclass(frozen=True)
class SequencePrediction:
    """Saliency maps of one sequence."""

    name: str
    folder: Path  # has an 8-bit gray PNG per frame
    frames: int  # number of maps
    skipped: bool  # whether they are from an earlier run


@dataclass(frozen=True)
class SequenceTask:
    """Saliency maps that a sequence needs, and how to compute them."""

    inputs: str  # fingerprint of the files from which they are computed
    sizes: Mapping[str, tuple[int, int]]  # (width, height) of each map, by the name of its frame
    write: Callable[[Path], None]  # writes all maps to a folder, or none


def check_dataset(
    dataset: str | Path, output: str | Path, settings: Mapping[str, object], sequences: Sequence[str] = ()
) -> dict[str, Path]:
    """Raise the errors of `predict_dataset` before a model is loaded; return the folder of each selected sequence."""
    all_folders = find_frame_folders(dataset)
    folders = select_sequences(dataset, all_folders, sequences)
    output = Path(output)
    if output.exists() and not output.is_dir():
        raise InputError(f"{output}: is a file, not a folder; use another name")
    stated, binding = read_settings(output), _read_binding_settings(output)
    has_other_inference = bool(stated) and stated.get(PUBLISHED_KEY) != settings.get(PUBLISHED_KEY)
    if has_other_inference or any(binding.get(name, value) != value for name, value in settings.items()):
        raise other_settings(output)
    # Files without this key are of versions that listed no sequences.
    own_names = stated.get("sequences", all_folders if stated else ())
    for name in sorted(folders.keys() - set(own_names)):
        refuse_foreign(_MAPS.find_foreign(output / name, folders[name]))
    if _is_of_other_version(stated):
        for name in sorted({*all_folders, *own_names} - folders.keys()):
            if any((output / name).glob("*.png")):
                problem = f"has maps of another version of Isomer, which this run would not replace ({name})"
                raise InputError(f"{output}: {problem}; predict all its sequences, or use another folder")
    return folders


def _is_of_other_version(stated: Mapping[str, object]) -> bool:
    return bool(stated) and stated.get("program") != fingerprint_program()


def _read_binding_settings(output: Path) -> dict[str, Any]:
    """Return the entries of a folder that hold for this run. The fingerprints of another version do not."""
    stated = read_settings(output)
    void_keys = STATE_KEYS if _is_of_other_version(stated) else ()
    return {key: value for key, value in binding_settings(stated).items() if key not in void_keys}


def read_settings(output: Path) -> dict[str, Any]:
    """Return the options of the maps in an output folder, or an empty dictionary if it states none.

    Raises:
        InputError: A later version wrote the file, or it is damaged.
    """
    path = output / SETTINGS
    if not path.exists():
        return {}
    try:
        content = dict(json.loads(path.read_bytes()))
    except (OSError, ValueError, TypeError, RecursionError) as error:
        raise other_settings(output) from error
    PREDICTIONS.check(path, content)
    if not isinstance(content.get("sequences", {}), dict):
        raise other_settings(output)
    return content


def predict_dataset(
    dataset: str | Path,
    output: str | Path,
    segmenter: Segmenter,
    settings: Mapping[str, object],
    sequences: Sequence[str] = (),
    max_pixels: int = VideoOptions.max_pixels,
) -> Iterator[SequencePrediction]:
    """Write the saliency maps `<output>/<sequence>/<frame>.png` and yield each sequence when it is complete.

    A sequence is written completely or not at all. It is skipped if its frames are the same as before and all its maps
    are there. The maps of another version of Isomer are removed first, so that no folder mixes two. `settings`, the
    options that change the maps, are stored in `<output>/predictions.json`. For `sequences` see `select_sequences`.

    Raises:
        InputError: The dataset has an unknown layout, or the output cannot be written or has other options.
    """

    def plan(folder: Path) -> SequenceTask:
        source = open_frames(folder, max_pixels)
        sizes = {frame.stem: source.size for frame in list_images(folder)}
        return SequenceTask(fingerprint_frames(folder), sizes, partial(_predict_sequence, source, segmenter))

    folders = check_dataset(dataset, output, settings, sequences)
    yield from write_sequences(folders, Path(output), plan, settings, max_pixels)


def write_sequences(
    folders: Mapping[str, Path],
    output: Path,
    plan: Callable[[Path], SequenceTask],
    settings: Mapping[str, object],
    max_pixels: int,
) -> Iterator[SequencePrediction]:
    """Write the maps that an output lacks, after `check_dataset`; `plan` returns the task for a folder of frames."""
    stated: dict[str, Any] = {
        "sequences": {},
        **_read_binding_settings(output),
        **settings,
        "program": fingerprint_program(),
    }
    if _is_of_other_version(read_settings(output)):
        _remove_maps(output, folders)
    _write_settings(output, stated)
    for name, folder in folders.items():
        task, target = plan(folder), output / name
        has_same_inputs = stated["sequences"].get(name) == task.inputs
        finished = has_same_inputs and all(
            _is_finished(target / f"{frame}.png", size, max_pixels) for frame, size in task.sizes.items()
        )
        if not finished:
            task.write(target)
            stated["sequences"][name] = task.inputs
            _write_settings(output, stated)
        yield SequencePrediction(name, target, len(task.sizes), finished)


def _list_maps(frame_folder: Path, target: Path) -> set[Path]:
    return {target / f"{frame.stem}.png" for frame in list_images(frame_folder)}


def _remove_maps(output: Path, folders: Mapping[str, Path]) -> None:
    maps = [path for name, folder in folders.items() for path in _list_maps(folder, output / name) if path.is_file()]
    for path in maps:
        if has_content(path) and find_origin(path) is not Origin.OWN:
            refuse_foreign(path)
    if maps:
        _log.info("%s: has maps of another version of Isomer, so all are computed again", output)
    with FileTransaction() as transaction:
        for path in maps:
            transaction.remove(path)


def _write_settings(output: Path, stated: Mapping[str, object]) -> None:
    with atomic_path(output / SETTINGS) as temporary:
        temporary.write_text(json.dumps(stated, indent=2, sort_keys=True) + "\n")


def _predict_sequence(source: FrameSource, segmenter: Segmenter, target: Path) -> None:
    def write(frames: SegmentedFrames) -> None:
        with open_output(_MAPS, target, source) as writer:
            write_frames(frames, [writer])

    if type(segmenter) is Segmenter:
        segmenter.feed(SampledFrames(source), write)
    else:  # the call of a subclass may change the maps
        write(segmenter(SampledFrames(source)))


def other_settings(output: Path) -> InputError:
    """Return the error for a folder that has maps of other options."""
    return InputError(f"{output}: contains maps with other options ({SETTINGS}); use another folder")


def _is_finished(path: Path, size: tuple[int, int], max_pixels: int) -> bool:
    try:
        height, width = read_gray(path, max_pixels).shape
    except InputError:
        return False
    return (width, height) == size
