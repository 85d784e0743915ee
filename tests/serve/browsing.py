"""Helpers that start a real browser and operate the page."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from mimetypes import guess_file_type
from pathlib import Path
from typing import Any

import av
import numpy as np
import pytest
from PIL import Image
from serving import decode_video
from waiting import attempts, wait_until

webdriver = pytest.importorskip("selenium.webdriver", reason="selenium is not installed")

SCREENS = {"laptop": (1366, 680), "phone": (390, 844)}
"""Sizes of the window by name."""

GRID = [(x, y) for y in np.linspace(0.02, 0.98, 24).tolist() for x in np.linspace(0.02, 0.98, 32).tolist()]
"""Points at which a picture is compared, as fractions of its sides."""

NOTICE = "document.getElementById('notice').textContent"
"""Script that reads the last message."""

JOB = "fetch(`v1/jobs/${location.hash.slice(1)}`).then((response) => response.json())"
"""Script that fetches the job of the page."""

_FLAGS = (
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-renderer-backgrounding",
    "--enable-unsafe-swiftshader",
    # Without these two, Chromium starts more processes, some for every page.
    "--disable-site-isolation-trials",
    "--disable-features=BackForwardCache,ProactivelySwapBrowsingInstance,SpareRendererForSitePerProcess,"
    "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,PreloadTopChromeWebUI",
)

_PREFERENCES = {
    "browser.download.folderList": 2,  # the one that is named
    "browser.download.alwaysOpenPanel": False,
    "ui.prefersReducedMotion": 1,
    "webgl.force-enabled": True,  # also without a graphics card
    "fission.autostart": False,
    "dom.ipc.processPrelaunch.enabled": False,
}

_RECORD_ERRORS = """
    addEventListener("error", ({ error }) => (window.uncaught = error?.stack));
    addEventListener("unhandledrejection", ({ reason }) => (window.uncaught = reason.stack ?? `${reason}`));
"""


@contextmanager
def open_browser(folder: Path) -> Iterator[Any]:
    """Start Chromium with a profile in this folder."""
    chromium = shutil.which("chromium") or shutil.which("google-chrome")
    driver = shutil.which("chromedriver")
    if chromium is None or driver is None:
        pytest.skip("no Chromium with its driver here")
    options = webdriver.ChromeOptions()
    options.binary_location = chromium
    for flag in (*_FLAGS, f"--user-data-dir={folder}", "--window-size=1400,1000"):
        options.add_argument(flag)
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    browser = webdriver.Chrome(options, webdriver.ChromeService(driver))
    try:
        browser.set_script_timeout(1200)
        browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": _RECORD_ERRORS})
        yield browser
    finally:
        browser.quit()


@contextmanager
def open_firefox(downloads: Path) -> Iterator[Any]:
    """Start Firefox with a laptop's screen and a folder for downloads."""
    firefox, driver = shutil.which("firefox") or shutil.which("firefox-esr"), shutil.which("geckodriver")
    if not (firefox and driver and shutil.which("Xvfb")):
        pytest.skip("no Firefox with geckodriver and Xvfb here")
    options = webdriver.FirefoxOptions()
    options.binary_location, options.enable_bidi = firefox, True
    for argument in "--width=1366", "--height=768":
        options.add_argument(argument)
    for name, value in (_PREFERENCES | {"browser.download.dir": str(downloads)}).items():
        options.set_preference(name, value)
    with _open_display() as display:
        service = webdriver.FirefoxService(driver, env=os.environ | {"DISPLAY": display, "MOZ_ENABLE_WAYLAND": "0"})
        with webdriver.Firefox(options, service) as browser:
            browser.script.pin(f"() => {{ {_RECORD_ERRORS} }}")
            yield browser


