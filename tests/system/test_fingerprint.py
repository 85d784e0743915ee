"""A fingerprint changes with every byte of its files, and with nothing else about them."""

import os
import shutil

import pytest
from stand_ins.limits import set_limits
from stand_ins.work import forbid_work

from isomer.system.fingerprint import fingerprint


@pytest.fixture(params=["small", "large"])
def file(request, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    set_limits(file_time_resolution=0)
    (path := tmp_path / "video").write_bytes(bytes(5_000_000 if request.param == "large" else 600_000))
    os.utime(path, (1000, 1000))
    return path


@pytest.mark.parametrize("in_place", [False, True])
def test_a_byte_in_the_middle_counts_although_size_and_time_stay(file, in_place):
    before, changed = fingerprint(files=[file], in_place=in_place), file.stat().st_ctime_ns
    file.write_bytes(bytes(300_000) + b"x" + bytes(file.stat().st_size - 300_001))
    while os.name != "nt" and (file.stat().st_mtime != 1000 or file.stat().st_ctime_ns == changed):
        os.utime(file, (1000, 1000))  # Windows has no time of the last change that programs cannot set
    assert fingerprint(files=[file], in_place=in_place) != before


def test_a_copy_has_the_same_fingerprint(file):
    copy = shutil.copyfile(file, file.with_name("copy"))
    assert fingerprint("option", files=[copy]) == fingerprint("option", files=[file]) != fingerprint(files=[file])


@pytest.mark.parametrize("file", ["large"], indirect=True)
def test_a_large_file_is_read_once_unless_its_note_is_damaged(file, tmp_path):
    expected = fingerprint(files=[file])
    [note] = tmp_path.glob("isomer/fingerprints/*")
    note.write_text("x" + note.read_text()[1:])
    assert fingerprint(files=[file]) == expected
    forbid_work("hashing files")
    assert fingerprint(files=[file]) == expected
