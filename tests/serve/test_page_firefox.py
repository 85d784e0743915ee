"""The main jobs of the page in Firefox; all other tests of the page use Chromium."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from browsing import (
    choose,
    click_picture,
    compare_download,
    download,
    go_to_frame,
    is_shown,
    open_firefox,
    open_video,
    press,
    until,
    until_pixel,
    until_state,
)
from restarting import Server
from serving import encode_images, gray, two_squares, unzip

BLUE = 152 / 192, 50 / 128
WHITE, BLACK = [255, 255, 255], [0, 0, 0]

# Selenium asks the driver to shut down, and leaves the refusal open.
pytestmark = [pytest.mark.heavy, pytest.mark.filterwarnings("ignore:.*HTTPError 405:ResourceWarning")]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("firefox")


@pytest.fixture(scope="module")
def firefox(folder: Path) -> Iterator[Any]:
    with open_firefox(folder / "downloads") as browser:
        yield browser


@pytest.fixture(scope="module")
def address(folder: Path) -> Iterator[str]:
    with Server(folder / "jobs") as server:
        yield server.address


@pytest.fixture(scope="module")
def video(folder: Path) -> Path:
    return encode_images(folder / "two.mp4", two_squares(6))


@pytest.mark.parametrize("purpose", ["background", "title", "sticker", "hide", "editor"])
def test_the_download_is_what_the_page_shows(
    firefox: Any, address: str, video: Path, folder: Path, purpose: str
) -> None:
    open_video(firefox, address, video, purpose)
    go_to_frame(firefox, 3)
    until(firefox, "!document.getElementById('picture-note').textContent")
    assert compare_download(firefox, folder, 3)[1] < 0.05


def test_the_video_plays_and_is_corrected(firefox: Any, address: str, video: Path, folder: Path) -> None:
    open_video(firefox, address, video)
    choose(firefox, "view", "mask")
    press(firefox, " ")
    until(firefox, "document.getElementById('position').textContent > '1'")
    go_to_frame(firefox, 4)
    press(firefox, "x")
    click_picture(firefox, *BLUE)
    until_state(firefox, "1 correction")
    until_pixel(firefox, BLUE, BLACK)
    until(firefox, "document.querySelector('#tiles div') && !document.querySelector('#tiles .outdated')")
    masks = [gray(mask) for mask in unzip(download(firefox, folder / "downloads", "masks").read_bytes()).values()]
    assert [(mask[60, 46], mask[50, 152]) for mask in masks] == [(255, 0)] * 6
    firefox.refresh()
    until_state(firefox, "1 correction")
    firefox.find_element("id", "undo").click()
    until_pixel(firefox, BLUE, WHITE)
    firefox.back()
    until(firefox, f"{is_shown('start')} && document.querySelector('#saved-videos img').src.startsWith('data:')")
