"""The page from a video to its result."""

import io
import json
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import numpy as np
import pytest
from browsing import (
    JOB,
    SCREENS,
    choose,
    choose_video,
    click_picture,
    download,
    errors,
    find_rectangle,
    go_to_frame,
    is_shown,
    open_video,
    point_at,
    read_job,
    set_control,
    until,
    until_patch,
    until_pixel,
    until_segmented,
    until_state,
)
from PIL import Image
from restarting import Server
from serving import decode_video, encode_images, gray, two_squares, unzip
from stand_ins import workers

from isomer.media import OUTPUT_FORMATS

ORANGE, BLUE, BACKGROUND = (46 / 192, 60 / 128), (152 / 192, 50 / 128), (20 / 192, 110 / 128)  # in frames 0 to 9
WHITE, BLACK = [255, 255, 255], [0, 0, 0]
OPENERS = {
    ".zip": unzip,
    ".json": json.loads,
    ".xml": lambda data: ElementTree.fromstring(data).tag,
    ".webp": lambda data: Image.open(io.BytesIO(data)).convert("RGBA"),
}
KEPT = "[...document.querySelectorAll('#objects-found button')].map((button) => button.ariaPressed).join()"


def until_unreached(browser: Any, *spans: tuple[int, int]) -> None:
    """Wait until the timeline covers these spans, each its start and its width in percent."""
    covers = "[...document.querySelectorAll('#unreached i')].map(({ style }) => `${style.left} ${style.width}`).join()"
    until(browser, f"{covers} === '{','.join(f'{left}% {width}%' for left, width in spans)}'")


@pytest.mark.parametrize("browser", SCREENS, indirect=True)
def test_the_demo_leads_from_a_video_to_its_downloads_and_loses_nothing(browser: Any, tmp_path: Path) -> None:
    folder, video = tmp_path / "downloads", encode_images(tmp_path / "two.mp4", two_squares(35))

    def check_layout(*names: str) -> None:
        script = "return [document.documentElement.scrollWidth, innerWidth, innerHeight]"
        page_width, width, height = browser.execute_script(script)
        assert (page_width <= width, (width, height) in SCREENS.values()) == (True, True)
        for rectangle in (find_rectangle(browser, name) for name in names):
            assert 0 <= rectangle["top"] < rectangle["bottom"] <= height

    with Server(tmp_path / "jobs", workers.held, is_demo=True) as server:
        browser.get(server.address)
        until(browser, "document.querySelector('[name=quality]')")
        check_layout("purposes", "drop")
        choose(browser, "purpose", "editor")
        browser.find_element("id", "file").send_keys(str(video))
        until(browser, is_shown("range"))
        set_control(browser, "range-end", 0.5)
        check_layout("begin")
        browser.find_element("id", "begin").click()

        # The first five frames play while the others are held back.
        until_segmented(browser, 5)
        browser.find_element("id", "play").click()
        until(browser, "document.getElementById('position').textContent.startsWith('4 /')")
        until_pixel(browser, BACKGROUND, BLACK)  # transparent
        go_to_frame(browser, 4)
        button = browser.find_element("id", "download-likely")
        assert (button.is_displayed(), button.is_enabled()) == (False, False)
        workers.release(tmp_path / "jobs")
        until(browser, f"{KEPT} === 'true,true'")
        go_to_frame(browser, 5)
        until_state(browser)
        check_layout("picture", "undo", "timeline", "destination", "download-likely")
        assert browser.find_element("id", "facts").text == "192 × 128, 13 frames, 25 fps"  # noqa: RUF001

        click_picture(browser, *BLUE)
        until(browser, f"{KEPT} === 'true,false'")
        until_state(browser)  # an object with an ID needs no tracking
        choose(browser, "destination", "web")
        cutout = download(browser, folder)
        assert cutout.name == "two_cutout.webm"
        browser.execute_script("scrollTo(0, 0)")  # the driver has scrolled to the end of a phone for the download
        choose(browser, "purpose", "background")
        check_layout("backgrounds")
        browser.find_element("css selector", "[name=background][value='#ffffff']").click()
        until_pixel(browser, BLUE, WHITE)
        until(browser, f"{JOB}.then(({{ settings }}) => settings.background === '#ffffff')")
        assert not errors(browser)

    with Server(tmp_path / "jobs", is_demo=True) as server:
        browser.get(server.address)
        until(browser, "document.querySelector('#saved-videos small')?.textContent.startsWith('kept until you')")
        assert " MiB of 20 GiB used" in browser.find_element("id", "storage").text
        check_layout()
        browser.find_element("css selector", "#saved-videos a").click()
        until(browser, f"{KEPT} === 'true,false'")
        go_to_frame(browser, 5)
        until_pixel(browser, BLUE, WHITE)
        images = decode_video(download(browser, folder).read_bytes())
        assert len(images) == 13
        assert images[5][50, 152].min() > 240
        assert np.abs(images[5][60, 46].astype(int) - (220, 180, 60)).max() < 30
        _, mask = sorted(unzip(download(browser, folder, "masks").read_bytes()).items())[5]
        assert (gray(mask)[60, 46], gray(mask)[50, 152]) == (255, 0)


