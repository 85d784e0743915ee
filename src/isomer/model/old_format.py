"""Checkpoints in the format that PyTorch wrote before version 1.6, as published ImageNet weights often are.

`torch.load` refuses that format with `weights_only`, so such a file is repacked as today's zip. Nothing is unpickled
here: the opcodes are only listed.
"""

import io
import itertools
import pickletools
import zipfile
from typing import Any, BinaryIO

_ITEM_SIZES = {
    "torch BoolStorage": 1,
    "torch ByteStorage": 1,
    "torch CharStorage": 1,
    "torch ShortStorage": 2,
    "torch HalfStorage": 2,
    "torch BFloat16Storage": 2,
    "torch FloatStorage": 4,
    "torch IntStorage": 4,
    "torch DoubleStorage": 8,
    "torch LongStorage": 8,
}


def repack_as_zip(file: BinaryIO) -> io.BytesIO:
    """Return a checkpoint of the old format in that of today. A damaged file may raise any exception.

    The old format is five pickles, and then each storage after the number of its elements.
    """
    _magic, _protocol, _system, content, keys = (_take_pickle(file) for _ in range(5))
    content, item_sizes = _convert_references(content)
    storages = io.BytesIO(file.read())  # which reserves no memory for a length that is only claimed
    repacked = io.BytesIO()
    with zipfile.ZipFile(repacked, "w") as archive:
        archive.writestr("archive/version", "3\n")
        archive.writestr("archive/data.pkl", content)
        for key in (value for _, value, _ in pickletools.genops(keys) if isinstance(value, str)):
            size = int.from_bytes(storages.read(8), "little") * item_sizes.pop(key)
            data = storages.read(size)
            if len(data) != size:
                raise EOFError(f"storage {key} is incomplete")
            archive.writestr(f"archive/data/{key}", data)
    repacked.seek(0)
    return repacked


def _take_pickle(file: BinaryIO) -> bytes:
    """Read the bytes of the next pickle."""
    start = file.tell()
    for _ in pickletools.genops(file):
        pass
    length = file.tell() - start
    file.seek(start)
    return file.read(length)


def _convert_references(content: bytes) -> tuple[bytes, dict[str, int]]:
    """Return a pickle with today's references to storages, and the bytes per element for the key of each storage.

    A reference is the tuple `("storage", type, key, device, length, None)`, which today lacks the `None`.
    """
    values: list[Any] = []
    memo: dict[Any, Any] = {}
    item_sizes, is_kept, last_none = {}, bytearray([True]) * len(content), 0
    for opcode, argument, position in pickletools.genops(content):
        if opcode.name.endswith("PUT"):
            memo[argument] = values[-1]
        elif opcode.name == "BINPERSID":
            kind, key, _device, _length, _none, _tuple = values[-6:]
            item_sizes[key] = _ITEM_SIZES[kind]
            is_kept[last_none] = False
        else:
            values.append(memo[argument] if opcode.name.endswith("GET") else argument)
            if opcode.name == "NONE":
                last_none = position or 0
    return bytes(itertools.compress(content, is_kept)), item_sizes
