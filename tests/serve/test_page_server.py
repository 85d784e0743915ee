"""The page while its server stops, refuses or asks for a token."""

import json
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
    read_pixel,
    until,
    until_pixel,
    until_segmented,
    until_state,
)
from restarting import Server
from serving import encode, encode_images, two_squares
from stand_ins import workers
from stand_ins.servers import hold_upload_checks
from waiting import wait_until

from isomer.serve.access.tokens import add_token

WHITE, BLACK = [255, 255, 255], [0, 0, 0]


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Server]:
    with Server(tmp_path / "jobs") as server:
        yield server


def test_the_page_resumes_its_job_after_a_server_restart(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", workers.held_late) as server:
        browser.get(server.address)
        choose_video(browser, encode_images(tmp_path / "two.mp4", list(two_squares(10)) * 6))
        until_segmented(browser, 52)
        script = """
            const send = fetch;
            window.fetch = async (path, options) => {  // so short a job may have no time left
              const response = await send(path, options);
              if (!/^v1.jobs.[^/]+$/.test(path)) return response;
              return Response.json({ ...(await response.json()), seconds_left: 8 });
            };"""
        browser.execute_script(script)
        until(browser, "document.getElementById('segmented-step').textContent.endsWith('left')")
        server.stop()
        until(browser, "document.getElementById('connection').textContent.includes('does not answer')")
        assert browser.find_element("id", "segmented-step").text.endswith("of 60")
        workers.release(tmp_path / "jobs")
        server.start()
        until_state(browser)
        assert browser.find_element("id", "connection").text == ""
    assert (tmp_path / "jobs" / "segmented").read_text().split() == [*map(str, [*range(52), *range(48, 60)])]
    [times] = (tmp_path / "jobs").glob("*/preview/times.json")
    assert len(json.loads(times.read_text())["times"]) == 60
    assert not list((tmp_path / "jobs").glob("*/.scratch-*"))


def test_without_the_server_a_click_is_refused_and_a_choice_waits(browser: Any, server: Server, tmp_path: Path) -> None:
    open_video(browser, server.address, encode_images(tmp_path / "two.mp4", two_squares(3)))
    choose(browser, "view", "mask")
    orange, blue = (36 / 192, 60 / 128), (152 / 192, 40 / 128)
    server.stop()
    click_picture(browser, *orange)
    until(browser, "document.getElementById('notice').textContent.includes('not made')")
    assert not browser.find_elements("css selector", "#markers i")
    browser.find_element("css selector", "#objects-found button:nth-child(2)").click()
    until(browser, "document.getElementById('connection').textContent.includes('does not answer')")
    server.start()
    until_pixel(browser, blue, BLACK)
    until_state(browser)
    assert read_pixel(browser, *orange) == WHITE


def test_an_upload_can_be_cancelled_while_it_is_checked(browser: Any, tmp_path: Path) -> None:

    hold_upload_checks()
    with Server(tmp_path / "jobs") as server:
        browser.get(server.address)
        choose_video(browser, encode(tmp_path / "long.mp4"))
        until(browser, "document.getElementById('step').textContent === 'Checking'")
        browser.find_element("id", "cancel").click()
        until(browser, is_shown("start"))
        workers.release(tmp_path / "jobs")
        wait_until(lambda: not list((tmp_path / "jobs").glob("*/")))
        assert not browser.find_elements("css selector", "#saved-videos li")


def test_the_page_works_after_the_right_token_is_entered(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", token="sesame") as server:
        browser.get(server.address)
        for token, problem in (("wrong", ""), ("sesame", "wrong")):
            until(browser, "document.getElementById('token-dialog').open")
            until(browser, f"document.getElementById('token-problem').textContent.includes('{problem}')")
            browser.find_element("id", "token").send_keys(token, "\n")
        until(browser, "document.querySelectorAll('[name=quality]').length === 3")
        choose_video(browser, encode(tmp_path / "clip.mp4"))
        until(browser, is_shown("player"))
        assert len(browser.find_elements("css selector", "#formats [data-format]")) > 10


def test_the_token_of_the_address_serves_all_tabs(browser: Any, tmp_path: Path) -> None:
    is_ready = "document.querySelector('[name=quality]') && !document.getElementById('token-dialog').open"
    with Server(tmp_path / "jobs", token="se+sa/me=") as server:
        browser.get(server.address)
        until(browser, "document.getElementById('token-dialog').open")
        waiting_tab = browser.current_window_handle
        browser.switch_to.new_window("tab")
        browser.get(add_token(server.address, "se+sa/me="))
        until(browser, is_ready)
        assert browser.current_url == f"{server.address}/"
        browser.close()
        browser.switch_to.window(waiting_tab)
        until(browser, is_ready)


def test_a_refused_upload_shows_the_reason(browser: Any, server: Server, tmp_path: Path) -> None:
    text = tmp_path / "notes.mp4"
    text.write_text("not a video")
    browser.get(server.address)
    choose_video(browser, text)
    until(browser, is_shown("failure"))
    assert browser.find_element("id", "reason").text.startswith("Not a video that can be read")
    browser.find_element("css selector", "#failure [data-home]").click()
    until(browser, is_shown("start"))


@pytest.mark.parametrize(("segment", "button"), [(workers.endless, "cancel"), (workers.held, "stop-job")])
def test_a_job_can_be_cancelled(browser: Any, tmp_path: Path, segment: Any, button: str) -> None:
    with Server(tmp_path / "jobs", segment) as server:
        browser.get(server.address)
        choose_video(browser, encode(tmp_path / "clip.mp4"))
        until(browser, f"location.hash && {is_shown(button)}")
        browser.find_element("id", button).click()
        until(browser, is_shown("start"))
        wait_until(lambda: not list((tmp_path / "jobs").glob("*/")))
