import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import pytest
from stand_ins import temporarily
from stand_ins.clocks import skip_pauses
from stand_ins.disks import lock_as_nfs_does, refuse_links, refuse_locks, refuse_removal
from stand_ins.limits import set_limits

from isomer.errors import InputError
from isomer.system.files import FileTransaction, atomic_path, remove_partial_files, undo_on_error

LONG = "x" * 251 + ".mp4"

posix_only = pytest.mark.skipif(sys.platform == "win32", reason="Windows has no modes, and links need a privilege")
windows_only = pytest.mark.skipif(sys.platform != "win32", reason="other systems replace open and read-only files")


def read_tree(folder: Path) -> dict[str, str | None]:
    """Return the content of all files below a folder, None for folders."""
    return {
        path.relative_to(folder).as_posix(): None if path.is_dir() else path.read_text()
        for path in sorted(folder.rglob("*"))
    }


def write_and_fail(folder: Path) -> None:
    with FileTransaction() as transaction:
        transaction.file(folder / "a.mp4").write_text("new")
        (transaction.folder(folder / "masks") / "0.png").write_text("new")
        transaction.file(folder / "b" / "c" / "d.mp4")
        raise KeyError


def write_with_conflict(folder: Path) -> None:
    """Write several outputs; a folder with the name of the last file prevents their completion."""
    with FileTransaction() as transaction:
        transaction.file(folder / "a.mp4").write_text("new")
        (transaction.folder(folder / "more" / "masks") / "0.png").write_text("new")
        masks = transaction.folder(folder / "masks")
        for name in ("0.png", "1.png", "9.png"):
            (masks / name).write_text("new")
        transaction.remove(folder / "masks" / "7.png")
        (folder / "masks" / "9.png" / "in the way").mkdir(parents=True)


@pytest.fixture(params=[True, False], ids=["links", "no links"])
def with_and_without_links(request: pytest.FixtureRequest) -> None:

    if not request.param:
        refuse_links()


@pytest.fixture
def no_pauses() -> None:
    set_limits(busy_file_pauses=(0,))


@pytest.fixture
def existing_files(tmp_path: Path) -> Path:
    (tmp_path / "masks").mkdir()
    for name in ("a.mp4", "masks/0.png", "masks/7.png", "masks/notes.txt"):
        (tmp_path / name).write_text("old")
    return tmp_path


@pytest.mark.usefixtures("with_and_without_links")
def test_outputs_appear_together_at_the_end(existing_files: Path) -> None:
    with FileTransaction() as transaction:
        transaction.file(existing_files / "a.mp4").write_text("new")
        transaction.file(existing_files / "b" / "c.gif").write_text("new")
        (transaction.folder(existing_files / "masks") / "0.png").write_text("new")
        (transaction.folder(existing_files / "d") / "0.png").write_text("new")
        transaction.remove(existing_files / "masks" / "7.png")
        assert (existing_files / "a.mp4").read_text() == "old"
        assert not (existing_files / "d").exists()
    assert read_tree(existing_files) == {
        "a.mp4": "new",
        "b": None,
        "b/c.gif": "new",
        "d": None,
        "d/0.png": "new",
        "masks": None,
        "masks/0.png": "new",
        "masks/notes.txt": "old",
    }


@pytest.mark.usefixtures("with_and_without_links")
def test_conflict_changes_no_files(existing_files: Path) -> None:
    before = read_tree(existing_files)
    with pytest.raises(InputError, match=r"masks: cannot be written \(Is a directory\); choose another output"):
        write_with_conflict(existing_files)
    assert read_tree(existing_files) == {**before, "masks/9.png": None, "masks/9.png/in the way": None}


def overwrite(folder: Path) -> None:
    with FileTransaction() as transaction:
        for name in ("masks/0.png", "a.mp4"):
            transaction.file(folder / name).write_text("new")


@windows_only
@pytest.mark.usefixtures("with_and_without_links", "no_pauses")
def test_an_open_output_changes_no_files(existing_files: Path) -> None:
    before = read_tree(existing_files)
    with (existing_files / "a.mp4").open(), pytest.raises(InputError, match=r"a\.mp4: .* close the programs that"):
        overwrite(existing_files)
    assert read_tree(existing_files) == before


@windows_only
def test_a_read_only_output_changes_no_files(existing_files: Path) -> None:
    before = read_tree(existing_files)
    (existing_files / "a.mp4").chmod(0o444)
    with pytest.raises(InputError, match=r"a\.mp4: cannot be written \(it is read-only\)"):
        overwrite(existing_files)
    assert read_tree(existing_files) == before


