from collections.abc import Iterator
from importlib.util import find_spec
from pathlib import Path

import pytest
from stand_ins import temporarily
from stand_ins.shortcuts import convert_networks_once, load_networks_each_time


@pytest.fixture(autouse=True)
def cache(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Use a cache folder that no other worker writes to, because these tests look into it."""
    folder = tmp_path_factory.getbasetemp() / "own-cache"
    monkeypatch.setenv("XDG_CACHE_HOME", str(folder))
    return folder / "isomer"


@pytest.fixture(autouse=True)
def load_each_time() -> None:
    """Load networks as the product does, because these tests are about that."""
    if find_spec("openvino"):
        load_networks_each_time()


@pytest.fixture(scope="session", autouse=True)
def convert_once() -> Iterator[None]:
    with temporarily():
        if find_spec("torch"):
            convert_networks_once()
        yield
