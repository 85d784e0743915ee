"""Helpers that start a real browser and operate the page."""

from __future__ import annotations

import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

webdriver = pytest.importorskip("selenium.webdriver", reason="selenium is not installed")

SCREENS = {"laptop": (1280, 800), "phone": (390, 844)}
"""Sizes of the window by name."""

_FLAGS = (
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--enable-unsafe-swiftshader",
)


@contextmanager
def open_browser(folder: Path, screen: str = "laptop") -> Iterator[Any]:
    """Start Chromium with a profile and a folder `downloads` in this folder."""
    chromium = shutil.which("chromium") or shutil.which("google-chrome")
    driver = shutil.which("chromedriver")
    if chromium is None or driver is None:
        pytest.skip("no Chromium with its driver here")
    options = webdriver.ChromeOptions()
    options.binary_location = chromium
    for flag in (*_FLAGS, f"--user-data-dir={folder / 'profile'}"):
        options.add_argument(flag)
    width, height = SCREENS[screen]
    metrics = {"width": width, "height": height, "pixelRatio": 1.0}
    options.add_experimental_option("mobileEmulation", {"deviceMetrics": metrics})
    options.add_experimental_option("prefs", {"download.default_directory": str(folder / "downloads")})
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    browser = webdriver.Chrome(options, webdriver.ChromeService(driver))
    try:
        yield browser
    finally:
        browser.quit()


def until(browser: Any, condition: str) -> Any:
    """Wait for a JavaScript expression to be true, and return it."""
    while not (value := browser.execute_script(f"return {condition}")):
        time.sleep(0.05)
    return value


def is_shown(view: str) -> str:
    """Return the condition that a view or control is visible."""
    return f"!document.getElementById('{view}').closest('[hidden]')"


def open_video(browser: Any, address: str, video: Path) -> None:
    """Go from the first view to the result of a video."""
    browser.get(address)
    choose_video(browser, video)
    until(browser, f"{is_shown('player')} || {is_shown('failure')}")
    reason = browser.find_element("id", "reason").text
    assert not reason, reason


def choose_video(browser: Any, video: Path) -> None:
    """Choose a file and begin."""
    until(browser, "document.querySelector('[name=quality]')")
    browser.find_element("id", "file").send_keys(str(video))
    until(browser, is_shown("setup"))
    browser.find_element("id", "begin").click()


def choose_view(browser: Any, view: str) -> None:
    """Choose what the picture shows."""
    browser.execute_script("document.querySelector(`[name=view][value=${arguments[0]}]`).click()", view)


def go_to_frame(browser: Any, frame: int) -> None:
    """Stop at a frame, with the slider."""
    browser.execute_script(
        """
        const slider = document.getElementById("scrub");
        slider.value = arguments[0];
        slider.dispatchEvent(new Event("input"));
        """,
        frame,
    )
    until(browser, f"document.getElementById('position').textContent.startsWith('{frame + 1} /')")


def set_control(browser: Any, name: str, value: object) -> None:
    """Set the value of a control and fire its input and change events."""
    browser.execute_script(
        """
        const control = document.getElementById(arguments[0]);
        if (control.type === "checkbox") control.checked = arguments[1];
        else control.value = arguments[1];
        control.dispatchEvent(new Event("input", { bubbles: true }));
        control.dispatchEvent(new Event("change", { bubbles: true }));
        """,
        name,
        value,
    )


def find_rectangle(browser: Any, name: str) -> dict[str, float]:
    """Return the rectangle of an element in the window, zoom included."""
    return browser.execute_script("return document.getElementById(arguments[0]).getBoundingClientRect().toJSON()", name)


def click_picture(browser: Any, x: float, y: float, to: tuple[float, float] | None = None) -> None:
    """Click on the picture at fractions of its sides, or drag from there."""
    drag(browser, "picture", (x, y), to or (x, y))


def drag(browser: Any, name: str, *points: tuple[float, float]) -> None:
    """Drag from one point of an element to another, both as fractions of its sides."""
    rectangle = find_rectangle(browser, name)
    (start, end) = [
        (round(rectangle["x"] + u * rectangle["width"]), round(rectangle["y"] + v * rectangle["height"]))
        for u, v in points
    ]
    actions = webdriver.ActionChains(browser).w3c_actions
    actions.pointer_action.move_to_location(*start).pointer_down().move_to_location(*end).pointer_up()
    actions.perform()


def read_pixel(browser: Any, x: float, y: float) -> list[int]:
    """Return the RGB of the picture at fractions of its sides."""
    return read_pixels(browser, [(x, y)])[0]


def read_pixels(browser: Any, points: list[tuple[float, float]]) -> list[list[int]]:
    """Return the RGB of the picture at points, fractions of its sides, all of one frame."""
    return browser.execute_script(
        """
        const canvas = document.getElementById("canvas");
        const copy = document.createElement("canvas");
        [copy.width, copy.height] = [canvas.width, canvas.height];
        const context = copy.getContext("2d");
        context.drawImage(canvas, 0, 0);
        return arguments[0].map(([x, y]) =>
          Array.from(context.getImageData(x * canvas.width, y * canvas.height, 1, 1).data.slice(0, 3)));
        """,
        points,
    )


def until_pixel(browser: Any, point: tuple[float, float], rgb: list[int]) -> None:
    """Wait until the picture has a color at a point."""
    while read_pixel(browser, *point) != rgb:
        time.sleep(0.05)


def download(browser: Any, folder: Path, format_name: str) -> Path:
    """Download a format from the menu and return its file."""
    folder.mkdir(exist_ok=True)
    before = set(folder.iterdir())
    browser.find_element("id", "more-formats").click()
    browser.find_element("css selector", f"#formats [data-format='{format_name}']").click()
    return await_file(browser, folder, before)


def await_file(browser: Any, folder: Path, before: set[Path]) -> Path:
    """Wait for a new file that is complete."""
    while not (new := [path for path in folder.glob("[!.]*") if path not in before and path.suffix != ".crdownload"]):
        time.sleep(0.05)
    return new[0]


def errors(browser: Any) -> list[str]:
    """Return the errors in the browser's console."""
    return [entry["message"] for entry in browser.get_log("browser") if entry["level"] == "SEVERE"]
