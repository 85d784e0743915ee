from pathlib import Path

import pytest

from isomer.errors import InputError
from isomer.system.files import undo_on_error
from isomer.system.replacing import allow_overwriting, save_file


@pytest.fixture(autouse=True)
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path / "cache"


def test_without_a_cache_a_file_is_replaced_only_by_the_same_bytes(cache: Path, tmp_path: Path) -> None:
    cache.write_text("no folder")
    for _ in range(2):
        save_file(tmp_path / "a", b"first")
    with pytest.raises(InputError, match="overwrite=True"):
        save_file(tmp_path / "a", b"second")
    assert (tmp_path / "a").read_bytes() == b"first"


def test_a_damaged_record_begins_again(cache: Path, tmp_path: Path) -> None:
    save_file(tmp_path / "a", b"first")
    [record] = cache.glob("isomer/*")
    record.write_text("damaged" * 100)
    for data in b"first", b"second":
        save_file(tmp_path / "a", data)
    assert (tmp_path / "a").read_bytes() == b"second"


def test_a_copy_under_another_name_is_the_users(tmp_path: Path) -> None:
    save_file(tmp_path / "a", b"first")
    copy = (tmp_path / "a").copy(tmp_path / "b")
    with pytest.raises(InputError):
        save_file(copy, b"second")
    with allow_overwriting(), allow_overwriting(False):
        save_file(copy, b"second")
    assert copy.read_bytes() == b"second"


def test_a_file_that_is_restored_is_still_proven(tmp_path: Path) -> None:
    def save_and_fail() -> None:
        with undo_on_error(path):
            save_file(path, b"second")
            raise KeyError

    save_file(path := tmp_path / "a", b"first")
    with pytest.raises(KeyError):
        save_and_fail()
    save_file(path, b"third")
    assert path.read_bytes() == b"third"
