"""Text files that describe all frames, and how the writers of such formats produce them."""

import json
import tempfile
from abc import abstractmethod
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack
from types import MappingProxyType
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.rle import encode_rle
from isomer.media.frame import Frame, Pixels
from isomer.media.labels import object_ids
from isomer.media.writing.frame_writer import FrameWriter

OBJECT_LABEL = "object"
"""Label of an object without a name, in formats that need one."""


class DocumentWriter(FrameWriter):
    """Writes a record per frame to a temporary file, and the document from these records at the end, as a stream."""

    suffixes: tuple[str, ...] = (".json",)

    def _open(self, resources: ExitStack) -> None:
        hidden = self._transaction.file(self.path)
        records = tempfile.TemporaryFile("w+", encoding="utf-8", dir=hidden.parent)  # noqa: SIM115
        self._records = resources.enter_context(records)
        self._document = resources.enter_context(hidden.open("w", encoding="utf-8"))

    def _add_record(self, record: dict[str, Any]) -> None:
        self._records.write(json.dumps(record) + "\n")

    def _read_records(self) -> Iterator[dict[str, Any]]:
        """Yield all records; one such iteration at a time."""
        self._records.seek(0)
        return map(json.loads, self._records)

    def _finish(self) -> None:
        self._document.writelines(self._parts())

    @abstractmethod
    def _parts(self) -> Iterator[str]:
        """Yield the document in parts."""


class AnnotationWriter(DocumentWriter):
    """Writes the objects of every frame; a record has the frame's index and name, and its objects by ID."""

    _object_ids: frozenset[int] = frozenset()  # of the frames so far
    _frame_count = 0
    _names: Mapping[int, str] = MappingProxyType({})  # by object ID

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        visible_ids = object_ids(image)
        self._object_ids = self._object_ids.union(visible_ids)
        self._frame_count += 1
        self._names = getattr(frame, "names", self._names)
        objects = {object_id: self._describe(np.asarray(image == object_id, np.uint8)) for object_id in visible_ids}
        self._add_record({"index": frame.index, "name": frame.name, "objects": objects})

    def _label(self, object_id: int) -> str:
        return self._names.get(object_id, OBJECT_LABEL)

    def _list_labels(self) -> list[str]:
        """Return the labels of all objects so far, each once."""
        return list(dict.fromkeys(map(self._label, sorted(self._object_ids)))) or [OBJECT_LABEL]

    def _describe(self, mask: NDArray[np.uint8]) -> dict[str, Any]:
        """Return the entries of an object with this mask."""
        return {
            "segmentation": self._segmentation(mask),
            "bbox": list(cv2.boundingRect(mask)),
            "area": int(np.count_nonzero(mask)),
        }

    def _segmentation(self, mask: NDArray[np.uint8]) -> Any:
        return encode_rle(mask)


def json_array(items: Iterable[Any]) -> Iterator[str]:
    """Yield a JSON array in parts, with one item per line."""
    separator = "["
    for item in items:
        yield f"{separator}\n{json.dumps(item)}"
        separator = ","
    yield "[]" if separator == "[" else "\n]"
