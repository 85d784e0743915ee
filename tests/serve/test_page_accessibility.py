"""The page with a keyboard and with a screen reader."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from browsing import (
    choose,
    choose_video,
    go_to_frame,
    is_shown,
    press,
    set_scheme,
    until,
    until_pixel,
    until_segmented,
    until_state,
    webdriver,
)
from restarting import Server
from serving import encode_images, two_squares
from stand_ins import workers
from waiting import attempts

AXE = next(
    filter(Path.exists, (folder / "node_modules/axe-core/axe.min.js" for folder in Path(__file__).parents)), None
)


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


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
    choose(browser, "purpose", "editor")
    for _ in attempts():
        if focus(browser) == "begin":
            break
        press(browser, keys.TAB)
    press(browser, keys.ENTER)
    until(browser, is_shown("player"))
    assert focus(browser) == "player-name"

    # No part of the page announces every frame.
    live_regions = (
        "document.querySelectorAll('#player output, #player [aria-live], #player [role=status], #player [role=alert]')"
    )
    names = browser.execute_script(f"return [...{live_regions}].map(({{ id }}) => id)")
    assert names == ["connection", "notice", "correction-state", "job-warning", "move-help"]

    choose(browser, "view", "mask")
    choose(browser, "tool", "remove")
    until(browser, "document.getElementById('job-progress').hidden")
    go_to_frame(browser, 4)
    until_state(browser)
    browser.execute_script("document.getElementById('scrub').focus()")
    for _ in attempts():
        if focus(browser) == "picture":
            break
        webdriver.ActionChains(browser).key_down(keys.SHIFT).send_keys(keys.TAB).key_up(keys.SHIFT).perform()
    square = (44 / 192, 60 / 128)
    until_pixel(browser, square, [255, 255, 255])
    press(browser, keys.ENTER, *[keys.ARROW_LEFT] * 13, keys.ARROW_UP)
    until(browser, "document.querySelector('#markers .patch')")
    press(browser, keys.ENTER)
    until_pixel(browser, square, [0, 0, 0])
    until_state(browser, "1 correction")
    assert browser.find_element("id", "position").text == "4 / 9"
    assert focus(browser) == "picture"
    press(browser, keys.ESCAPE)
    webdriver.ActionChains(browser).key_down(keys.CONTROL).send_keys("z").key_up(keys.CONTROL).perform()
    until_pixel(browser, square, [255, 255, 255])


@pytest.mark.skipif(not AXE, reason="npm install axe-core was not run in or above the checkout")
@pytest.mark.parametrize(("browser", "scheme"), [("laptop", "light"), ("phone", "dark")], indirect=["browser"])
def test_axe_finds_nothing_wrong(browser: Any, scheme: str, tmp_path: Path) -> None:
    def check(view: str) -> None:
        script = """return axe.run({ resultTypes: ["violations"] }).then(({ violations }) =>
            violations.map(({ id, nodes }) => [id, nodes.map(({ html, failureSummary }) => [html, failureSummary])]))"""
        assert browser.execute_script(script) == [], view

    def click(selector: str) -> None:
        browser.execute_script("document.querySelector(arguments[0]).click()", selector)

    set_scheme(browser, scheme)
    (tmp_path / "notes.mp4").write_text("not a video")
    with Server(tmp_path / "jobs", workers.held) as server:
        browser.get(server.address)
        browser.execute_script(AXE.read_text(encoding="utf-8"))
        choose_video(browser, tmp_path / "notes.mp4")
        until(browser, is_shown("failure"))
        check("failure")
        browser.find_element("id", "file").send_keys(str(encode_images(tmp_path / "two.mp4", two_squares(10))))
        until(browser, is_shown("setup"))
        check("setup")
        click("#begin")
        until_segmented(browser, 5)
        go_to_frame(browser, 2)
        check("running")
        workers.release(tmp_path / "jobs")
        until_state(browser)
        for selector in "#objects-found button", "#adjustments summary", "[value=color]", "[value=brush]":
            click(selector)
        until_state(browser)
        browser.execute_script("document.getElementById('picture').focus()")
        press(browser, webdriver.Keys.ENTER, webdriver.Keys.ENTER)
        until_state(browser, "1 correction")
        check("result")
        click("#delete-correction")
        for purpose in "background", "title", "sticker", "hide":
            choose(browser, "purpose", purpose)
            until_state(browser)
            check(purpose)
        for dialog, button in ("formats", "#more-formats"), ("terms", "#player [data-terms]"):
            click(button)
            check(dialog)
            click(f"#{dialog} button")
        click("#new")
        until(browser, "document.querySelector('#saved-videos small')?.textContent")
        check("start")