def test_every_download_opens_and_the_project_does_so_on_the_page(browser: Any, tmp_path: Path) -> None:
    video = encode_images(tmp_path / "two.mp4", two_squares(2))
    with Server(tmp_path / "jobs", workers.with_bystanders) as server:
        open_video(browser, server.address, video)
        until(browser, f"{KEPT} === 'true,false'")  # a bystander
        button = browser.find_element("css selector", "#objects-found button")
        click_picture(browser, *BLUE)  # takes it in
        until(browser, f"{KEPT} === 'true,true'")
        button.click()
        until(browser, f"{KEPT} === 'false,true'")
        assert not read_job(browser)["corrections"]
        formats = until(
            browser, "[...document.querySelectorAll('#formats [data-format]')].map((b) => b.dataset.format)"
        )
        assert set(formats) == OUTPUT_FORMATS.keys() - {"zip"} | {"project"}
        for name in formats:
            path = download(browser, tmp_path / "downloads", name)
            assert OPENERS.get(path.suffix, decode_video)(path.read_bytes()), path.name
        assert path.name == "two_project.zip"

        browser.find_element("id", "new").click()
        until(browser, is_shown("start"))
        browser.find_element("id", "file").send_keys(str(path))
        until(browser, "document.getElementById('notice').textContent.startsWith('Now choose the video')")
        browser.find_element("id", "file").send_keys(str(video))
        until(browser, f"{is_shown('player')} && {KEPT} === 'false,true'")
        choose(browser, "view", "mask")
        until_pixel(browser, BLUE, WHITE)
        until_pixel(browser, ORANGE, BLACK)


