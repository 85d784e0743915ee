from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from stand_ins.disks import before_creating

from isomer.errors import InputError
from isomer.system.files import FileTransaction, local_path, lock_folder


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
def test_a_folder_that_another_process_removes_is_made_again(tmp_path: Path, kind: str) -> None:
    """A process that ends with an error removes its folder just before another one writes there."""
    parent = tmp_path / "out"
    removals = iter([parent.rmdir, parent.rmdir])

    before_creating(".new", lambda mode: next(removals, lambda: None)())
    with FileTransaction() as transaction:
        getattr(transaction, kind)(parent / "new")
    assert [path.name for path in parent.iterdir()] == ["new"]
    assert not list(removals)


@pytest.mark.parametrize(("kind", "mode"), [("file", 0o666), ("folder", 0o777)])
def test_outputs_are_never_private_and_a_refusal_is_final(tmp_path: Path, kind: str, mode: int) -> None:
    """On Windows, `chmod` does not open a private folder, and `os.access` calls a read-only folder writable."""
    modes = []

    def refuse(mode: int) -> None:
        modes.append(mode)
        if len(modes) > 1:  # the first one is the lock
            raise PermissionError(13, "Access is denied")

    before_creating(".new", refuse)
    with pytest.raises(InputError, match=r"new: cannot be written \(Access is denied\)"), FileTransaction() as files:
        getattr(files, kind)(tmp_path / "new")
    assert modes == [0o666, mode]
    assert list(tmp_path.iterdir()) == []


def test_the_error_for_a_url_has_no_password() -> None:
    with pytest.raises(InputError, match=r"^https://videos\.example/a\.mp4: is a URL"):
        local_path("https://me:secret@videos.example/a.mp4?key=secret")
