"""The video of the page: each frame above its probability map, so that the two cannot get out of step.

It is H.264 without B-frames, so frames between two key frames can be replaced without encoding the others again: an
updated preview takes as long as the maps that have changed.
"""

import json
import math
import zlib
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from fractions import Fraction
from functools import cache, lru_cache, partial
from itertools import groupby, starmap
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
from av.container import InputContainer
from av.packet import Packet
from av.video.reformatter import VideoReformatter
from av.video.stream import VideoStream
from numpy.typing import NDArray

from isomer.corrections.patched_edges import PatchedEdges
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.masks import probability_from_uint8, probability_to_uint8
from isomer.media import Frame, OutputFormat, SegmentedFrame, open_output
from isomer.media.frame import Source, display_size, get_tracks
from isomer.media.images.files import encode_image
from isomer.media.reading.tracks import Tracks
from isomer.media.writing.frame_writer import FrameWriter
from isomer.media.writing.video import open_h264
from isomer.objects.tracked_object import MapSequence
from isomer.options import VideoOptions
from isomer.pipeline import select_maps
from isomer.serve.jobs import CHECKSUMS, PREVIEW_VIDEO, TIMES, picture_path
from isomer.serve.workers.worker_process import Report
from isomer.storage import Results
from isomer.system.files import FileTransaction, atomic_path, discard
from isomer.system.prefetch import Stages
from isomer.system.steps import WRITING, advance

_MAX_PIXELS = 960 * 540  # maximum number of pixels of a frame in the preview
_KEY_FRAME_INTERVAL = 12  # maximum distance of key frames in the video, for quick seeking
_MAX_PICTURES = 2000  # number of the newest frames that a running job keeps as JPEG, about 100 kB each


@dataclass
class _PreviewSource:
    """Properties of the preview video; see `Source`."""

    path: Path
    size: tuple[int, int]
    fps: Fraction
    count: int | None
    tracks: Tracks | None


@contextmanager
def create_preview(folder: Path, source: Source, results: Results) -> Iterator[Callable[[Frame], None]]:
    """Yield a function that adds the next frame to the preview of a job, once the results have it.

    The video cannot be played before its end, so each frame is also written as JPEG.
    """
    times: list[float] = []
    checksums: list[int] = []

    def add(frame: Frame) -> None:
        values = results.main_maps[len(times)]
        segmented = _load_refiner("refined")(reduce_frame(frame, source), values, results.read_hair(len(times)))
        writer.write(segmented)
        picture_path(folder, len(times)).write_bytes(encode_picture(segmented))
        discard(picture_path(folder, len(times) - _MAX_PICTURES))  # a client may be reading it
        times.append(frame.time)
        checksums.append(_checksum(values))

    (folder / PREVIEW_VIDEO).parent.mkdir(exist_ok=True)
    with open_output(_create_format(source), folder / PREVIEW_VIDEO, source) as writer:
        yield add
    (folder / CHECKSUMS).write_text(json.dumps(checksums), encoding="utf-8")
    with atomic_path(folder / TIMES) as path:  # last: with it the preview is complete
        path.write_text(json.dumps({"times": times}), encoding="utf-8")


def write_preview(
    path: Path, folder: Path, source: Source, results: Results, options: VideoOptions, report: Report
) -> None:
    """Write the preview of a job with its corrections, with selected objects, or with other edges."""
    maps = select_maps(results, options)
    changed = _find_changed(folder, maps) if options.edges == VideoOptions.edges else range(len(maps))
    render = start_rendering(results, options)
    open_preview(folder).write_changed(path, source, changed, lambda frame: render(frame, frame.index), report)


def _find_changed(folder: Path, maps: MapSequence) -> set[int]:
    checksums = json.loads((folder / CHECKSUMS).read_bytes())
    return {position for position, values in enumerate(maps) if _checksum(values) != checksums[position]}


def _checksum(values: NDArray[np.uint8]) -> int:
    return zlib.crc32(values.tobytes())


@lru_cache(maxsize=1)  # mostly the next request is of the same job
def open_preview(folder: Path) -> Preview:
    """Return the preview of a finished job."""
    return Preview(folder / PREVIEW_VIDEO)


@lru_cache(maxsize=1)  # each correction asks for the same one again
def read_preview_frame(folder: Path, position: int) -> Frame:
    """Return a frame of the preview of a finished job."""
    [frame] = open_preview(folder).frames({position})
    return frame


def encode_picture(frame: SegmentedFrame) -> bytes:
    """Return a frame of the preview's size above its map, as JPEG."""
    return encode_image(_stack_with_map(frame), ".jpg")


def _create_format(source: Source, has_audio: bool = True) -> OutputFormat:
    """Return the output format of the preview, an H.264 video.

    Frames larger than 960 x 540 in area are downscaled. Both sides are even, and pixels are square.
    """
    width, height = preview_size(source)

    def open_writer(path: Path, source: Source, transaction: FileTransaction) -> FrameWriter:
        tracks = get_tracks(source) if has_audio else None
        audio = tracks and tracks.for_browsers()
        preview = _PreviewSource(source.path, (width, 2 * height), source.fps, source.count, audio)
        return open_h264(path, preview, transaction, crf="22", g=str(_KEY_FRAME_INTERVAL), bf="0")

    return OutputFormat(
        lambda frame, _: _stack_with_map(frame),
        open_writer,
        "_preview.mp4",
        "H.264 video, each frame above its map",
    )


def _stack_with_map(frame: SegmentedFrame) -> NDArray[np.uint8]:
    values = probability_to_uint8(frame.probability)
    return np.vstack((frame.image, cv2.cvtColor(values, cv2.COLOR_GRAY2RGB)))


