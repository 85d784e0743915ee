"""The page keeps its word: the download is what it shows, looks are kept, and it recovers with its server."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import (
    JOB,
    NOTICE,
    SCREENS,
    choose,
    choose_video,
    click_picture,
    compare_download,
    download,
    drop_files,
    errors,
    find_rectangle,
    go_to_frame,
    open_video,
    set_control,
    until,
    until_pixel,
)
from PIL import Image
from restarting import Server
from serving import decode_video, encode_images, gray, two_squares, unzip
from stand_ins import workers

RED, BLUE, BLACK, CORNER = [250, 10, 20], [20, 40, 230], [0, 0, 0], (0.05, 0.9)
IS_CURRENT = "!document.getElementById('picture-note').textContent"
HAS_TITLE = "!document.querySelector('[data-layer=title]').hidden"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode_images(tmp_path_factory.mktemp("two") / "two.mp4", two_squares(6))


def fill(*color: int) -> Image.Image:
    return Image.fromarray(np.full((32, 48, len(color)), color, np.uint8))


def test_each_kind_of_file_is_shown_as_it_is_downloaded(
    browser: Any, address: str, video: Path, tmp_path: Path
) -> None:
    fill(*RED).save(tmp_path / "red.tiff")
    fill(*BLUE, 0).save(tmp_path / "clear.png")
    fill(*RED).save(tmp_path / "moving.gif", save_all=True, append_images=[fill(*BLUE)], duration=120)
    open_video(browser, address, video, "background")
    go_to_frame(browser, 4)
    choose(browser, "background", "file")
    for control, name, color in [
        ("background", "red.tiff", RED),
        ("background", "moving.gif", BLUE),
        ("background", "clear.png", BLACK),
        ("behind", "red.tiff", RED),
        ("behind", "moving.gif", BLUE),
    ]:
        browser.find_element("id", f"{control}-upload").send_keys(str(tmp_path / name))
        until_pixel(browser, CORNER, color, tolerance=3)
        assert compare_download(browser, tmp_path, 4)[1] < 0.03, name
        alpha = """const copy = new OffscreenCanvas(1, 1).getContext("2d");
            copy.drawImage(document.getElementById("canvas"), 0, 0);
            return copy.getImageData(0, 0, 1, 1).data[3];"""
        assert browser.execute_script(alpha) == 255
    go_to_frame(browser, 1)
    until_pixel(browser, CORNER, RED, tolerance=3)
    assert not errors(browser)


def test_no_background_is_not_a_green_one(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    open_video(browser, address, video)
    assert decode_video(download(browser, tmp_path / "downloads", "composite").read_bytes())[0][120, 5].max() < 8
    _, image = min(unzip(download(browser, tmp_path / "downloads", "composites").read_bytes()).items())
    assert gray(image)[120, 5, 3] == 0


@pytest.mark.parametrize("moment", ["with the video", "before the start", "in the player"])
def test_a_dropped_photograph_becomes_the_background(
    browser: Any, address: str, video: Path, tmp_path: Path, moment: str
) -> None:
    fill(*RED).save(photograph := tmp_path / "red.png")
    if moment == "in the player":
        open_video(browser, address, video)
        drop_files(browser, photograph)
    else:
        browser.get(address)
        for files in [[photograph, video]] if moment == "with the video" else [[video], [photograph]]:
            drop_files(browser, *files)
        assert browser.find_element("id", "setup-name").text == video.name
        browser.find_element("id", "begin").click()
    until_pixel(browser, CORNER, RED, tolerance=3)


def test_a_dropped_photograph_leaves_a_sticker_as_it_is(
    browser: Any, address: str, video: Path, tmp_path: Path
) -> None:
    fill(*RED).save(tmp_path / "red.png")
    open_video(browser, address, video, "sticker")
    drop_files(browser, tmp_path / "red.png")
    assert until(browser, NOTICE).startswith("A sticker has no background.")
    assert download(browser, tmp_path / "downloads").name == "two_telegram.webm"


def test_the_server_keeps_the_looks_of_all_tasks(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video, "title")
    set_control(browser, "title", "MINE")
    older = browser.execute_script("return JSON.stringify(localStorage)")
    choose(browser, "purpose", "background")
    until(browser, f"{JOB}.then(({{ settings }}) => settings.purpose === 'background')")
    browser.execute_script("Object.assign(localStorage, JSON.parse(arguments[0]))", older)  # as in another browser
    browser.refresh()
    until(browser, "document.getElementById('player').dataset.purpose && document.getElementById('position').innerText")
    assert browser.find_element("id", "player").get_attribute("data-purpose") == "background"
    choose(browser, "purpose", "title")
    assert browser.find_element("id", "title").get_attribute("value") == "MINE"


def test_the_page_recovers_when_the_server_is_back(browser: Any, video: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, video, "title")
        until(browser, f"{HAS_TITLE} && {IS_CURRENT}")
        server.stop()
        choose(browser, "tool", "remove")
        click_picture(browser, 0.2, 0.5)
        until(browser, "document.getElementById('notice').textContent.includes('not made')")
        choose(browser, "tool", "move")
        set_control(browser, "title", "LATER")
        until(browser, "document.getElementById('connection').textContent")
        server.start()
        until(browser, f"{HAS_TITLE} && {IS_CURRENT} && !document.getElementById('connection').textContent")
        assert [browser.find_element("id", name).text for name in ("notice", "title-problem")] == ["", ""]
        until(browser, f"{JOB}.then(({{ settings }}) => settings.title === 'LATER')")
        errors(browser)  # those of the lost connection


def test_the_expected_time_includes_finding_the_subject(browser: Any, video: Path, tmp_path: Path) -> None:
    script = """return import("./expected-time.js").then(async ({ expectSeconds, measureTime }) => {
        const job = { started: 100, finished: 152, frames_total: 80, frames_per_second: 8 };
        (await import("./saved-videos.js")).saveVideo("earlier", { quality: "default", ...measureTime(job) });
        return [80, 160].map((frames) => expectSeconds("default", frames).total);
    })"""
    with Server(tmp_path / "jobs", workers.endless) as server:
        browser.get(server.address)
        assert browser.execute_script(script) == [52, 62]
        choose_video(browser, video)
        until(browser, "location.hash && document.getElementById('progress').position > 0")


@pytest.mark.parametrize("browser", SCREENS, indirect=True)
def test_neither_messages_nor_help_get_in_the_way(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video)
    picture = find_rectangle(browser, "picture")
    choose(browser, "tool", "brush")
    browser.execute_script("return import('./messages.js').then(({ showNotice }) => showNotice('word '.repeat(50)))")
    assert find_rectangle(browser, "picture") == picture
    notice, viewport = find_rectangle(browser, "notice"), find_rectangle(browser, "viewport")
    assert viewport["left"] <= notice["left"] < notice["right"] <= viewport["right"]
    assert viewport["top"] <= notice["top"] < notice["bottom"] <= viewport["bottom"]
    assert browser.find_elements("css selector", "#stage #notice")  # which fills the screen on request
