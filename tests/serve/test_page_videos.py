"""The page keeps a list of the user's videos, each with its settings."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from browsing import (
    choose,
    choose_video,
    click_picture,
    is_shown,
    open_video,
    set_control,
    until,
    until_pixel,
    until_segmented,
    until_state,
    webdriver,
)
from restarting import Server
from serving import encode_images, job_folders, two_squares
from stand_ins import workers

ORANGE, BLUE = (46 / 192, 60 / 128), (152 / 192, 50 / 128)


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def test_a_reopened_video_keeps_its_settings_and_corrections(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(3)))
    until(browser, "document.querySelectorAll('#objects-found button').length === 2")
    choose(browser, "view", "mask")
    set_control(browser, "grow", 3)
    browser.find_element("css selector", "#objects-found button:nth-child(2)").click()
    until_pixel(browser, BLUE, [0, 0, 0])
    choose(browser, "tool", "add")
    click_picture(browser, 0.1, 0.9)
    until_state(browser, "1 correction")
    job_address = browser.current_url

    def check() -> None:
        until(browser, is_shown("player"))
        until_pixel(browser, BLUE, [0, 0, 0])
        until_pixel(browser, ORANGE, [255, 255, 255])
        state = "[document.querySelector('[name=view]:checked').value, document.getElementById('grow').value]"
        assert browser.execute_script(f"return {state}") == ["mask", "3"]
        until(browser, "document.querySelector('#objects-found button:nth-child(2)')?.ariaPressed === 'false'")
        until_state(browser, "1 correction")
        assert browser.find_element("id", "undo").is_enabled()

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


def test_a_video_is_deleted_only_after_a_question(browser: Any, tmp_path: Path) -> None:
    def ask() -> None:
        button = browser.find_element("css selector", "#saved-videos button")
        webdriver.ActionChains(browser).double_click(button).perform()
        until(browser, "document.getElementById('deletion').open")
        assert browser.find_element("id", "deletion-title").text == "Delete second.mp4?"
        assert len(job_folders(tmp_path)) == 2

    with Server(tmp_path / "jobs") as server:
        for name in ("first.mp4", "second.mp4"):
            open_video(browser, server.address, encode_images(tmp_path / name, two_squares(2)))
        browser.get(server.address)
        until(browser, "document.querySelectorAll('#saved-videos button').length === 2")
        ask()
        browser.find_element("css selector", "#deletion [value=keep]").click()
        until(browser, "!document.getElementById('deletion').open")
        ask()
        browser.find_element("css selector", "#deletion [value=delete]").click()
        until(browser, "document.querySelectorAll('#saved-videos button').length === 1")
        assert browser.find_element("css selector", "#saved-videos b").text == "first.mp4"
        assert len(job_folders(tmp_path)) == 1


def test_settings_of_an_earlier_page_are_kept(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(2)))
    settings = {"view": "composite", "background-kind": "color", "color": "#102030", "edges": "map", "dropped": [2]}
    script = (
        "localStorage['isomer:videos:/'] = JSON.stringify([{ id: location.hash.slice(1), settings: arguments[0] }])"
    )
    browser.execute_script(script, settings)
    browser.refresh()
    until(browser, is_shown("player"))
    until_pixel(browser, BLUE, [0x10, 0x20, 0x30])
    assert browser.find_element("css selector", "[name=edges]:checked").get_attribute("value") == "map"


def test_the_list_follows_its_jobs_and_the_server(browser: Any, tmp_path: Path) -> None:
    state = "document.querySelector('#saved-videos small')?.textContent"
    connection = "document.getElementById('connection').textContent"
    with Server(tmp_path / "jobs", workers.held) as server:
        browser.get(server.address)
        choose_video(browser, encode_images(tmp_path / "two.mp4", two_squares(6)))
        until_segmented(browser, 5)
        browser.find_element("id", "new").click()
        until(browser, f"{state} === 'in progress'")
        browser.execute_script("document.querySelector('#saved-videos a').focus()")
        server.stop()
        until(browser, connection)
        workers.release(tmp_path / "jobs")
        server.start()
        until(browser, f"{state}.startsWith('kept for') && !{connection}")
        until(browser, "document.querySelector('#saved-videos img').src.startsWith('data:')")
        assert browser.execute_script("return document.activeElement.matches('#saved-videos a')")


def test_back_leads_to_the_start_page(browser: Any, address: str, tmp_path: Path) -> None:
    video = encode_images(tmp_path / "two.mp4", two_squares(2))
    browser.get(address)
    browser.find_element("id", "file").send_keys(str(video))
    until(browser, is_shown("setup"))
    browser.back()
    until(browser, is_shown("start"))
    choose_video(browser, video)
    until(browser, is_shown("player"))
    until_state(browser)
    browser.find_element("id", "more-formats").click()
    browser.back()
    until(browser, f"{is_shown('start')} && !document.querySelector('dialog[open]')")
    browser.back()
    assert not browser.current_url.startswith(address)
