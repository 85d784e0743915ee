"""The jobs of a video maker on the page: few actions, and a download that equals the screen."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import (
    GRID,
    SCREENS,
    choose,
    click_picture,
    compare_download,
    drag,
    errors,
    find_rectangle,
    go_to_frame,
    is_shown,
    open_video,
    read_job,
    read_pixels,
    set_control,
    until,
    until_pixel,
    until_state,
    webdriver,
)
from restarting import Server
from serving import encode_images, two_squares

from isomer.media.images.files import encode_image
from isomer.media.writing.fonts import list_font_names

ORANGE, BLUE = (46 / 192, 60 / 128), (152 / 192, 50 / 128)
IS_CURRENT = "document.getElementById('picture').ariaBusy === 'false'"
HAS_TITLE = "!document.querySelector('[data-layer=title]').hidden"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode_images(tmp_path_factory.mktemp("two") / "two.mp4", two_squares(3))


def find_object_box(browser: Any) -> list[float]:
    """Return left, top, right and bottom of the box that moves the object, as fractions of the picture."""
    box, picture = browser.find_element("css selector", "[data-layer=object]").rect, find_rectangle(browser, "picture")
    corners = [[box["x"], box["y"]], [box["x"] + box["width"], box["y"] + box["height"]]]
    return (np.subtract(corners, (picture["x"], picture["y"])) / (picture["width"], picture["height"])).ravel().tolist()


@pytest.mark.parametrize("browser", SCREENS, indirect=True)
def test_each_purpose_shows_its_controls_and_downloads_the_screen(
    browser: Any, address: str, video: Path, tmp_path: Path
) -> None:
    purposes = {
        "title": ("title", "two_composite.mp4"),
        "sticker": ("messengers", "two_telegram.webm"),
        "hide": ("backgrounds", "two_composite.mp4"),
        "background": ("backgrounds", "two_composite.mp4"),
        "editor": ("destination", "two_cutout.mov"),
    }
    open_video(browser, address, video, "title")
    until(browser, HAS_TITLE)
    screens: list[list[list[int]]] = []
    for purpose, (control, name) in purposes.items():
        browser.find_element("css selector", f"[name=purpose][value={purpose}]").click()
        until_state(browser)
        width, height = browser.execute_script("scrollTo(0, 0); return [innerWidth, innerHeight]")
        visible = [control] if width < height else [control, "edges", "objects-found"]
        for rectangle in (find_rectangle(browser, element) for element in visible):
            assert 0 < rectangle["right"] <= width
            assert rectangle["top" if width < height else "bottom"] <= find_rectangle(browser, "download")["top"]
        assert read_pixels(browser, GRID) not in screens
        screens.append(read_pixels(browser, GRID))
        path, different = compare_download(browser, tmp_path)
        assert (path.name, different < 0.08) == (name, True), different
    assert not errors(browser)


def test_layers_are_dragged_and_scaled_and_undo_takes_that_back(
    browser: Any, address: str, video: Path, tmp_path: Path
) -> None:
    open_video(browser, address, video, "background")
    choose(browser, "background", "#000000")
    until(browser, IS_CURRENT)
    before = read_pixels(browser, GRID)
    left, top, right, bottom = find_object_box(browser)
    assert (left, top, right, bottom) == pytest.approx((16 / 192, 24 / 128, 168 / 192, 80 / 128), abs=0.025)
    foot, corner = np.array([(left + right) / 2, bottom]), np.array([right - 0.01, top + 0.01])
    drag(browser, "picture", tuple(corner), tuple((foot + corner) / 2))  # half the size, on the same spot
    assert find_object_box(browser)[2:] == pytest.approx(((foot[0] + right) / 2, bottom), abs=0.01)
    drag(browser, "picture", (0.5, 0.55), (0.7, 0.25))
    until_pixel(browser, tuple((foot + ORANGE) / 2 + (0.2, -0.3)), [220, 180, 60], tolerance=30)
    assert compare_download(browser, tmp_path)[1] < 0.03
    for _ in range(2):
        browser.find_element("id", "undo").click()
    until(browser, "!document.getElementById('object_place').value")
    until_state(browser)
    until(browser, IS_CURRENT)
    assert read_pixels(browser, GRID) == before

    choose(browser, "purpose", "title")
    (tmp_path / "logo.png").write_bytes(encode_image(np.full((8, 32, 3), (200, 0, 200), np.uint8)))
    browser.find_element("id", "behind-upload").send_keys(str(tmp_path / "logo.png"))
    until(browser, f"!document.querySelector('[data-layer=behind]').hidden && {HAS_TITLE}")
    assert browser.find_element("id", "behind-label").text == "logo.png"
    for layer in "title", "behind":
        browser.find_element("css selector", f"[data-layer={layer}]").send_keys(webdriver.Keys.ARROW_DOWN * 12)
    until_pixel(browser, (0.5, 0.75), [200, 0, 200], tolerance=5)
    assert compare_download(browser, tmp_path)[1] < 0.05


def test_blur_says_that_it_leaves_out_the_move_and_a_color_brings_it_back(
    browser: Any, address: str, video: Path
) -> None:
    open_video(browser, address, video, "background")
    choose(browser, "background", "blur")
    assert not browser.find_element("id", "move-help").text
    choose(browser, "background", "#000000")
    drag(browser, "picture", (0.5, 0.4), (0.5, 0.75))
    choose(browser, "background", "blur")
    assert "get your move back" in browser.find_element("id", "move-help").text
    choose(browser, "background", "#ffffff")
    until_pixel(browser, (ORANGE[0], ORANGE[1] + 0.35), [220, 180, 60], tolerance=30)
    assert not browser.find_element("id", "move-help").text


def test_the_tools_keep_objects_or_hide_them(browser: Any, address: str, video: Path) -> None:
    def read_names() -> list[str]:
        return [radio.accessible_name for radio in browser.find_elements("name", "tool")[1:5]]

    open_video(browser, address, video)
    assert read_names() == ["Keep or drop", "Keep only", "Add", "Remove"]
    choose(browser, "purpose", "hide")
    assert read_names() == ["Hide or show", "Hide only", "Cover", "Uncover"]
    choose(browser, "tool", "only")
    assert browser.find_element("id", "tool-help").text == "Click the one to hide. All others are shown."


def test_undo_takes_back_a_change_of_the_look_before_an_earlier_stroke(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video)
    go_to_frame(browser, 1)
    for tool in "brush", "eraser":  # among the removed parts, a faint leftover could not be seen
        choose(browser, "tool", tool)
        assert browser.find_element("id", "rest-help").is_displayed() == (tool == "brush")
    click_picture(browser, 0.05, 0.45, to=(0.4, 0.45))
    until_state(browser, "1 correction")
    choose(browser, "tool", "move")
    choose(browser, "background", "#ffffff")
    for button, color in ("undo", [0, 0, 0]), ("redo", [255, 255, 255]):
        browser.find_element("id", button).click()
        until_pixel(browser, (0.5, 0.9), color)
        until_state(browser, "1 correction")


def test_a_title_stands_out_from_its_background_until_the_user_gives_a_color(
    browser: Any, address: str, video: Path, tmp_path: Path
) -> None:
    open_video(browser, address, video, "title")
    set_control(browser, "color", "#ffffff")
    choose(browser, "background", "color")
    until(browser, "document.getElementById('title-color').value === '#000000'")
    until(browser, IS_CURRENT)
    dark = read_pixels(browser, GRID)
    assert compare_download(browser, tmp_path)[1] < 0.05
    set_control(browser, "title-color", "#ffffff")
    until(browser, IS_CURRENT)
    assert np.sum(read_pixels(browser, GRID)) > np.sum(dark)
    assert browser.find_element("id", "title-color").get_attribute("value") == "#ffffff"


def test_a_missing_letter_is_reported_beside_the_title(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video, "title")
    set_control(browser, "title", "cat \U0010fffd")  # of private use
    problem = until(browser, "document.getElementById('title-problem').textContent")
    assert problem.startswith("No installed font has U+10FFFD")
    assert "your result" not in browser.find_element("id", "tool-help").text
    errors(browser)  # that of the refused request


def test_a_title_takes_an_installed_font(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    names = list_font_names()
    font = next((name for name in names if name in ("DejaVu Serif", "Liberation Serif", "Times New Roman")), None)
    if font is None:
        pytest.skip("no common serif font is installed")
    open_video(browser, address, video, "title")
    until(browser, f"{HAS_TITLE} && {IS_CURRENT} && document.getElementById('fonts').length > 1")
    assert browser.execute_script("return [...document.getElementById('fonts')].map((o) => o.value)") == ["", *names]
    before = read_pixels(browser, GRID)
    set_control(browser, "fonts", font)
    browser.refresh()
    until(browser, f"{HAS_TITLE} && {IS_CURRENT} && document.getElementById('job-progress').hidden")
    assert browser.find_element("id", "fonts").get_attribute("value") == font
    assert read_pixels(browser, GRID) != before
    assert compare_download(browser, tmp_path)[1] < 0.03
    assert not errors(browser)


def test_only_keeps_an_object_that_has_an_id_without_a_correction(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video)
    choose(browser, "view", "mask")
    choose(browser, "tool", "only")
    until_pixel(browser, ORANGE, [255, 255, 255])
    click_picture(browser, *BLUE)
    until_pixel(browser, ORANGE, [0, 0, 0])
    until_pixel(browser, BLUE, [255, 255, 255])
    assert read_job(browser)["corrections"] == []


@pytest.mark.parametrize(
    ("purpose", "clicks", "query"), [("hide", 0, ["hide=true"]), ("hide", 1, ["hide=true", "at=0.2"]), ("title", 2, [])]
)
def test_a_click_on_the_first_frame_chooses_the_subject(
    browser: Any, address: str, video: Path, purpose: str, clicks: int, query: list[str]
) -> None:
    browser.get(address)
    until(browser, "document.querySelector('[name=quality]')")
    choose(browser, "purpose", purpose)
    browser.find_element("id", "file").send_keys(str(video))
    until(browser, "document.getElementById('setup-video').videoWidth")
    for _ in range(clicks):
        drag(browser, "crop", ORANGE, ORANGE)
    browser.find_element("id", "begin").click()
    until(browser, is_shown("player"))
    sent = until(browser, "performance.getEntriesByType('resource').find(({ name }) => /jobs\\?/.test(name))?.name")
    assert [word for word in ("hide=true", "at=0.2") if word in sent] == query