@windows_only
def test_an_output_is_replaced_when_its_reader_ends(existing_files: Path) -> None:
    before = read_tree(existing_files)
    with (existing_files / "a.mp4").open() as reader:
        skip_pauses(lambda _: reader.close())
        overwrite(existing_files)
    assert read_tree(existing_files) == {**before, "masks/0.png": "new", "a.mp4": "new"}


@pytest.mark.usefixtures("no_pauses")
def test_a_failed_clean_up_hides_no_error_and_is_completed_by_the_next_run(tmp_path: Path) -> None:

    def fail(obstacles: ExitStack) -> None:
        with atomic_path(tmp_path / "a.mp4") as partial_path:
            if sys.platform == "win32":
                obstacles.enter_context(partial_path.open())
            else:
                obstacles.enter_context(temporarily())
                refuse_removal()
            raise KeyError

    with ExitStack() as obstacles:
        with pytest.raises(KeyError):
            fail(obstacles)
        remove_partial_files(tmp_path / "a.mp4")
        assert len(list(tmp_path.glob(".*.mp4"))) == 1
    with atomic_path(tmp_path / "a.mp4") as partial_path:
        partial_path.write_text("new")
    assert read_tree(tmp_path) == {"a.mp4": "new"}


def test_error_changes_no_files(existing_files: Path) -> None:
    before = read_tree(existing_files)
    with pytest.raises(KeyError):
        write_and_fail(existing_files)
    assert read_tree(existing_files) == before


def test_folder_created_by_another_process_is_filled(tmp_path: Path) -> None:
    with FileTransaction() as transaction:
        (transaction.folder(tmp_path / "masks") / "0.png").write_text("new")
        (tmp_path / "masks").mkdir()
        (tmp_path / "masks" / "1.png").write_text("theirs")
    assert read_tree(tmp_path) == {"masks": None, "masks/0.png": "new", "masks/1.png": "theirs"}


def test_names_of_the_maximum_length_work_and_longer_ones_are_refused(tmp_path: Path) -> None:
    with atomic_path(tmp_path / LONG) as partial_path:
        partial_path.write_text("new")
    with FileTransaction() as transaction:
        (transaction.folder(tmp_path / LONG[:-4]) / LONG).write_text("new")
    assert sorted(path.name for path in tmp_path.iterdir()) == [LONG[:-4], LONG]
    with pytest.raises(InputError, match="cannot be written"), atomic_path(tmp_path / f"x{LONG}"):
        pass
    with pytest.raises(InputError, match="cannot be written"), FileTransaction() as transaction:
        transaction.folder(tmp_path / f"x{LONG}")
    assert len(list(tmp_path.iterdir())) == 2


@pytest.mark.skipif(sys.platform != "linux", reason="names of files are text")
def test_names_with_invalid_utf8_are_written(tmp_path: Path) -> None:
    path = tmp_path / os.fsdecode(b"caf\xe9.mp4")
    with atomic_path(path) as partial_path:
        partial_path.write_text("new")
    assert [os.fsencode(file.name) for file in tmp_path.iterdir()] == [b"caf\xe9.mp4"]


def test_folder_instead_of_a_file_is_refused(tmp_path: Path) -> None:
    (tmp_path / "a.mp4").mkdir()
    with pytest.raises(InputError, match=r"a\.mp4: is a folder"), FileTransaction() as transaction:
        transaction.file(tmp_path / "a.mp4")


@pytest.mark.skipif(os.name == "nt", reason="links need rights there")
def test_broken_link_instead_of_a_folder_is_refused(tmp_path: Path) -> None:
    (tmp_path / "masks").symlink_to("gone")
    with pytest.raises(InputError, match="masks: is a broken link, not a folder"), FileTransaction() as transaction:
        transaction.folder(tmp_path / "masks")
    assert [path.name for path in tmp_path.iterdir()] == ["masks"]


WAITING_SCRIPT = """
import sys
from pathlib import Path
from isomer.system import files
from isomer.system.files import FileTransaction, atomic_path

transaction = FileTransaction()
with atomic_path(transaction.file(Path(sys.argv[1]))):  # some libraries replace the file that they get
    pass
for name in "masks", "new":
    (transaction.folder(Path(name)) / "0.png").touch()
print("there", flush=True)
sys.stdin.read()
"""


@contextmanager
def start_writer(folder: Path, name: str = "clip.mp4") -> Iterator[None]:
    """Let another process write a file, the existing folder `masks` and the folder `new`; kill it at the end."""
    (folder / "masks").mkdir()
    command = [sys.executable, "-c", WAITING_SCRIPT, name]
    with subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        assert process.stdout.readline().strip() == b"there"
        yield
        process.kill()


