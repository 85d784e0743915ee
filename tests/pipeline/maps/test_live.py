import re
import signal
import threading
import time
from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from itertools import islice
from pathlib import Path

import av
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.machines import attach_camera
from waiting import wait_until

from isomer.cli.main import main
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.errors import ArgumentError, InputError
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.masks import iou
from isomer.media import Frame, open_frames
from isomer.media.streams.live import LiveSource, open_live
from isomer.pipeline import Segmenter
from isomer.pipeline.maps.live_frames import Request, follow_live


class Device:
    """Frames that the test sends."""

    path, size, fps = Path("device"), (8, 8), Fraction(25)

    def __init__(self, count: int, failure: Exception | None = None):
        self.count, self.failure = count, failure
        self.sent = threading.Semaphore(0)

    def __iter__(self) -> Iterator[Frame]:
        for index in range(self.count):
            self.sent.acquire()
            yield Frame(index, np.zeros((8, 8, 3), np.uint8), 0.0, str(index))
        if self.failure:
            raise self.failure


def wait_for_frames(source: LiveSource, arrived: int) -> None:
    wait_until(lambda: source.arrived >= arrived, pause=0.001)


def test_only_the_newest_frame_waits() -> None:
    device = Device(10)
    source = LiveSource(device)
    frames = iter(source)
    device.sent.release()
    assert next(frames).index == 0
    device.sent.release(4)
    wait_for_frames(source, 5)
    assert next(frames).index == 4
    device.sent.release(5)
    wait_for_frames(source, 10)
    assert [frame.index for frame in frames] == [9]
    assert source.arrived == 10


def test_age_counts_from_arrival() -> None:
    device = Device(1)
    device.sent.release()
    source = LiveSource(device)
    start = time.perf_counter()
    (frame,) = source
    time.sleep(0.05)
    assert 0.05 <= source.age(frame) <= time.perf_counter() - start


def test_device_error_is_raised_after_its_frames() -> None:
    device = Device(1, OSError("unplugged"))
    device.sent.release()
    frames = iter(LiveSource(device))
    assert next(frames).index == 0
    with pytest.raises(OSError, match="unplugged"):
        next(frames)


def test_closing_ends_the_thread() -> None:
    device = Device(10)
    device.sent.release(10)
    frames = iter(LiveSource(device))
    next(frames)
    frames.close()  # type: ignore[attr-defined]
    assert not is_reader_running()


def test_a_file_plays_at_its_own_pace(scene: Scene, tmp_path: Path) -> None:
    write_clip(SceneSource(scene, 6, Fraction(20)), tmp_path / "clip.mp4")
    start = time.perf_counter()
    times = [frame.time for frame in open_live(tmp_path / "clip.mp4")]
    assert time.perf_counter() - start >= 5 / 20
    assert times == sorted(times)
    assert times[-1] >= 5 / 20 - 0.01


@pytest.fixture
def paused_video(tmp_path: Path) -> Path:
    """Return a video that shows its second frame for an hour; a test that waits for it hangs."""
    path = tmp_path / "pausing.mkv"
    with av.open(str(path), "w") as file:
        stream = file.add_stream("ffv1", rate=25)
        stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = 16, 16, "yuv420p"
        stream.cctx.time_base = Fraction(1, 1000)
        for stamp in (0, 40, 3_600_000):
            frame = av.VideoFrame(16, 16, "yuv420p")
            frame.pts, frame.time_base = stamp, Fraction(1, 1000)
            file.mux(stream.encode(frame))
        file.mux(stream.encode(None))
    return path


def is_reader_running() -> bool:
    return any(thread.name == "isomer-live" for thread in threading.enumerate())


def test_time_limit_ends_a_paused_video(paused_video: Path) -> None:
    start = time.monotonic()
    assert {frame.index for frame in open_live(paused_video, seconds=0.5)} <= {0, 1}
    assert time.monotonic() - start >= 0.5
    assert not is_reader_running()


def test_first_interrupt_ends_a_paused_video(paused_video: Path) -> None:
    frames = iter(open_live(paused_video))
    next(frames)
    previous_handler = signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background jobs ignore it

    def wait_until_interrupted() -> None:
        threading.Timer(0.3, signal.raise_signal, [signal.SIGINT]).start()
        list(frames)

    try:
        with pytest.raises(KeyboardInterrupt):
            wait_until_interrupted()
    finally:
        signal.signal(signal.SIGINT, previous_handler)
    frames.close()  # type: ignore[attr-defined]
    assert not is_reader_running()


@pytest.mark.heavy
def test_time_limit_ends_a_camera_without_frames() -> None:
    assert list(LiveSource(Device(1), seconds=0.1)) == []


@pytest.mark.parametrize("source", ["99", "rtsp://localhost:1/none", "missing.mp4"])
def test_a_missing_source_is_refused(source: str) -> None:
    with pytest.raises(InputError, match=source if source != "99" else "camera 99"):
        open_live(source)


