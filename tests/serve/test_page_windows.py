"""The page loses nothing through a second window, a reload or a slow connection."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import JOB, choose, download, is_shown, open_video, read_job, set_control, until, until_pixel, until_state
from restarting import Server
from serving import decode_video, encode_images, two_squares

from isomer.media.images.files import write_image

RED, GREEN = (200, 30, 30), (30, 200, 30)

HOLD = """
    const [send, pattern] = [fetch, new RegExp(arguments[0])];
    const held = new Promise((resolve) => (window.release = resolve));
    window.fetch = async (path, options) => {
      if (pattern.test(`${options?.method ?? "GET"} ${path}`)) await held;
      return send(path, options);
    };"""
"""Script that delays the requests of a pattern until `release()`."""


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


@pytest.fixture
def video(tmp_path: Path) -> Path:
    return encode_images(tmp_path / "two.mp4", two_squares(3))


def test_cancel_while_connecting_keeps_a_finished_video(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video)
    job = read_job(browser)["id"]
    browser.find_element("id", "new").click()
    browser.execute_script(HOLD, "^GET v1/jobs/[^/]+$")
    browser.execute_script("location.hash = arguments[0]", job)
    until(browser, is_shown("cancel"))
    browser.find_element("id", "cancel").click()
    browser.execute_script("release()")
    until(browser, f"{is_shown('start')} && document.querySelector('#saved-videos small').textContent")
    browser.find_element("css selector", "#saved-videos a").click()
    until(browser, is_shown("player"))
    assert read_job(browser)["state"] == "done"


def test_two_windows_keep_and_show_the_changes_of_both(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video, "title")
    browser.execute_script(HOLD, "^GET v1/jobs/[^/]+$")  # so this window does not learn of the other one yet
    first_tab, url = browser.current_window_handle, browser.current_url
    browser.switch_to.new_window("tab")
    try:
        browser.get(url)
        until_state(browser)
        until(browser, "document.getElementById('position').textContent")
        set_control(browser, "title", "SECOND")
        until(browser, f"{JOB}.then(({{ settings }}) => settings.title === 'SECOND')")
    finally:
        browser.close()
        browser.switch_to.window(first_tab)
    choose(browser, "background", "#ffffff")
    browser.execute_script("release()")
    until(browser, f"{JOB}.then(({{ settings }}) => settings.background === '#ffffff')")
    assert read_job(browser)["settings"]["title"] == "SECOND"
    until(browser, "document.getElementById('title').value === 'SECOND'")


@pytest.mark.parametrize("is_sent", [True, False])
def test_a_title_that_is_still_typed_survives_a_reload(browser: Any, address: str, video: Path, is_sent: bool) -> None:
    open_video(browser, address, video, "title")
    if not is_sent:
        browser.execute_script(HOLD, "settings$")
    browser.find_element("id", "title").send_keys("Typed")
    typed = browser.find_element("id", "title").get_attribute("value")
    browser.refresh()
    until(browser, "document.getElementById('position').textContent")
    assert typed.endswith("Typed")
    assert browser.find_element("id", "title").get_attribute("value") == typed
    until(browser, f"{JOB}.then(({{ settings }}) => settings.title === '{typed}')")


def test_a_download_waits_for_the_photograph(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    def upload(name: str) -> None:
        browser.find_element("id", "background-upload").send_keys(str(tmp_path / name))

    for name, color in ("red.png", RED), ("green.png", GREEN):
        write_image(tmp_path / name, np.full((32, 48, 3), color, np.uint8))
    (tmp_path / "broken.png").write_text("no image")
    open_video(browser, address, video, "background")
    choose(browser, "background", "file")
    upload("red.png")
    until_pixel(browser, (0.5, 0.9), list(RED), tolerance=5)
    release_on_click = "document.getElementById('download-likely').addEventListener('click', () => release())"
    browser.execute_script(f"{HOLD} {release_on_click}", "^POST .*/backgrounds")
    upload("green.png")
    frame = decode_video(download(browser, tmp_path / "downloads").read_bytes(), "rgb24")[0]
    assert frame[115, 96] == pytest.approx(GREEN, abs=10)

    browser.execute_script(HOLD, "^POST .*/backgrounds")
    upload("broken.png")
    browser.find_element("id", "download-likely").click()
    until(browser, "document.getElementById('notice').textContent.includes('nothing is downloaded')")
    assert len(list((tmp_path / "downloads").iterdir())) == 1
