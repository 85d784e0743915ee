"""Processor, cores and limits of this process."""

from __future__ import annotations

import os
import platform
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

_CPU_INFO = Path("/proc/cpuinfo")
# Limits of a container: control groups of version 2 and 1.
_MEMORY_LIMITS = (Path("/sys/fs/cgroup/memory.max"), Path("/sys/fs/cgroup/memory/memory.limit_in_bytes"))
_NO_MEMORY = re.compile("bad.alloc|(failed to|can.?n?o?t) allocate|out of memory", re.IGNORECASE)


def processor() -> str:
    """Return the name of the processor."""
    lines = _CPU_INFO.read_text().splitlines() if _CPU_INFO.is_file() else []
    names = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.processor()


def usable_cores() -> int:
    """Return the number of cores that this process can use."""
    return len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1


def memory_limit() -> int | None:
    """Return the memory available to this process in bytes, the lowest of all limits; None if it is unknown."""
    limits = [_limit("RLIMIT_AS"), *map(_read_number, _MEMORY_LIMITS)]
    if sys.platform != "win32":
        limits.append(os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES"))
    return min((limit for limit in limits if limit is not None), default=None)


@contextmanager
def report_lack_of_memory() -> Iterator[None]:
    """Raise MemoryError for a failed allocation, which runtimes report as any other error."""
    try:
        yield
    except Exception as error:
        if _NO_MEMORY.search(str(error)):
            raise MemoryError(str(error)) from error
        raise


def open_file_limit() -> int | None:
    """Return the maximum number of open files; None without a limit."""
    return _limit("RLIMIT_NOFILE")


def file_size_limit() -> int | None:
    """Return the maximum size of a written file in bytes; None without a limit."""
    return _limit("RLIMIT_FSIZE")


def _limit(name: str) -> int | None:
    """Return a limit of the process by its name in `resource`, or None."""
    if sys.platform == "win32":
        return None
    import resource

    soft, _ = resource.getrlimit(getattr(resource, name))
    return None if soft == resource.RLIM_INFINITY else soft


def _read_number(file: Path) -> int | None:
    """Return the number in a file; None if the file is missing or contains "max"."""
    try:
        text = file.read_text().strip()
    except OSError:
        return None
    return int(text) if text.isdecimal() else None
