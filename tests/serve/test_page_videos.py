"""The page keeps a list of the user's videos, each with its settings."""

from __future__ import annotations

import io
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
import stand_ins
from browsing import choose_view, click_picture, download, is_shown, open_video, set_control, until, until_pixel
from PIL import Image
from serving import JobQueue, decode_video, encode_images, serve_queue, two_squares, unzip

from isomer.media import OUTPUT_FORMATS
from isomer.options import VideoOptions
from isomer.serve.options import Limits

ORANGE, BLUE = (56 / 192, 60 / 128), (152 / 192, 50 / 128)
OPENERS = {
    ".zip": unzip,
    ".json": json.loads,
    ".xml": lambda data: ElementTree.fromstring(data).tag,
    ".webp": lambda data: Image.open(io.BytesIO(data)).convert("RGBA"),
}


@pytest.fixture
def address(tmp_path: Path) -> Iterator[str]:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), stand_ins.segment_bright)
    with serve_queue(queue) as address:
        yield address


def test_a_reopened_video_keeps_its_settings_and_corrections(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(3)))
    until(browser, "document.querySelectorAll('#objects-found button').length === 2")
    choose_view(browser, "mask")
    set_control(browser, "grow", 3)
    browser.find_element("css selector", "#objects-found button:nth-child(2)").click()
    until_pixel(browser, BLUE, [0, 0, 0])
    until(browser, "document.getElementById('correction-state').textContent === ''")
    browser.execute_script("document.querySelector('[name=tool][value=remove]').click()")
    click_picture(browser, 0.1, 0.9)  # on the background, so the masks stay
    until(browser, "document.getElementById('correction-state').textContent === '1 correction'")
    job_address = browser.current_url

    def check() -> None:
        until(browser, is_shown("player"))
        until_pixel(browser, BLUE, [0, 0, 0])
        until_pixel(browser, ORANGE, [255, 255, 255])
        state = "[document.querySelector('[name=view]:checked').value, document.getElementById('grow').value]"
        assert browser.execute_script(f"return {state}") == ["mask", "3"]
        until(browser, "document.querySelector('#objects-found button:nth-child(2)')?.ariaPressed === 'false'")
        assert browser.find_element("id", "correction-state").text == "1 correction"
        assert browser.find_element("id", "undo").is_displayed()

    browser.refresh()
    check()
    browser.find_element("id", "new").click()
    until(browser, is_shown("start"))
    until(browser, "document.querySelector('#saved-videos small').textContent.startsWith('kept for')")
    assert browser.find_element("css selector", "#saved-videos b").text == "two.mp4"
    browser.back()
    check()
    browser.forward()
    until(browser, is_shown("start"))
    browser.find_element("css selector", "#saved-videos a").click()
    check()
    browser.get("about:blank")
    browser.get(job_address)
    check()

    # A job that the server no longer has is removed from the list.
    browser.execute_async_script(
        "fetch(`v1/jobs/${location.hash.slice(1)}`, { method: 'DELETE' }).then(arguments[arguments.length - 1])"
    )
    browser.find_element("id", "new").click()
    until(browser, "document.getElementById('saved').hidden")


def test_the_demo_loses_nothing_and_every_download_opens(browser: Any, tmp_path: Path) -> None:
    def serve_demo() -> Any:  # at another port each time, for which the browser has stored nothing
        queue = JobQueue(tmp_path / "jobs", Limits(retention_seconds=0), VideoOptions(), stand_ins.with_bystanders)
        return serve_queue(queue, lists_jobs=True)

    def check() -> None:
        until(browser, is_shown("player"))
        choose_view(browser, "mask")
        until_pixel(browser, BLUE, [255, 255, 255])
        until_pixel(browser, ORANGE, [0, 0, 0])

    video, second = encode_images(tmp_path / "two.mp4", two_squares(3)), "#objects-found button:nth-child(2)"
    with serve_demo() as address:
        open_video(browser, address, video)
        until(browser, f"document.querySelector('{second}')?.ariaPressed === 'false'")  # a bystander
        browser.execute_script(
            "for (const button of document.querySelectorAll('#objects-found button')) button.click()"
        )
        check()
        job = "fetch(`v1/jobs/${location.hash.slice(1)}`).then((response) => response.json())"
        until(browser, f"{job}.then(({{ settings }}) => settings.view === 'mask' && settings.dropped?.length === 1)")
    with serve_demo() as address:
        browser.get(address)
        until(browser, "document.querySelector('#saved-videos small')?.textContent.startsWith('kept until you')")
        assert " MiB of 20 GiB used" in browser.find_element("id", "storage").text
        browser.find_element("css selector", "#saved-videos a").click()
        check()
        formats = browser.execute_script(
            "return [...document.querySelectorAll('#formats [data-format]')].map((b) => b.dataset.format)"
        )
        files = {name: download(browser, tmp_path / "downloads", name) for name in formats}
        assert files.keys() == OUTPUT_FORMATS.keys() - {"zip"} | {"project"}
        for path in files.values():
            assert OPENERS.get(path.suffix, decode_video)(path.read_bytes()), path.name

        browser.find_element("id", "new").click()
        until(browser, is_shown("start"))
        browser.find_element("id", "file").send_keys(str(files["project"]))
        until(browser, "document.getElementById('notice').textContent.startsWith('Now choose the video')")
        browser.find_element("id", "file").send_keys(str(video))
        check()