def write_again(folder: Path) -> None:
    with FileTransaction() as transaction:
        transaction.file(folder / "clip.mp4")
        transaction.folder(folder / "masks")
        transaction.folder(folder / "new")


@pytest.mark.parametrize("name", ["clip.mp4", LONG], ids=["short", "long"])
def test_partial_files_of_a_killed_process_are_removed(tmp_path: Path, name: str) -> None:
    with start_writer(tmp_path, name):
        pass
    other_name = f"{name[:-5]}y.mp4"
    with FileTransaction() as transaction:
        transaction.file(tmp_path / other_name)
        transaction.folder(tmp_path / "masks2")
        for path in (name, "masks", "new"):
            remove_partial_files(tmp_path / path)
    assert read_tree(tmp_path) == {other_name: "", "masks": None, "masks2": None}


def test_next_run_removes_partial_files_of_killed_processes_only(tmp_path: Path) -> None:
    with start_writer(tmp_path):
        partial_paths = set(tmp_path.rglob("*"))
        write_again(tmp_path)
        assert set(tmp_path.rglob("*")) == {*partial_paths, tmp_path / "clip.mp4", tmp_path / "new"}
    write_again(tmp_path)
    assert read_tree(tmp_path) == {"clip.mp4": "", "masks": None, "new": None}


def test_partial_files_are_removed_where_only_writers_may_lock(tmp_path: Path) -> None:

    with start_writer(tmp_path):
        pass
    lock_as_nfs_does()
    write_again(tmp_path)
    assert read_tree(tmp_path) == {"clip.mp4": "", "masks": None, "new": None}


def test_partial_files_stay_on_a_file_system_without_locks(tmp_path: Path) -> None:

    refuse_locks()
    with atomic_path(tmp_path / "clip.mp4") as partial_path:
        partial_path.write_text("first")
        write_again(tmp_path)
    assert read_tree(tmp_path) == {"clip.mp4": "first", "masks": None, "new": None}


@posix_only
@pytest.mark.parametrize("mode", [0o600, 0o664, 0o444])
def test_a_replaced_file_keeps_its_mode(mode: int, tmp_path: Path) -> None:
    files = tmp_path / "a.mp4", tmp_path / "masks/0.png"
    (tmp_path / "masks").mkdir()
    for file in files:
        file.write_text("old")
        file.chmod(mode)
    with FileTransaction() as transaction:
        hidden = transaction.file(files[0])
        assert hidden.stat().st_mode & 0o077 == mode & 0o077
        hidden.write_text("new")
        (transaction.folder(tmp_path / "masks") / "0.png").write_text("new")
    assert [(file.read_text(), file.stat().st_mode & 0o777) for file in files] == [("new", mode)] * 2


@posix_only
def test_a_link_stays_and_its_file_is_replaced(tmp_path: Path) -> None:
    for name in "masks", "disk":
        (tmp_path / name).mkdir()
    links = {"a.mp4": "disk/a", "b.mp4": "disk/missing", "masks/0.png": "../disk/0", "masks/1.png": "../disk/1"}
    for link, target in links.items():
        (tmp_path / link).symlink_to(target)
    for name in "a01":
        (tmp_path / "disk" / name).write_text("old")
    with FileTransaction() as transaction:
        folder = transaction.folder(tmp_path / "masks")
        for name in "a.mp4", "b.mp4":
            transaction.file(tmp_path / name).write_text(name)
        for name in "0.png", "1.png":
            (folder / name).write_text(name)
    assert {link: str((tmp_path / link).readlink()) for link in links} == links
    assert read_tree(tmp_path / "disk") == {"a": "a.mp4", "missing": "b.mp4", "0": "0.png", "1": "1.png"}


@posix_only
def test_a_link_to_a_pipe_is_refused(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "a.png").symlink_to("pipe")
    with pytest.raises(InputError, match="no file"), atomic_path(tmp_path / "a.png"):
        pass
    assert (tmp_path / "pipe").is_fifo()


@pytest.mark.parametrize("fails", [True, False])
def test_finished_transactions_are_taken_back_after_a_later_error(fails: bool, tmp_path: Path) -> None:
    def write(name: str, text: str) -> None:
        with atomic_path(tmp_path / name) as hidden:
            hidden.write_text(text)

    write("old", "first")
    with suppress(KeyError), undo_on_error(tmp_path / "old", tmp_path / "new"):
        write("old", "second")
        write("old", "third")
        with undo_on_error(tmp_path / "new"):
            write("new", "first")
        write("cache", "first")
        assert (tmp_path / "old").read_text() == "third"
        if fails:
            raise KeyError
    expected = {"old": "first"} if fails else {"old": "third", "new": "first"}
    assert read_tree(tmp_path) == expected | {"cache": "first"}
