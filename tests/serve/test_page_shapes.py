"""The page crops to another shape, and downloads single frames."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import GRID, choose, download, errors, go_to_frame, open_video, read_pixels, set_control, until
from restarting import Server
from serving import encode, gray, unzip

IS_CURRENT = "!document.getElementById('picture-note').textContent"
HOLD_FRAMES = """const send = fetch;
    window.fetch = (path, options) => (path.includes("/frames/") ? new Promise(() => {}) : send(path, options));"""


def compare(browser: Any, image: Any) -> Any:
    height, width = image.shape[:2]
    expected = [image[int(y * height), int(x * width), ::-1] for x, y in GRID]
    return np.abs(np.array(read_pixels(browser, GRID)) - expected).max(axis=1)


@pytest.fixture
def address(tmp_path: Path) -> Iterator[str]:
    with Server(tmp_path / "jobs") as server:
        yield server.address


def test_the_picture_is_the_crop_of_the_downloads(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode(tmp_path / "square.mp4", count=14, size=(192, 96)), "title")
    set_control(browser, "aspect", "9:16")
    go_to_frame(browser, 12)
    until(browser, IS_CURRENT)
    images = unzip(download(browser, tmp_path / "downloads", "composites").read_bytes())
    assert gray(images["00012.png"]).shape == (96, 54, 3)
    assert compare(browser, gray(images["00012.png"])).max() == 0

    still = download(browser, tmp_path / "downloads", "composites", "png")
    assert still.name == "square_frame_12.png"
    assert np.array_equal(gray(still.read_bytes()), gray(images["00012.png"]))

    browser.execute_script(HOLD_FRAMES)  # so the browser draws, as it does while the video plays
    go_to_frame(browser, 1)
    assert np.quantile(compare(browser, gray(images["00001.png"])), 0.8) < 30
    choose(browser, "tool", "add")  # corrections need all of the frame
    assert browser.execute_script("return document.getElementById('stage').style.getPropertyValue('--aspect')") == "2"
    assert not errors(browser)
