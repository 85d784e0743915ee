"""Finished shards on disk. Each is a zip of results, named after its first position, with its `Beginnings`."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path

from isomer.media.images.files import decode_gray, encode_image
from isomer.results import Results
from isomer.stream.frame_maps import Beginnings, LateObject
from isomer.system.files import atomic_path, report_write_errors

_BEGINNINGS = "beginnings.json"


def save_shard(archive: Path, results: Results, beginnings: Beginnings) -> None:
    """Write a shard; the positions of its beginnings are those in the whole video."""
    listed = {"shots": beginnings.shots, "late": [position for position, _ in beginnings.late]}
    with atomic_path(archive) as temporary, report_write_errors(archive):
        results.save(temporary)
        with zipfile.ZipFile(temporary, "a") as files:
            files.writestr(_BEGINNINGS, json.dumps(listed))
            for number, (_, late) in enumerate(beginnings.late):
                files.writestr(f"late/{number}.png", encode_image(late.values))


def list_finished(folder: Path) -> dict[Path, int]:
    """Return the shards that follow each other from the first frame on, each with the position after its last."""
    stops, stop = dict[Path, int](), 0
    while (archive := folder / f"{stop}.zip").exists() and archive not in stops:
        with Results.open(archive) as shard:
            stops[archive] = stop = stop + len(shard)
    return stops


def append_shard(archive: Path, results: Results, beginnings: Beginnings) -> None:
    """Add the frames and the beginnings of a shard to those of the shards before it."""
    with Results.open(archive) as shard:
        for position in range(len(shard)):
            results.append(shard.frame_times[position], shard.maps[position], shard.main_maps[position])
    with zipfile.ZipFile(archive) as files:
        if _BEGINNINGS in files.namelist():  # the shards of versions before 0.6.0 have none
            listed = json.loads(files.read(_BEGINNINGS))
            beginnings.shots += listed["shots"]
            for number, position in enumerate(listed["late"]):
                values = decode_gray(files.read(f"late/{number}.png"), str(archive))
                beginnings.late.append((position, LateObject(values)))
