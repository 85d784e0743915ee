from __future__ import annotations

from collections.abc import Callable, Iterator
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pytest


@pytest.fixture(autouse=True)
def cache(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Use a cache folder that no other worker writes to, because these tests look into it."""
    folder = tmp_path_factory.getbasetemp() / "own-cache"
    monkeypatch.setenv("XDG_CACHE_HOME", str(folder))
    return folder / "isomer"


@pytest.fixture(autouse=True)
def load_each_time(load_once: dict[str, object], monkeypatch: pytest.MonkeyPatch) -> None:
    """Load networks as the product does, because these tests are about that."""
    for name, original in load_once.items():
        monkeypatch.setattr(name, original)


@pytest.fixture(scope="session", autouse=True)
def convert_once() -> Iterator[None]:
    """Convert each network once to ONNX, which takes half a minute, and once to OpenVINO."""
    if find_spec("torch") is None:
        yield
        return
    from isomer.runtime.exporting import conversion, export

    def remember(convert: Callable[[conversion.Graph], Any]) -> Callable[[conversion.Graph], Any]:
        converted: dict[object, Any] = {}

        def convert_new(graph: conversion.Graph) -> Any:
            key = graph.output, *(hash(value.numpy().tobytes()) for value in graph.module.state_dict().values())
            if key not in converted:
                converted[key] = convert(graph)
            return converted[key]

        return convert_new

    to_onnx, to_openvino = remember(conversion.to_onnx), remember(conversion.to_openvino)
    with pytest.MonkeyPatch.context() as patch:
        for module in (conversion, export):
            patch.setattr(module, "to_onnx", to_onnx)
            patch.setattr(module, "to_openvino", lambda graph: to_openvino(graph).clone())
        yield
