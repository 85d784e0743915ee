"""Streams that drop, and their credentials."""

import socket
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from threading import Thread

import cv2
import numpy as np
import pytest
from stand_ins.limits import set_limits
from stand_ins.machines import attach_camera, pretend_platform

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.streams.live import open_live
from isomer.system.addresses import describe_address


@pytest.fixture
def camera() -> Iterator[str]:
    """Yield the URL of a camera that drops twice: it sends dark frames, then larger bright ones, then nothing."""
    set_limits(stream_retry_seconds=0.01, stream_reconnect_seconds=0.05)

    def serve() -> None:
        for value, side in ((40, 64), (200, 96)):
            jpeg = cv2.imencode(".jpg", np.full((side, side, 3), value, np.uint8))[1].tobytes()
            part = b"--frame\r\nContent-Type: image/jpeg\r\nContent-Length: %d\r\n\r\n%s\r\n" % (len(jpeg), jpeg)
            with suppress(OSError), server.accept()[0] as connection:
                connection.recv(4096)
                header = b"HTTP/1.0 200 OK\r\nContent-Type: multipart/x-mixed-replace;boundary=frame\r\n\r\n"
                connection.sendall(header + part * 5)
        while True:
            try:
                server.accept()[0].close()
            except OSError:
                return

    with socket.create_server(("127.0.0.1", 0)) as server:
        Thread(target=serve, daemon=True).start()
        yield f"http://anna:s3cret@127.0.0.1:{server.getsockname()[1]}/video?token=s3cret"


def test_a_stream_that_drops_goes_on_at_its_first_size(camera: str) -> None:
    frames = list(islice(open_live(camera), 100))
    assert {frame.size for frame in frames} == {(64, 64)}
    assert frames[-1].image.mean() == pytest.approx(200, abs=3)


@pytest.mark.usefixtures("color_network")
@pytest.mark.filterwarnings("ignore")
def test_no_name_message_or_file_has_a_password(
    camera: str, tmp_path: Path, capfd: pytest.CaptureFixture[str], caplog: pytest.LogCaptureFixture
) -> None:
    assert main(["live", camera, "-o", str(tmp_path), "--format", "coco", "cvat", "--size", "64", "-v"]) == 0
    for words in (["live", camera], [camera], ["live", "0", camera], ["batch", "x", "-o", "x", "--behind", camera]):
        with suppress(SystemExit):
            assert main([*words, "-v"]) == 2
    texts = [*capfd.readouterr(), caplog.text, *(file.name + file.read_text() for file in tmp_path.iterdir())]
    assert len(texts) == 5
    assert "reconnecting" in caplog.text
    assert not [text for text in texts if "s3cret" in text or "anna" in text]


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("rtsp://camera:554/stream1", "rtsp://camera:554/stream1"),
        ("rtsp://admin:p@ss/w#rd@camera/Streaming/101", "rtsp://camera/.../101"),
        ("rtsp://camera/user=admin&password=secret&channel=1", "rtsp://camera/..."),
        ("http://camera/video?user=a&pwd=se@cret", "http://..."),
        ("rtmp://server/live/secret", "rtmp://server/..."),
        ("srt://[::1]:9000?passphrase=secret", "srt://[::1]:9000"),
    ],
)
def test_addresses_lose_their_credentials(url: str, expected: str) -> None:
    assert describe_address(url) == expected


def test_on_macos_a_camera_may_lack_permission() -> None:
    attach_camera(is_permitted=False)
    pretend_platform("darwin")
    with pytest.raises(InputError, match="Privacy & Security > Camera"):
        open_live("0")
