"""Records come back as they were, and a file cannot name other code than that of the given packages."""

import json
from collections import Counter, OrderedDict, defaultdict, deque
from dataclasses import dataclass
from enum import Enum
from functools import cache, partial
from threading import Lock
from typing import NamedTuple

import numpy as np
import pytest

from isomer.system.records import load_record, save_record

NETWORK = object()


class Color(Enum):
    RED = 1


class Pair(NamedTuple):
    first: object
    second: object


@dataclass(eq=False)
class Node:
    _CACHES = ("cached",)

    value: object
    cached: dict | None = None

    def add(self, other):
        return self.value + other


def copy(value, folder):
    save_record(folder / "file", value, (__name__,), lambda item: "network" if item is NETWORK else None)
    return load_record(folder / "file", (__name__,), lambda names: dict.fromkeys(names, NETWORK))


def test_values_keep_their_types_and_their_order(tmp_path):
    values = [None, True, 3, float("inf"), "text", (1, [2]), Pair(1, ()), Color.RED, range(2, 9), slice(None, 4), {5}]
    values += [{2: 1, (0, 0.5): 2}, OrderedDict(b=1, a=2), Counter("aab"), defaultdict(list, a=[1]), deque([1], 2)]
    values += [frozenset([1]), np.float32(0.1), np.float64(2), np.True_, np.eye(2, dtype=np.uint8), NETWORK]
    assert repr(copy(values, tmp_path)) == repr(values)


def test_shared_values_stay_shared_and_caches_are_emptied(tmp_path):
    array, node = np.zeros(2), Node(None, {1: lambda: 0})
    node.value = (node, array)
    loaded, by_node = copy((node, {node: array}), tmp_path)
    assert (loaded.value[0] is loaded, loaded.value[1] is by_node[loaded], loaded.cached) == (True, True, {})


def test_calls_that_wait_can_be_made_after_loading(tmp_path):
    call, lock = copy((cache(partial(Node(2).add, other=3)), Lock()), tmp_path)
    assert (call(), lock.locked()) == (5, False)


@pytest.mark.parametrize("value", [lambda: 0, (n for n in ()), json.JSONDecoder(), json.loads, object()])
def test_what_cannot_be_loaded_is_refused_when_it_is_stored(value, tmp_path):
    with pytest.raises(TypeError, match="cannot be stored"):
        copy([value], tmp_path)


@pytest.mark.parametrize(
    "code", [("builtins", "eval"), ("json", "loads"), (__name__, "json.loads"), (__name__, "Enum")]
)
def test_a_file_cannot_name_other_code(code, tmp_path):
    np.savez(tmp_path / "file.npz", structure=np.frombuffer(json.dumps([["code", *code], []]).encode(), np.uint8))
    with pytest.raises(TypeError, match="cannot be loaded"):
        load_record(tmp_path / "file.npz", (__name__,), lambda _: {})
