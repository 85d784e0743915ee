"""Stickers on the page: each messenger gets its file, and that equals the screen."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from browsing import choose, compare_download, errors, go_to_frame, open_video, until, until_state
from restarting import Server
from serving import decode_video, encode_images, two_squares

NOTE = "document.getElementById('picture-note').textContent"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def draw_disks(centers: list[int]) -> list[np.ndarray[Any, Any]]:
    """Return frames with a green disk at each of some columns, on another ground than that of `two_squares`."""
    ground = np.random.default_rng(1).integers(0, 25, (128, 192, 1), np.uint8).repeat(3, 2)
    return [cv2.circle(ground.copy(), (x, 70), 30, (60, 220, 90), cv2.FILLED) for x in centers]


def test_each_messenger_gets_the_screen_with_a_window_per_shot(browser: Any, address: str, tmp_path: Path) -> None:
    video = encode_images(tmp_path / "cut.mp4", two_squares(3) + draw_disks([130, 133, 136]), 10)
    open_video(browser, address, video, "sticker")
    files = {
        "telegram": "cut_telegram.webm",
        "whatsapp": "cut_whatsapp.webp",
        "discord": "cut_discord.gif",
        "other": "cut_cutout.webp",
    }
    for messenger, name in files.items():
        choose(browser, "messenger", messenger)
        for frame in (0, 4) if messenger == "telegram" else (4,):
            go_to_frame(browser, frame)
            path, different = compare_download(browser, tmp_path, frame)
            assert (path.name, different < 0.08) == (name, True), different
    choose(browser, "messenger", "discord")
    choose(browser, "background", "#ffffff")  # which no messenger takes
    assert compare_download(browser, tmp_path, 4)[0].name == "cut_composite.mp4"
    assert not errors(browser)


def test_the_page_says_which_frames_a_short_sticker_has(browser: Any, address: str, tmp_path: Path) -> None:
    video = encode_images(tmp_path / "long.mp4", draw_disks([-99, *range(40, 70), *range(70, 150, 16)]), 10)
    open_video(browser, address, video, "sticker")
    assert browser.find_element("id", "messenger-help").text.endswith("only frames 1 to 30.")
    go_to_frame(browser, 31)
    until(browser, f"{NOTE} === 'This frame is not in the sticker.'")
    go_to_frame(browser, 1)
    until(browser, f"!{NOTE}")
    path, different = compare_download(browser, tmp_path)
    assert (len(decode_video(path.read_bytes())), different < 0.08) == (30, True), different
    assert "has only frames 1 to 30." in browser.find_element("id", "notice").text


@pytest.mark.parametrize(("is_small", "messenger"), [(True, "whatsapp"), (False, "other")])
def test_a_sticker_of_an_earlier_page_stays_a_webp(
    browser: Any, address: str, tmp_path: Path, is_small: bool, messenger: str
) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(2)))
    settings = {"view": "cutout", "purpose": "sticker", "background": "transparent", "sticker": True}
    script = "localStorage['isomer:videos:/'] = JSON.stringify([{ id: location.hash.slice(1), ...arguments[0] }])"
    browser.execute_script(script, {"settings": settings | {"sticker-small": is_small}})
    browser.refresh()
    until(browser, "document.getElementById('download-likely').dataset.format === 'cutout-webp'")
    until_state(browser)
    assert browser.find_element("css selector", "[name=messenger]:checked").get_attribute("value") == messenger
