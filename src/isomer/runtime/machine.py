"""Processor, cores and limits of this process."""

import math
import os
import platform
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

_CPU_INFO = Path("/proc/cpuinfo")
# Control groups limit containers, services and the jobs of a scheduler.
_OWN_GROUPS = Path("/proc/self/cgroup")
_GROUPS = Path("/sys/fs/cgroup")
_MAX_WORKERS, _WORKERS_PER_STREAM = 8, 3
_NO_MEMORY = re.compile("bad.alloc|(failed to|can.?n?o?t) allocate|out of memory", re.IGNORECASE)


def processor() -> str:
    """Return the name of the processor."""
    lines = _CPU_INFO.read_text().splitlines() if _CPU_INFO.is_file() else []
    names = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.processor()


def is_x86() -> bool:
    """Whether the processor is of the kind that Intel and AMD make."""
    return platform.machine() in ("x86_64", "AMD64")


def describe_processor() -> list[str]:
    """Return the name and the features of the processor, so that machines with one home folder share no self-test."""
    lines = _CPU_INFO.read_text().splitlines() if _CPU_INFO.is_file() else []
    features = {line for line in lines if line.startswith(("flags", "Features", "CPU implementer", "CPU part"))}
    return [platform.machine(), processor(), *sorted(features)]


def usable_cores() -> int:
    """Return the number of cores that this process can use, by its affinity and its CPU quota, rounded up."""
    limits = [os.process_cpu_count() or 1]
    for group in _find_groups("cpu"):
        if times := _read_numbers(group / "cpu.max", group / "cpu.cfs_quota_us", group / "cpu.cfs_period_us"):
            limits.append(math.ceil(times[0] / times[1]))
    return min(limits)


def count_workers() -> int:
    """Return the number of tasks to compute side by side: one per core, but each needs memory."""
    return min(usable_cores(), _MAX_WORKERS)


def count_threads() -> int:
    """Return the threads of a large network: half of the cores, because another one mostly runs beside it.

    Threads wait for each other after every layer, so two of them take a quarter more processor time than one.
    """
    return max(usable_cores() // 2, 1)


def count_streams() -> int:
    """Return how many calls of one network run at once; workers share them, because each needs a loaded copy."""
    return math.ceil(count_workers() / _WORKERS_PER_STREAM)


def memory_limit() -> int | None:
    """Return the memory available to this process in bytes, the lowest of all limits; None if it is unknown."""
    limits = [resource_limit("RLIMIT_AS")]
    for group in _find_groups("memory"):
        limits += _read_numbers(group / "memory.max", group / "memory.limit_in_bytes")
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


def resource_limit(name: str) -> int | None:
    """Return a limit of the process by its name in `resource`, such as `RLIMIT_NOFILE`; None without a limit."""
    if sys.platform == "win32":
        return None
    import resource

    soft, _ = resource.getrlimit(getattr(resource, name))
    return None if soft == resource.RLIM_INFINITY else soft


def _find_groups(controller: str) -> Iterator[Path]:
    """Yield the folders of the control groups of this process, of version 2 and 1, and of all groups above them."""
    with suppress(OSError):
        for line in os.fsdecode(_OWN_GROUPS.read_bytes()).splitlines():
            _, controllers, name = line.split(":", 2)
            if not controllers or controller in controllers.split(","):
                root, group = _GROUPS / controller if controllers else _GROUPS, Path(name.lstrip("/"))
                yield from (root / folder for folder in (group, *group.parents))


def _read_numbers(*files: Path) -> list[int]:
    """Return the numbers in those files that exist; none if one is "max" or -1, which mean no limit."""
    words = []
    for file in files:
        with suppress(OSError):
            words += file.read_text().split()
    return list(map(int, words)) if all(map(str.isdecimal, words)) else []
