"""Zips of masks, and the zips in which annotation tools export."""

from collections.abc import Callable
from functools import partial
from pathlib import Path, PurePosixPath

from isomer.errors import InputError, brief
from isomer.media.annotations.drawn_masks import frame_name
from isomer.media.images.files import IMAGE_SUFFIXES, read_bytes
from isomer.media.reading.folder import natural_order
from isomer.system.zips import open_zip

_MAX_BYTES = 1 << 28  # of a file in a zip or a folder of several kinds of files, and of all its documents together
DOCUMENT_SUFFIXES = frozenset({".json", ".xml"})
_ANNOTATION_KEYS = (b"<annotations", b'"annotations"', b'"predictions"')
"""Parts of a document from which it holds annotations, not settings."""
_OBJECT_FOLDER = "SegmentationObject"
"""Folder with the masks of objects in PASCAL VOC's layout, beside those of classes and the pictures."""


class MaskArchive:
    """A zip that is never unpacked to disk, or the folder that somebody has unpacked it to."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._read_file: Callable[[str], bytes]
        if path.is_dir():
            files = [file for pattern in ("*", "*/*") for file in path.glob(pattern) if file.is_file()]
            sizes = {file.relative_to(path).as_posix(): file.stat().st_size for file in files}
            self._read_file = lambda name: read_bytes(path / name)
        else:
            try:
                archive = open_zip(path)
                sizes = {entry.filename: entry.file_size for entry in archive.infolist()}
            except Exception as error:  # a damaged zip may raise anything
                raise InputError(f"{path}: not a zip that can be read ({brief(error)}); give a complete one") from error
            self._read_file = archive.read
        self._sizes = {name: size for name, size in sizes.items() if not _is_hidden(name)}

    def read_document(self) -> bytes | None:
        """Return the annotation file of the zip, or None if it has none."""
        sizes = {name: size for name, size in self._sizes.items() if _suffix(name) in DOCUMENT_SUFFIXES}
        if len(sizes) > 1 and sum(sizes.values()) > _MAX_BYTES:
            problem = f"its JSON and XML files are larger than {_MAX_BYTES >> 20} MiB together"
            raise InputError(f"{self.path}: {problem}; give the annotation file alone")
        contents = {name: self._read(name) for name in sizes}
        annotations = [name for name, content in contents.items() if any(key in content for key in _ANNOTATION_KEYS)]
        if len(annotations) > 1:
            names = brief(", ".join(annotations))
            raise InputError(f"{self.path}: holds several annotation files ({names}); give one of them alone")
        return contents[annotations[0]] if annotations else None

    def find_images(self) -> dict[str, Callable[[], bytes]]:
        """Return functions that read the images, by the names of their frames, in natural order."""
        images = [name for name in self._sizes if _suffix(name) in IMAGE_SUFFIXES]
        objects = [name for name in images if _OBJECT_FOLDER in PurePosixPath(name).parts]
        readers: dict[str, Callable[[], bytes]] = {}
        try:
            for image in sorted(objects or images, key=natural_order):
                name = frame_name(image)
                if name in readers:
                    raise ValueError(f"two images named {name}")
                readers[name] = partial(self._read, image)
        except ValueError as error:
            raise InputError(f"{self.path}: holds {error}; give one sequence, with short file names") from error
        if not readers:
            raise InputError(f"{self.path}: contains no images; give masks")
        return readers

    def _read(self, name: str) -> bytes:
        if self._sizes[name] > _MAX_BYTES:
            raise InputError(f"{self.path}: {brief(name)} is larger than {_MAX_BYTES >> 20} MiB; leave it out")
        try:
            return self._read_file(name)
        except Exception as error:  # a damaged zip may raise anything
            raise InputError(f"{self.path}: {brief(name)} cannot be read ({brief(error)}); zip it again") from error


def _suffix(name: str) -> str:
    return PurePosixPath(name).suffix.lower()


def _is_hidden(name: str) -> bool:
    parts = PurePosixPath(name).parts
    return not parts or parts[-1].startswith(".") or "__MACOSX" in parts
