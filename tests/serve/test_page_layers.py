"""Layers on the page, and the page of `isomer live`, in a browser."""

import http.client
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from threading import Event
from typing import Any
from urllib.parse import urlsplit

import numpy as np
import pytest
from barred_frames import PILLARBOX, WINDOWBOX, with_bars, with_blurred_bars
from browsing import (
    choose,
    compare_download,
    download,
    errors,
    go_to_frame,
    open_video,
    read_pixels,
    set_control,
    until,
    until_state,
)
from drawn_objects import RED, MovingBox, render_boxes
from restarting import Server
from serving import decode_video, encode_images
from stand_ins.limits import set_limits
from stand_ins.servers import keep_live_page_open
from stand_ins.web import open_pages_with
from stand_ins.workers import segment_in_bars

from isomer.cli.main import main
from isomer.media import OUTPUT_FORMATS, RenderOptions
from isomer.media.images.files import encode_image
from isomer.serve.live_page import LivePage
from isomer.serve.ports import choose_port

GRID = [(x, y) for y in range(1, 64, 3) for x in range(1, 96, 3)]


def test_the_download_has_the_layers_of_the_screen(browser: Any, clip: Path, tmp_path: Path) -> None:
    def assert_download_equals_screen(name: str) -> None:
        screen = np.array(read_pixels(browser, [((x + 0.5) / 96, (y + 0.5) / 64) for x, y in GRID]))
        assert not any(np.abs(screen - other).mean() < 1 for other in screens), "the screen has not changed"
        screens.append(screen)
        path = download(browser, tmp_path / "downloads")
        assert path.name == f"square_{name}.mp4"
        image = decode_video(path.read_bytes())[0]
        differences = np.abs(screen - [image[y, x] for x, y in GRID]).mean(axis=1)
        assert np.quantile(differences, 0.85) < 12  # edges differ by a pixel

    screens: list[Any] = []
    title = np.zeros((32, 96, 4), np.uint8)  # of another shape than the video
    title[4:28] = 20, 40, 230, 255
    (tmp_path / "title.png").write_bytes(encode_image(title))
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, clip)
        until_state(browser)
        go_to_frame(browser, 0)
        browser.find_element("id", "behind-upload").send_keys(str(tmp_path / "title.png"))
        until(browser, "!document.querySelector('[data-size=behind]').disabled")
        assert_download_equals_screen("composite")
        choose(browser, "background", "#00ff00")
        set_control(browser, "outline", True)
        assert_download_equals_screen("composite")
        browser.execute_script("document.getElementById('behind-remove').click()")
        set_control(browser, "outline", False)
        choose(browser, "background", "grayscale")
        set_control(browser, "invert", True)
        assert_download_equals_screen("composite")
        choose(browser, "background", "pixelate")
        assert_download_equals_screen("composite")
        choose(browser, "view", "mask")
        choose(browser, "edges", "matte")
        assert_download_equals_screen("matte")
        assert download(browser, tmp_path / "downloads", "cutout-gif").name == "square_cutout.gif"
        assert not errors(browser)


def test_the_screen_replaces_blurred_bars_as_the_download_does(browser: Any, tmp_path: Path) -> None:
    image = with_blurred_bars(PILLARBOX)
    image[4:16, 70:90] = RED  # above the part that the bars repeat
    with Server(tmp_path / "jobs", segment_in_bars) as server:
        open_video(browser, server.address, encode_images(tmp_path / "bars.mp4", [image] * 4))
        until_state(browser)
        go_to_frame(browser, 0)
        choose(browser, "tool", "move")
        choose(browser, "background", "#00ff00")
        until(browser, "document.getElementById('layer-boxes').style.left === '30%'")
        assert np.abs(np.subtract(read_pixels(browser, [(0.05, 0.5)])[0][:3], (0, 255, 0))).max() < 5
        assert compare_download(browser, tmp_path)[1] < 0.04
        assert not errors(browser)


