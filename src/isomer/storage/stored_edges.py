"""The edges of a video's last output, beside its stored maps. Most further outputs need the same ones.

Edges remember nothing beyond an anchor, so each file has those from one anchor to the next. A run that goes on, or that
has found an object late, then computes only the edges of the parts that are new.
"""

import hashlib
import math
import zipfile
from collections.abc import Generator
from contextlib import ExitStack, suppress
from itertools import count
from pathlib import Path

import numpy as np

from isomer.edges.edge_refiner import RefineEdges
from isomer.errors import InputError
from isomer.flow import ANCHOR_INTERVAL
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import Image
from isomer.media.matte import Matte, SoftAlpha
from isomer.objects.tracked_object import MapSequence
from isomer.options import VideoOptions
from isomer.runtime import Runtime
from isomer.storage import Results
from isomer.storage.result_files import DAMAGE
from isomer.storage.reuse import MAX_BYTES
from isomer.storage.stored_parts import EDGES
from isomer.system.files import atomic_path
from isomer.system.zips import open_zip

_PLANES = "alpha", "is_far"  # of a `Matte`
_MAX_BYTES = MAX_BYTES // 4  # beyond which no more are kept: they would push out maps of other videos, which cost more

type _Writer = Generator[None, tuple[Matte, bytes] | None]


class StoredEdges(ExitStack):
    """Reads and writes the edges of one output; a context manager. A full disk only ends the storing.

    Args:
        results: Their `edges_folder` has the files.
        options: Options of the output.
        maps: The maps that the output shows; None for all of results that still grow.
    """

    def __init__(self, results: Results, options: VideoOptions, maps: MapSequence | None = None) -> None:
        super().__init__()
        self._results, self._maps, self._kind = results, maps, options.edges
        settings = options.edges, options.window, options.hiding is not None, Runtime.from_options(options)
        self._settings = ascii(settings).encode()
        self._room = _MAX_BYTES

    def wrap(self, refine: RefineEdges, first: int = 0, stop: int | None = None) -> RefineEdges:
        """Return a refiner for the frames from the anchor `first` up to `stop`, which reads the stored parts."""
        folder, positions = self._results.edges_folder, count(first)
        if folder is None or self._kind == "map":
            return refine
        part: zipfile.ZipFile | _Writer

        def read_or_refine(frame: Frame, values: Image, hair: Image | None) -> SegmentedFrame:
            nonlocal part
            if (position := next(positions)) % ANCHOR_INTERVAL == 0:
                self.close()
                file = folder / f"{EDGES}-{position}.zip"
                part = self._open(file, position, stop) or self._create(file)
            if isinstance(part, zipfile.ZipFile):
                alpha, is_far = (_decode(part.read(f"{name}/{position % ANCHOR_INTERVAL}")) for name in _PLANES)
                soft = SoftAlpha(alpha) if self._kind == "matte" else None
                return SegmentedFrame.from_frame(frame, Matte(alpha, values, is_far), alpha=soft)
            segmented = refine(frame, values, hair)
            matte = vars(segmented)["probability"]  # a frame with transparent pixels has none, which ends the part
            with suppress(StopIteration):
                part.send((matte, _hash_maps(values, hair)) if isinstance(matte, Matte) else None)
            return segmented

        return read_or_refine

    def _open(self, file: Path, start: int, stop: int | None) -> zipfile.ZipFile | None:
        """Open the part that begins at a position; None if it is missing, short, damaged or of other maps."""
        maps = self._results.maps if self._maps is None else self._maps
        positions = range(start, min(start + ANCHOR_INTERVAL, stop or len(maps)))
        if self._maps is None and len(positions) < ANCHOR_INTERVAL:  # the other maps of the part are yet to come
            return None
        with suppress(*DAMAGE), ExitStack() as stack:
            files = stack.enter_context(open_zip(file))
            key = self._settings + b"".join(_hash_maps(maps[n], self._results.read_hair(n)) for n in positions)
            has_all = len(files.filelist) >= len(_PLANES) * len(positions)
            if has_all and files.comment.startswith(key) and files.testzip() is None:
                self._room -= sum(info.file_size for info in files.filelist)
                self.push(stack.pop_all())
                return files
        return None

    def _create(self, file: Path) -> _Writer:
        writer = self._write(file)
        next(writer, None)
        self.callback(next, writer, None)
        return writer

    def _write(self, file: Path) -> _Writer:
        """Write the edges that are sent, until None comes. As a generator it suppresses only its own errors."""
        with suppress(OSError, InputError), atomic_path(file) as temporary, zipfile.ZipFile(temporary, "w") as files:
            files.comment = self._settings
            for number in count():
                if (item := (yield)) is None:
                    break
                matte, digest = item
                for name in _PLANES:
                    files.writestr(zipfile.ZipInfo(f"{name}/{number}"), data := _encode(getattr(matte, name)))
                    self._room -= len(data)
                files.comment += digest
                if self._room < 0:
                    raise OSError("the edges are beyond their limit")


def _hash_maps(values: Image, hair: Image | None) -> bytes:
    return hashlib.sha256(values.tobytes() + (b"" if hair is None else hair.tobytes())).digest()


def _encode(plane: Image) -> bytes:
    """Return the runs of equal words of a plane. It is own code for speed: a TIFF takes eight times as long to read."""
    words = np.ascontiguousarray(plane).view(_choose_word(plane.shape[1])).ravel()
    ends = np.append(np.flatnonzero(words[1:] != words[:-1]), len(words) - 1)
    numbers = np.concatenate([[plane.shape[1], len(ends)], np.diff(ends, prepend=-1)])
    return b"".join([numbers.astype("<u4").tobytes(), words[ends].tobytes()])


def _decode(data: bytes) -> Image:
    width, run_count = np.frombuffer(data, "<u4", 2).tolist()
    lengths = np.frombuffer(data, "<u4", run_count, offset=8)
    words = np.frombuffer(data, _choose_word(width), offset=8 + lengths.nbytes)
    return words.repeat(lengths).view(np.uint8).reshape(-1, width)


def _choose_word(width: int) -> str:
    """Return the longest type of integer into which the rows of a plane can be divided."""
    return f"u{math.gcd(width, 8)}"
