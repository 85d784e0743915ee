"""A paused frame on the page is the download, and the browser's own drawing comes close to it."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from browsing import GRID, choose, download, errors, go_to_frame, open_video, read_pixels, set_control, until
from restarting import Server
from serving import encode_images, gray, two_squares, unzip

from isomer.media.images.files import encode_image

IS_CURRENT = "!document.getElementById('picture-note').textContent"
HOLD_FRAMES = """const send = fetch;
    window.fetch = (path, options) => (path.includes("/frames/") ? new Promise(() => {}) : send(path, options));"""


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode_images(tmp_path_factory.mktemp("two") / "two.mp4", two_squares(4))


def compare_composite(browser: Any, folder: Path) -> Any:
    """Return the largest difference of each point of frame 2 on the screen to that of the download."""
    screen = np.array(read_pixels(browser, GRID))
    image = gray(unzip(download(browser, folder / "downloads", "composites").read_bytes())["00002.png"])
    return np.abs(screen - [image[int(y * 128), int(x * 192), ::-1] for x, y in GRID]).max(axis=1)


def test_a_paused_frame_has_the_pixels_of_the_download(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    (tmp_path / "photo.png").write_bytes(encode_image(np.random.default_rng(0).integers(0, 256, (16, 24, 3), np.uint8)))
    open_video(browser, address, video, "background")
    go_to_frame(browser, 2)
    choose(browser, "background", "file")
    browser.find_element("id", "background-upload").send_keys(str(tmp_path / "photo.png"))
    until(browser, "!document.getElementById('defocus-choice').hidden")
    set_control(browser, "defocus", 3)
    browser.find_element("id", "more-formats").click()
    browser.find_element("xpath", "//*[@id='formats']//button[contains(., 'Green screen')]").click()  # has no defocus
    until(browser, "document.getElementById('download-progress').hidden")
    assert "is ready" in browser.find_element("id", "notice").text
    screens = []
    for change in (
        lambda: set_control(browser, "defocus", 6),
        lambda: set_control(browser, "blend", 100),
        lambda: choose(browser, "background", "lens"),  # for which neither of the two is sent
        lambda: set_control(browser, "invert", True),
    ):
        change()
        until(browser, IS_CURRENT)
        assert read_pixels(browser, GRID) not in screens
        screens.append(read_pixels(browser, GRID))
        assert compare_composite(browser, tmp_path).max() == 0
    assert browser.find_element("css selector", "[name=background]:checked").get_attribute("value") == "blur"
    assert not errors(browser)


def test_the_browser_draws_effects_without_a_halo(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    open_video(browser, address, video, "background")
    go_to_frame(browser, 2)
    browser.execute_script(HOLD_FRAMES)
    for effect in "blur", "lens", "pixelate":
        choose(browser, "background", effect)
        assert np.quantile(compare_composite(browser, tmp_path), 0.93) < 12, effect  # edges differ by a pixel
    assert not errors(browser)


def test_the_browser_gives_a_title_on_a_sticker_its_width(browser: Any, address: str, video: Path) -> None:
    def measure_width() -> int:
        pixels = read_pixels(browser, [(x / 128, y / 100) for y in range(0, 30, 2) for x in range(128)])
        return cv2.boundingRect(cv2.inRange(np.uint8(pixels).reshape(-1, 128, 3), (200, 0, 200), (255, 60, 255)))[2]

    open_video(browser, address, video, "sticker")
    for name, value in {
        "title_color": "#ff00ff",
        "title_size": 14,
        "title_place": "0.5,0.12",
        "title": "HELLO",
    }.items():
        set_control(browser, name, value)
    until(browser, IS_CURRENT)
    exact = measure_width()
    browser.execute_script(HOLD_FRAMES)
    go_to_frame(browser, 1)
    assert 15 < measure_width() == pytest.approx(exact, abs=2)
    assert not errors(browser)