def preview_size(source: Source) -> tuple[int, int]:
    """Return the (width, height) of a frame in the preview."""
    width, height = display_size(source)
    scale = min(1.0, math.sqrt(_MAX_PIXELS / (width * height)))
    return max(2, round(width * scale / 2) * 2), max(2, round(height * scale / 2) * 2)


def start_rendering(results: Results, options: VideoOptions) -> Callable[[Frame, int], SegmentedFrame]:
    """Return a function that segments a frame of the preview's size at a position, never with a matte."""
    refiner = _load_refiner("map" if options.edges == "map" else "refined")
    add_patches = PatchedEdges(results, partial(select_maps, results, options), refiner)

    def render(frame: Frame, position: int) -> SegmentedFrame:
        unpatched = refiner(frame, add_patches.unpatched_maps[position], results.read_hair(position))
        return add_patches(unpatched, position)

    return render


def reduce_frame(frame: Frame, source: Source) -> Frame:
    """Return a frame of the video in the size of the preview."""
    return frame.replace(image=frame.decoded.resize(preview_size(source)), load_image16=None)


_load_refiner = cache(EdgeRefiner)


class Preview:
    """A preview on disk."""

    def __init__(self, path: Path) -> None:
        self._path = path
        with av.open(str(path.absolute())) as container:
            packets = list(_read_packets(container))
        self._timestamps = [packet.pts or 0 for packet in packets]
        self._key_frames = [position for position, packet in enumerate(packets) if packet.is_keyframe]

    def __len__(self) -> int:
        return len(self._timestamps)

    def frames(self, positions: Collection[int]) -> Iterator[Frame]:
        """Yield the frames at some positions, in order."""
        for frame, _ in self._decode(positions):
            yield frame

    def write_changed(
        self,
        path: Path,
        source: Source,
        changed: Collection[int],
        redraw: Callable[[Frame], SegmentedFrame],
        report: Callable[[int, int], object],
    ) -> None:
        """Write the preview with the frames at the changed positions drawn again."""

        def render(frame: Frame, values: NDArray[np.uint8]) -> SegmentedFrame:
            if frame.index in changed:
                return redraw(frame)
            return SegmentedFrame.from_frame(frame, probability_from_uint8(values))

        output = _create_format(source, has_audio=False)
        new_packets: dict[int, Packet[VideoStream]] = {}
        for positions in self._find_runs(changed):
            run = path.with_name(f"{path.stem}-{positions[0]}{path.suffix}")
            with open_output(output, run, source) as writer, Stages(2) as stages:
                for frame in stages.prefetch(starmap(render, stages.prefetch(self._decode(positions)))):
                    writer.write(frame)
                    report(frame.index, len(self._timestamps))
                    advance(WRITING, frame.index, len(self._timestamps))
            with av.open(str(run.absolute())) as container:
                new_packets |= zip(positions, _read_packets(container), strict=True)
            discard(run)
        self._replace_packets(path, new_packets)

    def _replace_packets(self, path: Path, new_packets: dict[int, Packet[Any]]) -> None:
        """Write the preview with other packets at some positions."""
        with (
            av.open(str(self._path.absolute())) as base,
            av.open(str(path.absolute()), "w", options={"movflags": "+faststart"}) as container,
        ):
            streams = [container.add_stream_from_template(stream) for stream in base.streams]
            positions = iter(range(len(self._timestamps)))
            for packet in base.demux():
                if not packet.size or packet.stream is None:
                    continue
                stream = streams[packet.stream.index]
                if packet.stream.type == "video":
                    position = next(positions)
                    packet = new_packets.get(position, packet)
                    packet.pts = packet.dts = self._timestamps[position]
                packet.stream = stream
                container.mux(packet)

    def _find_runs(self, positions: Collection[int]) -> Iterator[Sequence[int]]:
        """Yield runs of frames, from one key frame to another, that contain the positions."""
        ends = [*self._key_frames[1:], len(self._timestamps)]
        groups = [range(*bounds) for bounds in zip(self._key_frames, ends, strict=True)]
        for is_needed, run in groupby(groups, lambda group: not set(group).isdisjoint(positions)):
            if is_needed:
                yield [position for group in run for position in group]

    def _decode(self, positions: Collection[int]) -> Iterator[tuple[Frame, NDArray[np.uint8]]]:
        """Yield frames at some positions, in order, each with its probability map times 255, uint8 [H, W]."""
        needed, reformatter = set(positions), VideoReformatter()
        position_at = {timestamp: position for position, timestamp in enumerate(self._timestamps)}
        with av.open(str(self._path.absolute())) as container:
            stream = container.streams.video[0]
            stream.cctx.thread_type = "AUTO"
            for run in self._find_runs(needed):
                container.seek(self._timestamps[run[0]], stream=stream)
                last = max(needed.intersection(run))
                for decoded in container.decode(stream):
                    position = position_at[decoded.pts or 0]
                    if position in needed:
                        picture = reformatter.reformat(decoded, format="rgb24", threads=1).to_ndarray()
                        image, values = np.split(picture, 2)
                        time = float(decoded.time or 0)
                        frame = Frame(position, np.ascontiguousarray(image), time, f"{position:05d}")
                        yield frame, np.ascontiguousarray(values[..., 0])
                    if position >= last:
                        break


def _read_packets(container: InputContainer) -> Iterator[Packet[VideoStream]]:
    """Yield the video packets of a preview, one per frame."""
    return (packet for packet in container.demux(container.streams.video[0]) if packet.size)
