"""The folder in the user's cache that has the maps of earlier runs, by a key of all that they depend on."""

import os
import re
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict
from pathlib import Path

from isomer.media import Frame
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.reading.sampling import SampledFrames
from isomer.options import SegmenterOptions, VideoOptions
from isomer.runtime.devices import Runtime, has_gpu_driver
from isomer.runtime.machine import describe_processor
from isomer.storage.inputs import fingerprint_frames, fingerprint_model, fingerprint_program
from isomer.storage.stored_parts import StoredWork
from isomer.system.cache_folder import cache_folder
from isomer.system.files import discard, lock_file
from isomer.system.fingerprint import fingerprint

MAX_BYTES = 2_000_000_000
"""Limit of the stored work on all videos; that on the last one stays even if it alone is larger."""

_KEY = re.compile("[0-9a-f]{32}")
_WITHOUT_EFFECT = "edges", "ahead"  # on the maps


def compute_key(options: VideoOptions, task: object) -> str | None:
    """Return the fingerprint of all that maps depend on but the frames; None if a network is a Python object.

    `task` is what the maps depend on beside `SegmenterOptions`; its `repr` identifies it.
    """
    preset = options.preset_values
    if not all(isinstance(value, (str, Path)) for value in (preset.model, preset.flow, options.backend)):
        return None
    settings = {name: value for name, value in options.as_dict(SegmenterOptions).items() if name not in _WITHOUT_EFFECT}
    networks = fingerprint_model(options)
    return fingerprint(settings, asdict(preset), task, networks, fingerprint_program(), _describe_hardware(options))


@contextmanager
def open_cached_work(frames: Iterable[Frame], options: VideoOptions, task: object) -> Iterator[StoredWork]:
    """Yield the cache's work on the frames of a file; it stores nothing without `reuse`, a key or a writable cache."""
    with ExitStack() as stack:
        work, is_wanted = StoredWork(), options.reuse and os.environ.get("ISOMER_REUSE") != "0"
        with suppress(OSError):
            if is_wanted and (video := _describe_video(frames)) and (key := compute_key(options, task)):
                folder = _create_folder() / fingerprint(video, key)
                is_locked = stack.enter_context(lock_file(folder))
                folder.mkdir(exist_ok=True)
                os.utime(folder)
                stack.callback(_prune, folder)
                work = StoredWork(folder, may_write=is_locked)
        yield work


def _create_folder() -> Path:
    """Return the folder of the stored work, which only the user can read; raises OSError if there is none."""
    if (cache := cache_folder()) is None:
        raise PermissionError
    folder = cache / "maps"
    folder.mkdir(0o700, exist_ok=True)
    folder.chmod(0o700)  # fails for a folder of another user
    return folder


def _describe_video(frames: Iterable[Frame]) -> object:
    """Return what changes with some frames; None unless they are in a file or folder."""
    if not isinstance(frames, SampledFrames) or is_input_pipe(frames.path):
        return None
    return frames.path.resolve(), fingerprint_frames(frames.path, in_place=True), frames.selection


def _describe_hardware(options: VideoOptions) -> object:
    """Return what tells where the networks run. Each kind of hardware rounds in its own way, and `auto` names none."""
    is_gpu_hidden = os.environ.get("CUDA_VISIBLE_DEVICES") in ("", "-1")
    may_use_gpu = options.device != "cpu" and has_gpu_driver() and not is_gpu_hidden  # in PyTorch too
    return Runtime.from_options(options).on_device(), may_use_gpu, describe_processor()


def _prune(newest: Path) -> None:
    """Remove the work that was used longest ago until the rest fits the limit, but none that a run is using."""
    entries, total = [], 0
    for folder in newest.parent.glob("*"):
        with suppress(OSError):  # another process may remove it at the same time
            if _KEY.fullmatch(folder.name):
                size = sum(file.stat().st_size for file in folder.iterdir())
                entries.append((folder == newest, folder.stat().st_mtime_ns, size, folder))
    for _, _, size, folder in sorted(entries, reverse=True):
        total += size
        if not size or (total > MAX_BYTES and folder != newest):
            with suppress(OSError), lock_file(folder) as is_locked:
                if is_locked:
                    discard(folder)