@contextmanager
def _open_display() -> Iterator[str]:
    """Start a screen in memory, and yield its name. Firefox's own headless mode has no WebGL."""
    # Without -noreset it starts anew whenever its last client leaves, as Firefox's test of the graphics card does.
    command = ["Xvfb", "-displayfd", "1", "-screen", "0", "1400x900x24", "-nolisten", "tcp", "-noreset"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield f":{server.stdout.readline().strip()}"
        finally:
            server.terminate()


@contextmanager
def use_browser(browser: Any, screen: str, downloads: Path) -> Iterator[Any]:
    """Give a browser a screen and a folder for downloads; afterwards it forgets the page."""
    width, height = SCREENS[screen]
    metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": screen == "phone"}
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
    browser.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": str(downloads)})
    set_scheme(browser, "light")
    errors(browser)
    try:
        yield browser
    finally:
        browser.execute_script("try { localStorage.clear(); sessionStorage.clear(); } catch {}")
        browser.get("about:blank")


def set_scheme(browser: Any, scheme: str) -> None:
    """Make the system light or dark. With reduced motion, the page plays only on request."""
    features = {"prefers-color-scheme": scheme, "prefers-reduced-motion": "reduce"}
    media = {"features": [{"name": name, "value": value} for name, value in features.items()]}
    browser.execute_cdp_cmd("Emulation.setEmulatedMedia", media)


def until(browser: Any, condition: str) -> Any:
    """Wait for a JavaScript expression to be true, and return it; fail if a script of the page has failed."""
    script = f"""return (async () => {{
        for (const end = performance.now() + 5000; performance.now() < end; ) {{  // the driver has a time limit
          if (window.uncaught) throw new Error(uncaught);
          const value = await ({condition});
          if (value) return value;
          await new Promise((resolve) => setTimeout(resolve, 40));
        }}
    }})()"""
    return wait_until(lambda: browser.execute_script(script))


def until_state(browser: Any, text: str = "") -> None:
    """Wait until the player of a finished job has nothing left to do, and counts its corrections with this text."""
    state = "document.getElementById('correction-state').textContent"
    until(browser, f"document.getElementById('job-progress').hidden && {state} === '{text}'")


def read_job(browser: Any) -> dict[str, Any]:
    """Return the job of the page as the server has it."""
    return browser.execute_script(f"return {JOB}")


def is_shown(view: str) -> str:
    """Return the condition that a view or control is visible."""
    return f"!document.getElementById('{view}').closest('[hidden]')"


def open_video(browser: Any, address: str, video: Path, purpose: str = "editor") -> None:
    """Go from the first view to the result of a video."""
    browser.get(address)
    choose_video(browser, video, purpose)
    until(browser, f"{is_shown('player')} || {is_shown('failure')}")
    reason = browser.find_element("id", "reason").text
    assert not reason, reason
    until_state(browser)
    until(browser, "document.getElementById('position').textContent")


def choose_video(browser: Any, video: Path, purpose: str = "editor") -> None:
    """Choose a file and begin."""
    until(browser, "document.querySelector('[name=quality]')")
    choose(browser, "purpose", purpose)
    browser.find_element("id", "file").send_keys(str(video))
    until(browser, is_shown("setup"))
    browser.find_element("id", "begin").click()


def choose(browser: Any, name: str, value: str) -> None:
    """Choose a purpose, a view, a background, edges or a tool."""
    browser.execute_script(f"document.querySelector('[name={name}][value=\"{value}\"]').click()")


def drop_files(browser: Any, *paths: Path) -> None:
    """Drop files on the page."""
    script = """
        const dataTransfer = new DataTransfer();
        for (const [name, type, bytes] of arguments[0]) {
          dataTransfer.items.add(new File([Uint8Array.from(bytes)], name, { type }));
        }
        document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));"""
    browser.execute_script(script, [(path.name, guess_file_type(path)[0], list(path.read_bytes())) for path in paths])


def until_segmented(browser: Any, count: int) -> None:
    """Wait until the player shows a running job with this number of frames."""
    until(browser, f"document.getElementById('segmented-step').textContent.startsWith('Segmenting frame {count}')")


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
    until(browser, f"document.getElementById('position').textContent.startsWith('{frame} /')")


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
    start, end = _locate(browser, name, points)
    actions = webdriver.ActionChains(browser, duration=0).w3c_actions
    actions.pointer_action.move_to_location(*start).pointer_down().move_to_location(*end).pointer_up()
    actions.perform()


def point_at(browser: Any, *points: tuple[float, float]) -> None:
    """Move the mouse through points of the picture, fractions of its sides."""
    actions = webdriver.ActionChains(browser, duration=0).w3c_actions
    for location in _locate(browser, "picture", points):
        actions.pointer_action.move_to_location(*location)
    actions.perform()


def _locate(browser: Any, name: str, points: tuple[tuple[float, float], ...]) -> list[tuple[int, int]]:
    box = find_rectangle(browser, name)
    return [(round(box["x"] + u * box["width"]), round(box["y"] + v * box["height"])) for u, v in points]


def press(browser: Any, *keys: str) -> None:
    webdriver.ActionChains(browser).send_keys(*keys).perform()


def until_patch(browser: Any, width: float) -> None:
    """Wait until the pointer has a patch under it, of this fraction of the picture's width."""
    until(browser, f"Math.abs(document.querySelector('#markers .patch path')?.getBBox().width - {width}) < 0.03")


def read_pixel(browser: Any, x: float, y: float) -> list[int]:
    """Return the RGB of the picture at fractions of its sides."""
    return read_pixels(browser, [(x, y)])[0]


def read_pixels(browser: Any, points: list[tuple[float, float]]) -> list[list[int]]:
    """Return the RGB of the picture at points, fractions of its sides, all of one frame."""
    return browser.execute_script(f"return {_read_pixels(points)}")


def _read_pixels(points: list[tuple[float, float]]) -> str:
    return f"""((canvas) => {{
        const copy = new OffscreenCanvas(canvas.width, canvas.height);
        const context = copy.getContext("2d", {{ willReadFrequently: true }});
        context.drawImage(canvas, 0, 0);
        return {json.dumps(points)}.map(([x, y]) =>
          Array.from(context.getImageData(x * canvas.width, y * canvas.height, 1, 1).data.slice(0, 3)));
    }})(document.getElementById("canvas"))"""


def until_pixel(browser: Any, point: tuple[float, float], rgb: list[int], tolerance: int = 0) -> None:
    """Wait until the picture has a color at a point."""
    is_near = f"(value, channel) => Math.abs(value - {rgb}[channel]) <= {tolerance}"
    until(browser, f"document.getElementById('canvas').width && {_read_pixels([point])}[0].every({is_near})")


def download(browser: Any, folder: Path, format_name: str | None = None, frame_type: str = "") -> Path:
    """Download a format from the menu, or that of the large button; it replaces the files that the folder has."""
    for path in folder.glob("*"):
        path.unlink()
    if format_name:
        browser.find_element("id", "more-formats").click()
    selector = f"#formats [data-format='{format_name}']" if format_name else "#download-likely"
    selector += f"[data-frame='{frame_type}']" if frame_type else ""
    browser.find_element("css selector", selector).click()
    until(browser, "document.getElementById('download-progress').hidden")
    for _ in attempts():
        paths = list(folder.glob("*"))
        if paths and not any(map(_is_partial, paths)) and paths[0].stat().st_size:
            break
    return paths[0]


def compare_download(browser: Any, folder: Path, frame: int = 0) -> tuple[Path, float]:
    """Return the file of the large button, and the fraction of one of its frames that differs from the screen."""
    screen = np.array(read_pixels(browser, GRID))
    path = download(browser, folder / "downloads")
    if path.suffix in (".webp", ".gif"):
        with Image.open(path) as animation:
            animation.seek(frame)
            cutout = np.array(animation.convert("RGBA"))
    elif path.suffix == ".webm":
        decoder = av.CodecContext.create("libvpx-vp9", "r")  # FFmpeg's own decoder drops the alpha
        with av.open(path) as container:
            frames = [decoded for packet in container.demux(video=0) for decoded in decoder.decode(packet)]
        cutout = frames[frame].to_ndarray(format="rgba")
    else:
        cutout = decode_video(path.read_bytes(), "rgba")[frame]
    image = cutout[..., :3] * (cutout[..., 3:] > 127)
    picture = find_rectangle(browser, "picture")
    assert picture["width"] / picture["height"] == pytest.approx(image.shape[1] / image.shape[0], rel=0.05)
    downloaded = [image[int(y * image.shape[0]), int(x * image.shape[1])] for x, y in GRID]
    return path, float((np.abs(screen - downloaded).mean(axis=1) > 40).mean())


def _is_partial(path: Path) -> bool:
    return path.name.startswith(".") or path.suffix in (".crdownload", ".part")


def errors(browser: Any) -> list[str]:
    """Return the errors in the browser's console, except the 409 for a preview that a running job lacks so far."""
    messages = [entry["message"] for entry in browser.get_log("browser") if entry["level"] == "SEVERE"]
    return [message for message in messages if not ("/preview/" in message and "status of 409" in message)]
