"""Settings of memory and threads. They affect the whole process, so only programs change them, never the library."""

import ctypes
import os
import sys
from contextlib import suppress

_TRIM_THRESHOLD, _TOP_PAD, _MMAP_THRESHOLD, _MMAP_MAX, _ARENA_MAX = -1, -2, -3, -4, -8  # see glibc's mallopt(3)
_MB = 2**20


def keep_freed_memory() -> None:
    """Keep freed memory for later, as training needs it, whose steps allocate the same sizes again and again.

    By default the system maps each large tensor again and clears its pages, which on one CPU thread takes as long as
    the computation.
    """
    _configure_glibc({_MMAP_MAX: 0, _TRIM_THRESHOLD: -1, _TOP_PAD: 256 * _MB})


def return_large_blocks() -> None:
    """Return the memory of 4K frames to the system at once, and let all threads share what smaller frames free.

    Otherwise the threads keep up to 200 MB that is free.
    """
    _configure_glibc({_MMAP_THRESHOLD: 16 * _MB, _TRIM_THRESHOLD: 32 * _MB, _ARENA_MAX: 1})


def let_idle_threads_sleep() -> None:
    """Stop idle threads of OpenCV and NumPy from occupying cores. Call it before these are imported."""
    os.environ.setdefault("OPENCV_THREAD_POOL_ACTIVE_WAIT_WORKER", "0")
    os.environ.setdefault("OPENCV_THREAD_POOL_ACTIVE_WAIT_MAIN", "0")
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # its products are small, and waking threads costs more


def limit_opencv_threads() -> None:
    """Give OpenCV half of the cores: the stages of a video run side by side, and waking threads for each call costs."""
    import cv2  # which takes long, and most commands do without

    cv2.setNumThreads(min(cv2.getNumThreads(), max(cv2.getNumberOfCPUs() // 2, 1)))


def _configure_glibc(values: dict[int, int]) -> None:
    if sys.platform == "linux":
        with suppress(OSError, AttributeError):  # another C library
            for parameter, value in values.items():
                ctypes.CDLL("libc.so.6").mallopt(parameter, value)
