from __future__ import annotations

import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from isomer.errors import InputError
from isomer.files import FileTransaction, lock_folder


def test_only_one_process_holds_the_lock(tmp_path: Path) -> None:
    """Threads release and take the lock at the same time; a lock on a removed file does not count."""
    holders: list[int] = []

    def enter(index: int) -> int:
        try:
            with lock_folder(tmp_path / "run"):
                holders.append(index)
                assert holders == [index]
                holders.remove(index)
        except InputError:
            return 0
        return 1

    with ThreadPoolExecutor(8) as pool:
        assert sum(pool.map(enter, range(400))) > 0
    assert list(tmp_path.rglob("*")) == [tmp_path / "run"]


def test_unused_new_folders_are_removed(tmp_path: Path) -> None:
    with pytest.raises(KeyError), lock_folder(tmp_path / "new" / "run"):
        raise KeyError
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("kind", ["file", "folder"])
def test_a_folder_that_another_process_removes_is_made_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    """A process that ends with an error removes its folder just before another one writes there."""
    parent, creator = tmp_path / "out", {"file": "mkstemp", "folder": "mkdtemp"}[kind]
    create = getattr(tempfile, creator)
    removals = iter([parent.rmdir, parent.rmdir])

    def create_late(**options: object) -> object:
        next(removals, lambda: None)()
        return create(**options)

    monkeypatch.setattr(tempfile, creator, create_late)
    with FileTransaction() as transaction:
        getattr(transaction, kind)(parent / "new")
    assert [path.name for path in parent.iterdir()] == ["new"]
