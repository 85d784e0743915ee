"""Converting datasets for training: frames, binary masks and optical flow in one layout.

A sequence becomes `<output>/<name>/{frames,masks,flow}`, a set of single images `<output>/{images,masks}`. A sequence
appears with all its frames and masks, then gets its flow pair by pair. So an interrupted run resumes, and an existing
sequence, such as a rendered one, can get flow for more temporal steps.
"""

import shutil
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import as_completed
from dataclasses import dataclass, replace
from functools import cache, partial
from pathlib import Path

import numpy as np

from isomer.datasets.images import pair_with_masks
from isomer.datasets.masks import read_image_with_mask
from isomer.datasets.sequences import ESTIMATOR_NOTE, VideoSequence, flo_files, flow_folder, read_estimator
from isomer.errors import InputError
from isomer.flow import create_flow
from isomer.flow.kitti import write_kitti_flow
from isomer.media import Frame
from isomer.media.images.files import MAX_PIXELS, read_image, write_image
from isomer.options import FLOWS
from isomer.system.files import FileTransaction, atomic_path, report_write_errors, undo_on_error
from isomer.system.processes import process_pool
from isomer.system.replacing import save_file
from isomer.system.stored_formats import made_later

type Item = VideoSequence | tuple[Path, Path]
"""A sequence, or an image and its mask."""

_get_estimator = cache(create_flow)  # one per process: loading it can take longer than a pair


@dataclass(frozen=True)
class Prepared:
    """Result for one sequence or single image."""

    name: str  # name of the sequence or image
    frames: int = 0  # number of files written, as the next two; 0 if they existed already
    masks: int = 0
    flows: int = 0
    object_share: float = 0.0  # fraction of the pixels of the masks that are object
    odd_masks: int = 0  # number of masks with values other than 0 and 255 and without a known meaning
    error: str | None = None  # reason why it is left out, or None


def prepare_sequences(
    sequences: Sequence[VideoSequence],
    output: Path,
    flow: str | None,
    steps: Sequence[int] = (1,),
    jobs: int = 1,
    max_pixels: int = MAX_PIXELS,
) -> Iterator[Prepared]:
    """Write sequences as far as they do not exist, and yield a result for each.

    The output folder can be the one that contains the sequences. `flow` names an estimator, see
    `isomer.flow.create_flow`; None writes no flow. `steps` are its temporal steps in frames.
    """
    prepare = partial(_prepare_sequence, output=output, flow=flow, steps=steps, max_pixels=max_pixels)
    yield from _run(partial(_report_errors, prepare), sequences, jobs)


def prepare_stills(
    images: Path, masks: Path, output: Path, jobs: int = 1, max_pixels: int = MAX_PIXELS
) -> Iterator[Prepared]:
    """Copy single images, write their masks as 0 and 255, and yield a result for each."""
    prepare = partial(_prepare_image, output=output, max_pixels=max_pixels)
    yield from _run(partial(_report_errors, prepare), pair_with_masks(images, masks), jobs)


def _run(work: Callable[[Item], Prepared], items: Sequence[Item], jobs: int) -> Iterator[Prepared]:
    if jobs == 1:
        yield from map(work, items)
        return
    with process_pool(jobs, "jobs") as pool:
        for future in as_completed([pool.submit(work, item) for item in items]):
            yield future.result()


def _report_errors(prepare: Callable[[Item], Prepared], item: Item) -> Prepared:
    """Turn bad input into a result, so that the other items go on."""
    try:
        return prepare(item)
    except InputError as error:
        name = item.name if isinstance(item, VideoSequence) else item[0].stem
        return Prepared(name, error=str(error))


def _prepare_sequence(
    sequence: VideoSequence, output: Path, flow: str | None, steps: Sequence[int], max_pixels: int
) -> Prepared:
    target = output / sequence.name
    with report_write_errors(target):
        prepared = Prepared(sequence.name) if target.exists() else _write_sequence(sequence, target, max_pixels)
        flows = 0 if flow is None else sum(_write_flows(sequence, target, flow, step, max_pixels) for step in steps)
    return replace(prepared, flows=flows)


def _write_sequence(sequence: VideoSequence, target: Path, max_pixels: int) -> Prepared:
    """Write all frames and masks, or none."""
    with FileTransaction() as transaction:
        folder = transaction.folder(target)
        size = read_image(sequence.frames[0], max_pixels).shape[:2]
        (folder / "frames").mkdir()
        for path in sequence.frames:
            if read_image(path, max_pixels).shape[:2] != size:
                raise InputError(f"{path}: differs in size from the first frame; replace it")
            shutil.copyfile(path, folder / "frames" / path.name)
        fractions = []
        for path in sequence.frames:
            if path.stem not in sequence.masks:
                continue
            mask = sequence.mask(path, max_pixels)
            if mask.shape != size:
                raise InputError(f"{sequence.masks[path.stem][0]}: differs in size from its frame; replace it")
            write_image(folder / "masks" / f"{path.stem}.png", mask)
            fractions.append(float((mask == 255).mean()))
    fraction = float(np.mean(fractions)) if fractions else 0.0
    return Prepared(
        sequence.name, len(sequence.frames), len(fractions), 0, fraction, sequence.mask_reader.unclear_count
    )


def _write_flows(sequence: VideoSequence, target: Path, name: str, step: int, max_pixels: int) -> int:
    """Write the missing flow for a temporal step, and return the number of pairs written."""
    folder, pairs = flow_folder(target, step), sequence.pairs(step)
    if not pairs:
        return 0
    _claim_folder(folder, name)
    missing = [pair for pair in pairs if not (folder / f"{pair[0].stem}.png").exists()]
    estimator = _get_estimator(name)
    for first, second in missing:
        frames = (
            Frame(index, read_image(path, max_pixels), float(index), path.stem)
            for index, path in ((0, first), (step, second))
        )
        write_kitti_flow(folder / f"{first.stem}.png", estimator(*frames))
    return len(missing)


def _claim_folder(folder: Path, name: str) -> None:
    """Write a note with the estimator's name to a new folder; refuse one with flow of another."""
    if folder.is_dir():
        estimator = read_estimator(folder)
        if estimator not in FLOWS:
            raise made_later(folder / ESTIMATOR_NOTE)
        if estimator != name or flo_files(folder):
            raise InputError(f"{folder}: contains flow of another method; delete it or use another folder")
        return
    with atomic_path(folder / ESTIMATOR_NOTE) as temporary:
        temporary.write_text(f"{name}\n", encoding="utf-8")


def _prepare_image(pair: tuple[Path, Path], output: Path, max_pixels: int) -> Prepared:
    image_path, mask_path = pair
    target, mask_target = output / "images" / image_path.name, output / "masks" / f"{image_path.stem}.png"
    if target.exists() and mask_target.exists():
        return Prepared(image_path.stem)
    _, mask = read_image_with_mask(image_path, mask_path, max_pixels)
    with report_write_errors(target), undo_on_error(mask_target):
        write_image(mask_target, mask)
        save_file(target, image_path.read_bytes())
    return Prepared(image_path.stem, 1, 1, 0, float((mask == 255).mean()))
