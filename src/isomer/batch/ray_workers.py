"""Workers of a batch in processes of Ray, on this machine or a cluster."""

import logging
import math
import os
import secrets
import signal
import socket
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from importlib.util import find_spec
from typing import Any

from isomer.batch.options import BatchOptions, Resources
from isomer.batch.task_queue import TaskQueue
from isomer.batch.worker import BatchWorker, Task
from isomer.errors import ArgumentError, InputError, require
from isomer.runtime.devices import Runtime, has_gpu_driver
from isomer.runtime.machine import usable_cores

_OBJECT_STORE = 80 * 2**20  # bytes; near the minimum of Ray, because only paths and counts are sent
_GPU_PARTS = 1000  # in which Ray can divide a GPU exactly
_log = logging.getLogger(__name__)


@contextmanager
def start_workers(settings: BatchOptions, resources: Resources) -> Iterator[Callable[[TaskQueue], None]]:
    """Start Ray on this machine, or join a cluster; yield a function that runs all tasks of a queue."""
    os.environ["RAY_USAGE_STATS_ENABLED"] = "0"
    if resources.address is None:
        _keep_ray_private()
    elif resources.address.startswith("ray://"):
        require(resources.address, "cluster", "grpc")
    import ray

    if resources.address is None:
        options: dict[str, Any] = {
            "address": "local",
            "num_cpus": max(usable_cores(), (resources.workers or 1) * resources.cpus),
            "include_dashboard": False,
            "object_store_memory": _OBJECT_STORE,
        }
    else:
        options = {"address": resources.address}
    try:
        _check_reachable(resources.address or "local")
        with _keep_sigterm_handler():
            ray.init(**options, logging_level=logging.ERROR, log_to_driver=False)
    except Exception as error:  # Ray raises bare ones
        if resources.address is None:  # Ray gives itself 30 seconds, which a busy machine exceeds
            problem = f"Ray cannot be started ({_first_line(error)}); close other programs and try again"
            raise InputError(problem) from error
        problem = f"Ray cannot be reached ({_first_line(error)}); check the address and the cluster"
        raise ArgumentError("address", resources.address, problem) from error
    try:
        yield _WorkerPool(settings, resources).run
    finally:
        ray.shutdown()


def _keep_ray_private() -> None:
    """Have a Ray that starts here listen on this machine only and require a token: it runs all code that it gets."""
    is_imported = "ray._raylet" in sys.modules
    if is_imported and sys.modules["ray"].is_initialized():
        return  # the caller's own Ray must keep its settings; `ray.init` will refuse to start another one
    # Despite the name, this applies to Linux too: without clusters, Ray's address is loopback.
    clusters = os.environ.setdefault("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", "0")
    os.environ.setdefault("RAY_AUTH_MODE", "token")
    os.environ.setdefault("RAY_AUTH_TOKEN", secrets.token_hex(32))
    if is_imported:  # Ray has read its environment already, and has no public way to read it again
        from ray._private import ray_constants
        from ray._raylet import AuthenticationTokenLoader, Config  # type: ignore[attr-defined]

        ray_constants.ENABLE_RAY_CLUSTER = clusters.lower() in ("1", "true")
        Config.initialize("")
        AuthenticationTokenLoader.instance().reset_cache()


@dataclass(frozen=True)
class _Actor:
    """A worker as an actor of Ray, with its index on this machine, which decides on its cores."""

    index: int
    handle: Any


