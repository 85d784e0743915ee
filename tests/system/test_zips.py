"""Damage to the table of contents of a zip never changes what is read from it."""

import zipfile
from contextlib import suppress

from isomer.storage.result_files import DAMAGE
from isomer.system.zips import open_zip

FILES = {"maps/00000.png": b"first", "maps/00001.png": b"second", "an-entry-of-64.png": b"third", "last": b"fourth"}


def test_each_wrong_bit_is_harmless_or_found(tmp_path):
    path = tmp_path / "masks.zip"
    with zipfile.ZipFile(path, "w") as archive:
        for name, content in FILES.items():
            archive.writestr(name, content)
    data, harmless = path.read_bytes(), 0
    for place in range(data.index(b"PK\x01\x02"), len(data)):
        for bit in range(8):
            path.write_bytes(data[:place] + bytes([data[place] ^ 1 << bit]) + data[place + 1 :])
            with suppress(*DAMAGE), open_zip(path) as archive:
                assert {name: archive.read(name) for name in archive.namelist()} == FILES
                harmless += 1
    assert harmless  # such as those of a date