def test_a_click_changes_its_frame_at_once_and_spreads_on_the_timeline(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", session=workers.Eraser) as server:
        open_video(browser, server.address, encode_images(tmp_path / "two.mp4", two_squares(10)))
        go_to_frame(browser, 4)
        choose(browser, "view", "mask")
        choose(browser, "tool", "remove")
        until_pixel(browser, ORANGE, WHITE)
        click_picture(browser, *ORANGE)
        until_pixel(browser, ORANGE, BLACK)
        until_unreached(browser, (0, 30), (60, 40))
        for frame, color in (5, BLACK), (8, WHITE):
            go_to_frame(browser, frame)
            until_pixel(browser, ORANGE, color)
        workers.release(tmp_path / "jobs")
        until_pixel(browser, ORANGE, BLACK)
        until_state(browser, "1 correction")
        until_unreached(browser)
        assert browser.find_element("id", "notice").text == "The change leaves no object in 10 of 10 frames."


def test_frames_are_corrected_while_the_job_runs(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", workers.held) as server:
        browser.get(server.address)
        choose_video(browser, encode_images(tmp_path / "two.mp4", two_squares(10)))
        until_segmented(browser, 5)
        until_unreached(browser, (50, 50))
        go_to_frame(browser, 2)
        choose(browser, "view", "mask")
        choose(browser, "tool", "remove")
        until_pixel(browser, BLUE, WHITE)
        click_picture(browser, *BLUE)
        until_pixel(browser, BLUE, BLACK)
        workers.release(tmp_path / "jobs")
        until_state(browser, "1 correction")
        assert browser.find_element("id", "position").text == "2 / 9"
        go_to_frame(browser, 9)
        until_pixel(browser, BLUE, BLACK)
        until_pixel(browser, ORANGE, WHITE)


def open_joined_squares(browser: Any, server: Server, folder: Path) -> None:
    """Show the mask of two squares that have one ID."""
    images = two_squares(3)
    for image in images:
        image[46:52, 50:140] = 230
    open_video(browser, server.address, encode_images(folder / "joined.mp4", images))
    choose(browser, "view", "mask")
    until(browser, f"{KEPT} === 'true'")


@pytest.mark.parametrize("has_rested", [True, False])
def test_one_click_keeps_a_thing_and_a_second_takes_the_next(browser: Any, tmp_path: Path, has_rested: bool) -> None:
    with Server(tmp_path / "jobs", session=workers.Splitter) as server:
        open_joined_squares(browser, server, tmp_path)
        choose(browser, "tool", "only")
        if has_rested:
            point_at(browser, *((0.3 + step / 50, 0.4) for step in range(10)), BLUE)
            until_patch(browser, 0.16)
        for meaning, bridge in (0, BLACK), (1, WHITE), (0, BLACK):
            click_picture(browser, BLUE[0] + meaning / 400, BLUE[1])  # hands tremble
            until(
                browser,
                f"{JOB}.then(({{ corrections }}) => corrections[0] && (corrections[0].meaning ?? 0) === {meaning})",
            )
            until_state(browser, "1 correction")
            until_pixel(browser, (128 / 192, 49 / 128), bridge)
            until_pixel(browser, BLUE, WHITE)
            until_pixel(browser, ORANGE, BLACK)
        requests = "performance.getEntriesByType('resource').filter(({ name }) => name.includes('meanings')).length"
        assert browser.execute_script(f"return {requests}") <= 2
        browser.find_element("id", "undo").click()
        until_pixel(browser, ORANGE, WHITE)
        assert not errors(browser)


def test_a_second_click_takes_a_clear_thing_back_and_empty_frames_are_reported(
    browser: Any, clip: Path, tmp_path: Path
) -> None:
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, clip)
        choose(browser, "view", "mask")
        until_pixel(browser, (0.2, 0.5), WHITE)
        click_picture(browser, 0.2, 0.5)
        until(browser, "document.getElementById('notice').textContent.endsWith('no object in 10 of 10 frames.')")
        until_pixel(browser, (0.2, 0.5), BLACK)
        click_picture(browser, 0.2, 0.5)
        until_pixel(browser, (0.2, 0.5), WHITE)
        until_state(browser, "1 correction")


def test_a_click_drops_one_of_two_things_that_share_an_id(browser: Any, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", session=workers.Splitter) as server:
        open_joined_squares(browser, server, tmp_path)
        click_picture(browser, *BLUE)
        for button, kept, state in (
            (None, "true,false", "1 correction"),
            ("undo", "true", ""),
            ("redo", "true,false", "1 correction"),
        ):
            if button:
                browser.find_element("id", button).click()
            until(browser, f"{KEPT} === '{kept}'")
            until_state(browser, state)
            until_pixel(browser, BLUE, BLACK if state else WHITE)
            until_pixel(browser, ORANGE, WHITE)
