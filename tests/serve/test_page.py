"""The page from a video to its result."""

from __future__ import annotations

import io
import zipfile
from pathlib import Path
from typing import Any

import av
import numpy as np
import pytest
from browsing import (
    SCREENS,
    await_file,
    choose_view,
    click_picture,
    download,
    errors,
    go_to_frame,
    is_shown,
    open_video,
    set_control,
    until,
    until_pixel,
)
from PIL import Image
from restarting import Server
from serving import encode_images, two_squares

ORANGE, BLUE, BACKGROUND = (66 / 192, 60 / 128), (152 / 192, 70 / 128), (20 / 192, 110 / 128)
WHITE, BLACK = [255, 255, 255], [0, 0, 0]


@pytest.mark.parametrize("browser", SCREENS, indirect=True)
def test_a_video_is_uploaded_edited_and_downloaded_across_restarts(browser: Any, tmp_path: Path) -> None:
    """Upload, trim, choose, correct, give a background, download; the server stops and starts in between."""
    width = browser.execute_script("return screen.width")
    folder = tmp_path / "downloads"
    folder.mkdir()
    with Server(tmp_path / "jobs") as server:

        def check_width() -> None:
            assert browser.execute_script("return [document.documentElement.scrollWidth, innerWidth]") == [width, width]

        browser.get(server.address)
        until(browser, "document.querySelector('[name=quality]')")
        check_width()
        browser.find_element("id", "file").send_keys(str(encode_images(tmp_path / "two.mp4", two_squares(50))))
        until(browser, is_shown("range"))
        check_width()
        set_control(browser, "range-start", 0.4)  # frame 10
        set_control(browser, "range-end", 1.6)
        browser.find_element("id", "begin").click()
        until(browser, is_shown("player"))
        check_width()
        assert "128, 30 frames, 25 fps" in browser.find_element("id", "facts").text
        until(browser, "document.querySelectorAll('#objects-found button').length === 2")

        # Choose: the object on the right is left out.
        server.restart()
        go_to_frame(browser, 5)  # the 15th of the file
        choose_view(browser, "mask")
        for point, color in ((ORANGE, WHITE), (BLUE, WHITE), (BACKGROUND, BLACK)):
            until_pixel(browser, point, color)
        browser.execute_script("document.querySelector('#objects-found button:nth-child(2)').click()")
        until_pixel(browser, BLUE, BLACK)
        until_pixel(browser, ORANGE, WHITE)

        # Correct: a click on the object takes it away, undo brings it back.
        server.restart()
        click_picture(browser, *ORANGE)
        until_pixel(browser, ORANGE, BLACK)
        until(browser, "document.getElementById('correction-state').textContent === '1 correction'")
        assert browser.find_element("id", "position").text == "6 / 30"
        browser.execute_script("document.getElementById('undo').click()")
        until_pixel(browser, ORANGE, WHITE)

        # A background, and the download that the page suggests for it.
        server.restart()
        choose_view(browser, "composite")
        set_control(browser, "color", "#102030")
        until_pixel(browser, BLUE, [0x10, 0x20, 0x30])
        before = set(folder.iterdir())
        browser.find_element("id", "download-likely").click()
        with av.open(str(await_file(browser, folder, before))) as container:
            images = [frame.to_ndarray(format="rgb24") for frame in container.decode(video=0)]
        assert len(images) == 30
        assert np.abs(images[5][70, 152].astype(int) - (0x10, 0x20, 0x30)).max() < 8
        assert np.abs(images[5][60, 66].astype(int) - (220, 180, 60)).max() < 30

        with zipfile.ZipFile(download(browser, folder, "masks")) as archive:
            masks = [np.asarray(Image.open(io.BytesIO(archive.read(name)))) for name in sorted(archive.namelist())]
        assert (len(masks), masks[5][60, 66], masks[5][70, 152]) == (30, 255, 0)
        assert not [error for error in errors(browser) if "ERR_CONNECTION" not in error]


def test_the_clicked_frame_changes_before_the_preview_arrives(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, encode_images(tmp_path / "two.mp4", two_squares(16)))
        go_to_frame(browser, 15)
        choose_view(browser, "mask")
        until_pixel(browser, ORANGE, WHITE)
        browser.execute_script("""
            const send = fetch, held = new Promise((resolve) => (window.answer = resolve));
            window.fetch = (path, ...rest) => path.includes("/preview?") ? (fetch = send) && held : send(path, ...rest);
        """)
        click_picture(browser, *ORANGE)
        until_pixel(browser, ORANGE, BLACK)
        until(browser, "document.getElementById('correction-state').textContent.startsWith('Updating…')")
        browser.execute_script("answer(new Response(null, { status: 204 }))")  # interrupted, so the page asks again
        until(browser, "document.getElementById('correction-state').textContent === '1 correction'")
        go_to_frame(browser, 14)
        until_pixel(browser, ORANGE, BLACK)


def test_a_shot_is_redrawn(browser: Any, tmp_path: Path) -> None:
    state = "document.getElementById('correction-state').textContent"
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, encode_images(tmp_path / "two.mp4", two_squares(16)))
        browser.find_element("id", "redraw").click()
        until(browser, f"{state} === '1 correction'")
        go_to_frame(browser, 15)
        choose_view(browser, "mask")
        for point, color in ((ORANGE, WHITE), (BACKGROUND, BLACK)):
            until_pixel(browser, point, color)
        assert not errors(browser)