def test_the_screen_spares_bars_as_the_download_does(browser: Any, tmp_path: Path) -> None:
    image = with_bars(WINDOWBOX)
    image[36:70, 60:90] = RED
    with Server(tmp_path / "jobs", segment_in_bars) as server:
        open_video(browser, server.address, encode_images(tmp_path / "bars.mp4", [image] * 4))
        until_state(browser)
        go_to_frame(browser, 0)
        choose(browser, "tool", "move")
        choose(browser, "background", "#00ff00")
        until(browser, "document.getElementById('layer-boxes').style.left === '12.5%'")
        assert np.max(read_pixels(browser, [(0.05, 0.5), (0.5, 0.95)])) < 20
        for name, value in {"title_size": 30, "title_place": "0.25,0.3", "title": "HH"}.items():
            set_control(browser, name, value)
        until(browser, "!document.querySelector('[data-layer=title]').hidden")
        assert compare_download(browser, tmp_path)[1] < 0.04
        set_control(browser, "object_size", 80)
        set_control(browser, "object_place", "0.8,0.7")
        set_control(browser, "outline", False)  # hidden controls draw nothing themselves
        assert compare_download(browser, tmp_path)[1] < 0.04
        assert not errors(browser)


@pytest.mark.usefixtures("color_network")
def test_the_live_page_shows_a_file_with_alpha(browser: Any, tmp_path: Path) -> None:
    frames = render_boxes([MovingBox(RED, (80, 80), lambda index: (20 + index, 50))], 3)
    clip = encode_images(tmp_path / "clip.mp4", [frame.image for frame, _ in frames])
    urls, is_open, is_seen = [], Event(), Event()
    open_pages_with(lambda url: urls.append(url) or is_open.set())
    keep_live_page_open(until=is_seen)  # the clip is too short
    pixel = "Array.from(document.getElementById('canvas').getContext('2d').getImageData({}, {}, 1, 1).data)"
    with ThreadPoolExecutor(1) as pool:
        run = pool.submit(main, ["live", str(clip), "--show", "--port", "0", "--size", "192", "--detail", "0"])
        assert is_open.wait(60)
        browser.get(urls[0])
        until(browser, f"{pixel.format(60, 90)}[3] === 255")
        assert np.abs(np.array(until(browser, pixel.format(60, 90))[:3]) - RED).max() < 40
        assert until(browser, pixel.format(250, 20))[3] == 0
        assert until(browser, "getComputedStyle(document.body).backgroundColor") == "rgba(0, 0, 0, 0)"
        is_seen.set()
        assert run.result() == 0
    until(browser, f"{pixel.format(60, 90)}[3] === 0")  # no frozen picture stays in a call
    assert browser.find_element("id", "status").text.startswith("The source has ended.")
    errors(browser)  # those of the lost connection


def test_the_live_page_is_for_this_user_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    def fetch_status(query: str, host: str = "localhost") -> int:
        with closing(http.client.HTTPConnection(address.netloc)) as connection:
            connection.request("GET", f"/frame?{query}", headers={"Host": host})
            return connection.getresponse().status

    set_limits(live_frame_wait_seconds=0)
    queries = []
    for token in "", "", "sesame":
        monkeypatch.setenv("ISOMER_TOKEN", token)
        with closing(LivePage(0, OUTPUT_FORMATS["cutout"], RenderOptions())) as page:
            address = urlsplit(page.url)
            assert address.hostname == "127.0.0.1"
            assert [fetch_status(query) for query in ("", "token=other", address.query)] == [401, 401, 204]
            assert fetch_status(address.query, "other.example") == 403
            queries.append(address.query)
    assert queries[0] != queries[1]  # what an open tab has told another program is of no use in the next run
    assert queries[2] == "token=sesame"  # a scene of OBS keeps its address


def test_a_page_keeps_its_port_unless_that_is_taken() -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert choose_port(port, default=port) != port
        assert choose_port(port, default=port + 1) == port  # the user's choice
    assert choose_port(port, default=port) == port
