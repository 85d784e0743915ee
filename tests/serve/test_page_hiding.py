"""While the page hides people, it shows and lists all that is covered, and only unticking a person uncovers them."""

from pathlib import Path
from typing import Any

import pytest
from browsing import (
    choose,
    click_picture,
    download,
    errors,
    open_video,
    until,
    until_pixel,
    until_state,
)
from restarting import Server
from serving import decode_video, encode_images, two_squares
from stand_ins.searched_jobs import miss_the_right_half

ORANGE, BLUE = (36 / 192, 60 / 128), (152 / 192, 40 / 128)
WHITE = [255, 255, 255]


@pytest.fixture
def video(tmp_path: Path) -> Path:
    return encode_images(tmp_path / "two.mp4", two_squares(3))


def list_buttons(browser: Any, count: int) -> list[Any]:
    until(browser, f"document.getElementById('objects-found').children.length === {count}")
    return browser.find_elements("css selector", "#objects-found button")


def is_covered_in_download(browser: Any, folder: Path, point: tuple[float, float]) -> bool:
    frame = decode_video(download(browser, folder / "downloads").read_bytes(), "rgb24")[0]
    return bool(frame[int(128 * point[1]), int(192 * point[0])].min() > 240)


def read_first_tile(browser: Any, *points: tuple[float, float]) -> list[list[int]]:
    """Return the RGBA of the strip's first tile at some points, fractions of its sides."""
    until(browser, "!document.querySelector('#tiles .outdated, #cutouts[aria-busy=true]')")
    script = """const canvas = document.querySelector("#tiles [data-frame='0'] canvas");
        const read = ([x, y]) => canvas.getContext("2d").getImageData(x * canvas.width, y * canvas.height, 1, 1);
        return arguments[0].map((point) => Array.from(read(point).data))"""
    return browser.execute_script(script, points)


def test_unticking_a_drawn_box_leaves_its_person_covered(browser: Any, video: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, video, "hide")
        choose(browser, "background", "#ffffff")
        choose(browser, "tool", "box")
        click_picture(browser, 0.03, 0.1, to=(0.25, 0.55))  # over the orange square's upper left, and beyond it
        until_state(browser, "1 correction")
        until_pixel(browser, (0.05, 0.13), WHITE, tolerance=10)
        list_buttons(browser, 3)[2].click()
        until(browser, "document.querySelector('#objects-found :nth-child(3)').ariaPressed === 'false'")
        until_state(browser, "1 correction")
        assert is_covered_in_download(browser, tmp_path, (0.14, 0.4))
        assert not is_covered_in_download(browser, tmp_path, (0.05, 0.13))


def test_whom_only_the_search_has_found_is_listed_and_in_the_strip(browser: Any, video: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", miss_the_right_half) as server:
        open_video(browser, server.address, video)
        list_buttons(browser, 1)
        choose(browser, "purpose", "hide")
        choose(browser, "background", "#ffffff")
        found = list_buttons(browser, 2)[1]
        assert (found.text, found.get_attribute("aria-pressed")) == ("Person +2", "true")
        until_pixel(browser, BLUE, WHITE, tolerance=10)
        found.click()
        until_pixel(browser, BLUE, [60, 90, 230], tolerance=30)
        until_state(browser)

        corner, orange, blue = read_first_tile(browser, (0, 0), ORANGE, BLUE)
        assert (corner[3], orange) == (255, [*WHITE, 255])
        assert blue == pytest.approx([60, 90, 230, 255], abs=30)

        browser.refresh()
        until_state(browser)
        assert list_buttons(browser, 2)[1].get_attribute("aria-pressed") == "false"
        assert is_covered_in_download(browser, tmp_path, ORANGE)
        assert not is_covered_in_download(browser, tmp_path, BLUE)
        choose(browser, "purpose", "editor")
        list_buttons(browser, 1)
        until_state(browser)
        assert read_first_tile(browser, (0, 0))[0][3] == 0
        assert errors(browser) == []
