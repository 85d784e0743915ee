"""How workers share GPUs, with stand-ins for them, and who may talk to Ray."""

import os
import subprocess
import sys
from types import SimpleNamespace

import pytest
from optional_packages import import_or_skip
from stand_ins.devices import pretend_cluster
from stand_ins.packages import uninstall

from isomer.batch import ray_workers
from isomer.batch.options import Resources
from isomer.errors import InputError, MissingPackageError


@pytest.mark.parametrize(
    ("package", "device", "backend", "is_claimed"),
    [
        ("", "auto", "auto", False),
        ("onnxruntime", "auto", "auto", True),
        ("onnxruntime", "cuda", "auto", True),
        ("onnxruntime", "cpu", "auto", False),
        ("onnxruntime", "auto", "openvino", False),
        ("torch", "auto", "auto", True),
        ("torch", "auto", "onnx", False),
    ],
)
def test_a_gpu_is_claimed_only_if_networks_reach_it_and_costs_no_worker(
    package: str, device: str, backend: str, is_claimed: bool
) -> None:
    pretend_cluster(1, package)
    fraction, workers = ray_workers._count_workers(Resources(), device, backend)
    assert (fraction > 0, workers) == (is_claimed, 16)


@pytest.mark.parametrize(("gpus", "workers", "per_gpu"), [(1, 16, 16), (3, 16, 6), (2, 6, 3), (4, 2, 1)])
def test_workers_spread_over_the_gpus(gpus: int, workers: int, per_gpu: int) -> None:
    pretend_cluster(gpus, "onnxruntime")
    fraction, _ = ray_workers._count_workers(Resources(workers=workers), "auto")
    assert fraction * per_gpu <= 1 < fraction * (per_gpu + 1)


def test_a_cluster_is_asked_whether_it_reaches_its_gpus() -> None:
    ray = pretend_cluster(2)
    ray.remote = lambda _: SimpleNamespace(options=lambda **_: SimpleNamespace(remote=lambda _: "call"))
    ray.get = {"call": True}.get
    assert ray_workers._count_workers(Resources(address="auto"), "auto") == (1 / 8, 16)


@pytest.mark.parametrize(("gpus", "device", "message"), [(0, "cuda", "no GPU"), (2, "cuda:1", "CUDA_VISIBLE_DEVICES")])
def test_a_gpu_that_no_worker_would_get_is_refused(gpus: int, device: str, message: str) -> None:
    pretend_cluster(gpus, "onnxruntime")
    with pytest.raises(InputError, match=message):
        ray_workers._count_workers(Resources(), device)


@pytest.mark.slow
def test_ray_is_private_even_if_it_was_imported_before(tmp_path) -> None:
    import_or_skip("ray")
    code = """
import os, ray
from isomer.batch.options import BatchOptions, Resources
from isomer.batch.ray_workers import start_workers

with start_workers(BatchOptions(device="cpu"), Resources(cpus=1, workers=1)):
    token = ray.get(ray.remote(lambda: os.environ["RAY_AUTH_TOKEN"]).remote())
    needs_token = ray._raylet.get_authentication_mode() == ray._raylet.AuthenticationMode.TOKEN
    print(needs_token, len(token), ray.nodes()[0]["NodeManagerAddress"])
"""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("RAY_")}
    process = subprocess.run(
        [sys.executable, "-c", code], env=environment | {"HOME": str(tmp_path)}, capture_output=True, text=True
    )
    assert process.stdout.split() == ["True", "64", "127.0.0.1"], process.stderr
    assert not (tmp_path / ".ray" / "auth_token").exists()


def test_an_address_of_the_client_names_the_package_that_it_needs() -> None:
    uninstall("grpc")
    workers = ray_workers.start_workers(None, Resources(address="ray://127.0.0.1:10001"))
    with pytest.raises(MissingPackageError, match=r"needs grpc; .*\[cluster\]"), workers:
        pass