def test_live_command_writes_an_overlay_and_prints_the_latency(
    scene: Scene, weights: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    write_clip(SceneSource(scene, 10, Fraction(10)), tmp_path / "clip.mp4")
    arguments = ["live", tmp_path / "clip.mp4", "-o", tmp_path / "out.mp4", "--model", weights, "--size", 64]
    arguments += ["--detail", 0]
    assert main([*map(str, arguments), "--backend", "torch", "--device", "cpu"]) == 0
    stdout = capsys.readouterr().out
    match = re.match(r"(\d+) of (\d+) frames, .* latency \d+ ms \(median\), \d+ ms", stdout)
    assert match
    shown_count, arrived_count = map(int, match.groups())
    assert 2 <= shown_count <= arrived_count == 10
    assert len(list(open_frames(tmp_path / "out.mp4"))) == shown_count


def test_start_and_end_select_frames_of_a_file_and_are_refused_for_cameras(tmp_path: Path) -> None:
    write_clip(SceneSource(draw_scene(np.random.default_rng(0), (64, 48)), 30), tmp_path / "clip.mp4")
    source = open_live(tmp_path / "clip.mp4", start="0.5s", end=14)
    assert {frame.index for frame in source} <= {12, 13, 14}  # a busy machine drops some
    assert source.arrived == 3
    for camera in ("0", "rtsp://camera.example/1"):
        with pytest.raises(ArgumentError, match=r"start=1s: needs a video file; use seconds=S"):
            open_live(camera, start="1s")


def test_frames_do_not_wait_for_the_networks_and_get_their_newest_map_along_the_flow() -> None:
    boxes = [
        MovingBox(RED, (80, 80), lambda index: (20 + 3 * index, 50)),
        MovingBox(BLUE, (60, 60), lambda index: (240, 100) if index else None),
    ]
    rendered = list(render_boxes(boxes, 12))
    release, done = threading.Event(), threading.Semaphore(0)

    def predict(request: Request) -> np.ndarray:
        if request.frame.index:
            release.wait()
            done.release()
        return (rendered[request.frame.index][1] > 0).astype(np.float32)

    stream = follow_live([frame for frame, _ in rendered], predict, KeyFrameMatcher(384), max_step=4)
    try:
        *_, maps = islice(stream, 9)  # while the networks are busy with frame 1
        assert iou(maps.values > 127, rendered[maps.frame.index][1] == 1) > 0.72  # 0.54 where it was
    finally:
        release.set()
    done.acquire()
    time.sleep(0.1)  # until the thread has stored its result
    *_, maps = stream
    assert iou(maps.values > 127, rendered[maps.frame.index][1] > 0) > 0.72


def test_live_starts_anew_after_a_cut_and_tracks_objects() -> None:
    first, _ = next(render_boxes([MovingBox(RED, (80, 80), lambda _: (20, 50))], 1))
    second, labels = next(render_boxes([MovingBox(BLUE, (80, 80), lambda _: (200, 50))], 1))
    images = [first.image] * 2 + [255 - second.image[::-1] // 4 * 3] * 2
    segmenter = Segmenter(backend=ColorBackend(), size=192, tracking=0, detail=0)
    frames = list(segmenter.live(images, object_threshold=0.5))
    assert iou(frames[2].labels > 0, labels[::-1] > 0) > 0.9
    assert not any(thread.name.startswith("isomer-memory") for thread in threading.enumerate())


def test_a_newcomer_is_covered_before_the_networks_have_seen_them() -> None:
    boxes = [
        MovingBox(RED, (60, 90), lambda n: (40, 60)),
        MovingBox((250, 240, 20), (50, 60), lambda n: (320 - 9 * (n - 2), 80) if n > 2 else None),
    ]
    frames, truths = zip(*render_boxes(boxes, 12), strict=True)

    def predict(request: Request) -> np.ndarray:  # it never finds the newcomer
        return (truths[0] == 1).astype(np.float32)

    maps = [item.values > 127 for item in follow_live(frames, predict, KeyFrameMatcher(256), 4, covers_changes=True)]
    assert iou(maps[2], truths[2] == 1) > 0.95
    for mask, truth in zip(maps[3:7], truths[3:7], strict=True):
        assert mask[truth == 2].mean() > 0.9
        assert not mask[:, 120:220].any()


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["clip.m3u8", "clip.ts"])
def test_frames_that_a_web_server_sends_at_once_play_at_their_own_times(name: str, tmp_path: Path) -> None:
    with av.open(str(tmp_path / name), "w") as container:
        stream = container.add_stream("libx264", rate=10, width=64, height=48)
        for value in range(8):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(np.full((48, 64, 3), 30 * value, np.uint8))))
        container.mux(stream.encode())
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        frames = list(open_live(f"http://127.0.0.1:{server.server_port}/{name}"))
        server.shutdown()
    assert frames[-1].index == 7
    assert frames[-1].time >= 0.65


@pytest.mark.parametrize(("options", "size"), [({}, (1280, 720)), ({"camera_size": (640, 360)}, (640, 360))])
def test_a_camera_is_asked_for_a_size(options: dict, size: tuple[int, int]) -> None:
    attach_camera()
    assert open_live(0, **options).size == size
