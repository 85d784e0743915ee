"""Other operating systems, processors, cameras and limits of a machine."""

import errno
import mimetypes
import os
import sys
import threading
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import cv2

from stand_ins._patches import answer, fail, open_patch, replace, replace_in_place, replace_item, wrap

_MACHINE = "isomer.runtime.machine"


def pretend_platform(name: str) -> None:
    """Pretend an operating system, by its name in `sys.platform`. Libraries believe it too, so import them first."""
    replace_in_place("sys.platform", name)


def pretend_architecture(name: str) -> None:
    answer("platform.machine", name)


def name_processor(name: str) -> None:
    answer(f"{_MACHINE}.processor", name)


def pretend_cores(count: int) -> None:
    """Pretend that this process may use so many of the machine's 64 cores, without a quota."""
    open_patch().setattr(os, "sched_getaffinity", lambda _: set(range(count)), raising=False)
    answer("os.process_cpu_count", count)
    answer("os.cpu_count", 64)
    replace(f"{_MACHINE}._OWN_GROUPS", Path(os.devnull))


def pretend_control_groups(folder: Path, membership: str | None, files: dict[str, str]) -> None:
    """Pretend the control groups of Linux: the text of /proc/self/cgroup, and the files in /sys/fs/cgroup."""
    for name, text in (files | ({"own": membership} if membership else {})).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(f"{text}\n")
    replace(f"{_MACHINE}._GROUPS", folder)
    replace(f"{_MACHINE}._OWN_GROUPS", folder / "own")


def refuse_processes() -> None:
    """Pretend a machine without /dev/shm, where a pool of processes cannot start."""
    fail("multiprocessing.synchronize.SemLock.__init__", OSError(errno.ENOSYS, "Function not implemented"))


def refuse_threads() -> None:
    fail("threading.Thread.start", RuntimeError("can't start new thread"))


def press_ctrl_c_while_a_thread_starts() -> None:
    def start_and_interrupt(start: Callable[[threading.Thread], None], thread: threading.Thread) -> None:
        start(thread)
        raise KeyboardInterrupt

    wrap("threading.Thread.start", start_and_interrupt)


def remove_home() -> None:
    """Pretend a user without a home folder."""
    fail("pathlib.Path.home", RuntimeError("Could not determine home directory."))


def pretend_python(path: Path) -> None:
    """Pretend that this program was started by another Python."""
    replace_in_place("sys.executable", str(path))


def pretend_python_version(major: int, minor: int) -> None:
    """Pretend another Python to the messages about missing packages."""
    replace("isomer.errors.sys", SimpleNamespace(**vars(sys) | {"version_info": (major, minor)}))


def register_media_type(suffix: str, media_type: str) -> None:
    """Change the media type of a suffix, as the registry of Windows can."""
    if not mimetypes.inited:
        mimetypes.init()
    replace_item(mimetypes.types_map, suffix, media_type)


def install_only_fonts_of(folder: Path) -> None:
    answer("isomer.media.writing.fonts.list_font_folders", [folder])


def pretend_fonts_of_macos(folder: Path) -> None:
    """Search fonts as on a Mac whose /System/Library is this folder."""
    replace("isomer.media.writing.fonts._MACOS_SYSTEM", folder)
    replace_in_place("isomer.media.writing.fonts.sys", SimpleNamespace(platform="darwin"))


def attach_camera(*, is_permitted: bool = True) -> None:
    """Pretend a camera that has 640 x 480 pixels until it is asked for another size."""
    settings = {cv2.CAP_PROP_FRAME_WIDTH: 640, cv2.CAP_PROP_FRAME_HEIGHT: 480, cv2.CAP_PROP_FPS: 30}
    camera = SimpleNamespace(isOpened=lambda: is_permitted, set=settings.__setitem__, get=settings.get)
    answer("cv2.VideoCapture", camera)
