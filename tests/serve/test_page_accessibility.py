"""The page with a keyboard and with a screen reader."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import stand_ins
from browsing import choose_view, go_to_frame, is_shown, open_video, until, until_pixel, webdriver
from serving import JobQueue, encode_images, serve_queue, two_squares

from isomer.options import VideoOptions
from isomer.serve.options import Limits

AXE = Path(__file__).resolve().parents[2] / "node_modules" / "axe-core" / "axe.min.js"


@pytest.fixture
def address(tmp_path: Path) -> Iterator[str]:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), stand_ins.segment_bright)
    with serve_queue(queue) as address:
        yield address


def press(browser: Any, *keys: str) -> None:
    webdriver.ActionChains(browser).send_keys(*keys).perform()


def focus(browser: Any) -> str:
    return browser.execute_script("return document.activeElement.id || document.activeElement.textContent")


def test_a_video_is_corrected_with_the_keyboard(browser: Any, address: str, tmp_path: Path) -> None:
    keys = webdriver.Keys
    browser.get(address)
    until(browser, "document.querySelector('[name=quality]')")
    assert focus(browser) == "Cut the object out of a video"
    browser.find_element("id", "file").send_keys(str(encode_images(tmp_path / "two.mp4", two_squares(10))))
    until(browser, is_shown("setup"))
    assert focus(browser) == "setup-name"
    while focus(browser) != "begin":
        press(browser, keys.TAB)
    press(browser, keys.ENTER)
    until(browser, is_shown("player"))
    assert focus(browser) == "player-name"

    # No part of the page announces every frame.
    live_regions = (
        "document.querySelectorAll('#player output, #player [aria-live], #player [role=status], #player [role=alert]')"
    )
    assert browser.execute_script(f"return [...{live_regions}].map(({{ id }}) => id)") == ["correction-state"]

    choose_view(browser, "mask")
    go_to_frame(browser, 4)
    browser.execute_script("document.getElementById('scrub').focus()")
    while focus(browser) != "picture":
        webdriver.ActionChains(browser).key_down(keys.SHIFT).send_keys(keys.TAB).key_up(keys.SHIFT).perform()
    square = (44 / 192, 60 / 128)
    until_pixel(browser, square, [255, 255, 255])
    press(browser, keys.ENTER, *[keys.ARROW_LEFT] * 13, keys.ARROW_UP, keys.ENTER)
    until_pixel(browser, square, [0, 0, 0])
    until(browser, "document.getElementById('correction-state').textContent === '1 correction'")
    assert browser.find_element("id", "position").text == "5 / 10"
    assert focus(browser) == "picture"
    press(browser, keys.ESCAPE)
    webdriver.ActionChains(browser).key_down(keys.CONTROL).send_keys("z").key_up(keys.CONTROL).perform()
    until_pixel(browser, square, [255, 255, 255])


@pytest.mark.skipif(not AXE.exists(), reason="npm install axe-core was not run in the checkout")
def test_axe_finds_nothing_wrong(browser: Any, address: str, tmp_path: Path) -> None:
    def check(view: str) -> None:
        for scheme in ("light", "dark"):
            media = {"features": [{"name": "prefers-color-scheme", "value": scheme}]}
            browser.execute_cdp_cmd("Emulation.setEmulatedMedia", media)
            browser.execute_script(AXE.read_text(encoding="utf-8"))
            violations = browser.execute_async_script(
                """
                const done = arguments[arguments.length - 1];
                axe.run().then(({ violations }) =>
                  done(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)])));
                """
            )
            assert violations == [], (view, scheme)

    browser.get(address)
    until(browser, "document.querySelector('[name=quality]')")
    check("start")
    text = tmp_path / "notes.mp4"
    text.write_text("not a video")
    browser.find_element("id", "file").send_keys(str(text))
    until(browser, is_shown("setup"))
    check("setup")
    browser.find_element("id", "begin").click()
    until(browser, is_shown("failure"))
    check("failure")
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(10)))
    until(browser, "document.querySelectorAll('#objects-found button').length === 2")
    browser.find_element("css selector", "#adjustments summary").click()
    for view in ("overlay", "composite"):
        choose_view(browser, view)
        check(view)
    browser.find_element("id", "more-formats").click()
    check("formats")