class _WorkerPool:
    """Processes of Ray that run tasks, and are replaced when they crash."""

    def __init__(self, settings: BatchOptions, resources: Resources) -> None:
        self._settings = settings
        self._resources = resources
        self._gpus, self._max_workers = _count_workers(resources, settings.device, str(settings.backend))
        self._idle: list[_Actor] = []
        self._calls: dict[Any, tuple[_Actor, Task | None]] = {}  # a call without a task loads the model
        self._crashes_while_loading = 0

    def run(self, queue: TaskQueue) -> None:
        """Run all tasks, and the tasks that follow from them."""
        import ray

        for index in range(self._max_workers if self._settings.shard else min(self._max_workers, len(queue))):
            self._start(index)
        while queue or any(task for _, task in self._calls.values()):
            while queue and self._idle:
                idle, waiting = self._idle.pop(), queue.next()
                self._calls[idle.handle.run.remote(waiting)] = (idle, waiting)
            (call,), _ = ray.wait(list(self._calls), num_returns=1)
            actor, task = self._calls.pop(call)
            try:
                outcome = ray.get(call)
            except ray.exceptions.RayTaskError as error:  # raised by the worker itself, while it loaded the model
                raise error.cause from error
            except ray.exceptions.RayError as error:
                _log.info("a worker crashed: %s", error)
                if task is not None:
                    queue.retry(task)
                    self._start(actor.index)
                elif self._should_restart(error):
                    self._start(actor.index)
                continue
            self._idle.append(actor)
            if task is not None:
                queue.complete(task, outcome)
            else:
                self._crashes_while_loading = 0

    def _start(self, index: int) -> None:
        """Start a worker. It gets tasks once it has loaded the model."""
        import ray

        cpus = self._resources.cpus
        can_choose_cores = sys.platform == "linux" and self._resources.address is None
        cores = sorted(os.sched_getaffinity(0))[index * cpus : (index + 1) * cpus] if can_choose_cores else []
        actor: Any = ray.remote(BatchWorker).options(num_cpus=cpus, num_gpus=self._gpus)
        handle = actor.remote(self._settings, cores if len(cores) == cpus else [])
        self._calls[handle.load.remote()] = (_Actor(index, handle), None)

    def _should_restart(self, error: Exception) -> bool:
        """Whether to replace a worker that crashed while it loaded the model. If not, the others go on without it."""
        self._crashes_while_loading += 1
        if self._crashes_while_loading <= self._resources.retries:
            return True
        if not self._idle and not self._calls:
            raise InputError(f"workers crash while loading the model ({_first_line(error)}); use fewer workers")
        return False  # this machine may lack memory for more


@contextmanager
def _keep_sigterm_handler() -> Iterator[None]:
    """Restore the handler of SIGTERM, which Ray replaces by an exit with code 15."""
    handler = signal.getsignal(signal.SIGTERM)
    was_terminated = False
    try:
        yield
    except SystemExit:  # from the handler of Ray
        was_terminated = True
    finally:
        if threading.current_thread() is threading.main_thread():
            signal.signal(signal.SIGTERM, handler)
    if was_terminated:
        signal.raise_signal(signal.SIGTERM)


def _check_reachable(address: str) -> None:
    """Raise OSError if nothing listens at an address. Ray itself would try for minutes."""
    host, colon, port = address.removeprefix("ray://").rpartition(":")
    if colon:
        socket.create_connection((host.strip("[]"), int(port)), timeout=10).close()


def _count_workers(resources: Resources, device: str, backend: str = "auto") -> tuple[float, int]:
    """Return the fraction of a GPU that each worker claims, and the number of workers that fit the cores."""
    import ray

    available = ray.cluster_resources()
    cores, gpus = (int(available.get(name, 0)) for name in ("CPU", "GPU"))
    if cores < resources.cpus:
        raise ArgumentError("cpus", resources.cpus, f"only {cores} cores are free; use {cores} or fewer")
    workers = min(cores // resources.cpus, resources.workers or cores)
    if not _uses_gpus(gpus, Runtime(backend, device), resources.address):
        return 0, workers
    # Decoding, flow and writing run on the processor, so one worker cannot keep a GPU busy.
    workers_per_gpu = math.ceil(workers / gpus)
    return _GPU_PARTS // workers_per_gpu / _GPU_PARTS, workers


def _uses_gpus(gpus: int, runtime: Runtime, address: str | None) -> bool:
    """Whether the workers run their networks on the GPUs that Ray has found."""
    import ray

    if runtime.device_kind == "cuda":
        if not gpus:
            raise ArgumentError("device", runtime.device, "no GPU is free; use device=cpu")
        if runtime.device not in ("cuda", "cuda:0"):
            problem = "Ray gives each worker its GPU; use device=cuda, and select GPUs with CUDA_VISIBLE_DEVICES"
            raise ArgumentError("device", runtime.device, problem)
        return True
    if runtime.device != "auto" or not gpus:
        return False
    if address is None:
        return _can_reach_gpu(runtime)
    # This machine may have neither the GPUs nor the packages of the cluster.
    task: Any = ray.remote(_can_reach_gpu).options(num_cpus=0, num_gpus=1 / _GPU_PARTS)
    return bool(ray.get(task.remote(runtime)))


def _can_reach_gpu(runtime: Runtime) -> bool:
    """Whether ONNX Runtime or PyTorch, as they are installed here, would run a network on a GPU."""
    target = runtime.on_device()
    if target is not None and target.device_kind == "cuda":
        return True
    if runtime.backend not in ("auto", "torch") or not has_gpu_driver() or find_spec("torch") is None:
        return False
    import torch

    return torch.cuda.is_available()


def _first_line(error: Exception) -> str:
    """Return the first line of an error, for a message."""
    return (str(error) or type(error).__name__).splitlines()[0]
