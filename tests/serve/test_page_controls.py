"""What the controls of the page change."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import numpy as np
import pytest
import stand_ins
from browsing import (
    choose_video,
    choose_view,
    click_picture,
    download,
    drag,
    find_rectangle,
    go_to_frame,
    is_shown,
    open_video,
    read_pixels,
    set_control,
    until,
    webdriver,
)
from serving import JobQueue, encode, encode_images, encode_with_tone, serve_queue, two_squares

from isomer.media.images.files import encode_image
from isomer.options import QUALITY_PRESETS, VideoOptions
from isomer.serve.options import Limits

KEYS = webdriver.Keys


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """A server that segments the bright pixels."""
    queue = JobQueue(tmp_path_factory.mktemp("controls") / "jobs", Limits(), VideoOptions(), stand_ins.segment_bright)
    with serve_queue(queue) as address:
        yield address


def count_white(browser: Any) -> int:
    """Count the white pixels of the picture's middle row, which is 96 pixels wide."""
    row = read_pixels(browser, [((x + 0.5) / 96, 0.5) for x in range(96)])
    assert all(pixel in ([0, 0, 0], [255, 255, 255]) for pixel in row)
    return sum(pixel == [255, 255, 255] for pixel in row)


def test_adjustments_show_at_once_and_are_downloaded(browser: Any, address: str, clip: Path, tmp_path: Path) -> None:
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    choose_view(browser, "mask")
    width = count_white(browser)
    widths = []
    for name in ("grow", "shrink"):
        set_control(browser, name, 3)
        widths.append(count_white(browser))
        browser.execute_script("document.getElementById('reset').click()")
    assert widths == [width + 6, width - 6]  # the middle row of a square
    assert count_white(browser) == width
    set_control(browser, "min_area", 5000)
    assert count_white(browser) == 0

    for edges in ("map", "matte"):
        set_control(browser, "edges", edges)
        until(browser, "document.getElementById('correction-state').textContent === ''")
        path = download(browser, tmp_path / "downloads", "cutouts")
        assert path.name.startswith("square_cutouts")
        was_requested = (
            f"performance.getEntriesByType('resource').some(({{ name }}) => /cutouts.*edges={edges}/.test(name))"
        )
        assert browser.execute_script(f"return {was_requested}")


@pytest.mark.parametrize("aspect", ["1/1", "3/2"])
def test_a_crop_is_chosen_by_dragging_a_box(
    browser: Any, address: str, clip: Path, tmp_path: Path, aspect: str
) -> None:
    video = tmp_path / "clip.mp4"
    with av.open(str(clip)) as source, av.open(str(video), "w") as target:
        stream = target.add_stream_from_template(source.streams.video[0])
        stream.sample_aspect_ratio = Fraction(aspect)  # of a pixel; the server counts pixels
        for packet in source.demux(video=0):
            if packet.dts is not None:
                packet.stream = stream
                target.mux(packet)
    browser.get(address)
    until(browser, "document.querySelector('[name=quality]')")
    browser.find_element("id", "file").send_keys(str(video))
    until(browser, "document.getElementById('setup-video').videoWidth")
    browser.find_element("id", "crop-on").click()
    drag(browser, "crop", (0.25, 0.25), (0.76, 0.76))
    browser.find_element("id", "begin").click()
    until(browser, is_shown("player"))
    crop_query = (
        "performance.getEntriesByType('resource').map(({ name }) => /crop=([^&]*)/.exec(name)?.[1]).find(Boolean)"
    )
    x, y, width, height = map(int, until(browser, crop_query).split("%2C"))
    assert (x, y) == (pytest.approx(24, abs=1), pytest.approx(16, abs=1))
    assert (width, height) == (pytest.approx(48, abs=2), pytest.approx(32, abs=2))


def test_an_image_or_a_video_can_be_the_background(browser: Any, address: str, clip: Path, tmp_path: Path) -> None:
    colors = {"red.png": [250, 10, 20], "blue.mp4": [20, 40, 230]}
    images = {name: np.full((64, 64, 3), color, np.uint8) for name, color in colors.items()}
    (tmp_path / "red.png").write_bytes(encode_image(images["red.png"]))
    encode_images(tmp_path / "blue.mp4", [images["blue.mp4"]] * 50)
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    choose_view(browser, "composite")
    set_control(browser, "background-kind", "file")
    for name, color in colors.items():
        browser.find_element("id", "background-upload").send_keys(str(tmp_path / name))
        until_near(browser, (0.02, 0.02), color)
        with av.open(str(download(browser, tmp_path / "downloads", "composite"))) as container:
            corner = next(container.decode(video=0)).to_ndarray(format="rgb24")[1, 1]
        assert np.abs(corner.astype(int) - color).max() < 12
    browser.refresh()  # it belongs to the video, as other settings do
    until(browser, is_shown("player"))
    until_near(browser, (0.02, 0.02), colors["blue.mp4"])


def until_near(browser: Any, point: tuple[float, float], color: list[int]) -> None:
    """Wait until the picture has about this color at a point."""
    while np.abs(np.subtract(read_pixels(browser, [point])[0], color)).max() > 12:
        time.sleep(0.05)


def test_box_add_and_remove_tools_create_corrections(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(10)))
    corrections = "fetch(`v1/jobs/${location.hash.slice(1)}`).then((response) => response.json())"
    go_to_frame(browser, 5)
    for count, (tool, end) in enumerate((("box", (0.2, 0.3)), ("add", None), ("remove", None)), start=1):
        browser.execute_script("document.querySelector(`[name=tool][value=${arguments[0]}]`).click()", tool)
        click_picture(browser, 0.6, 0.8, to=end)
        until(browser, f"document.getElementById('correction-state').textContent.startsWith('{count} ')")
        correction = browser.execute_script(f"return {corrections}")["corrections"][-1]
        assert correction["frame"] == 5
        expected = [0.2, 0.3, 0.4, 0.5] if tool == "box" else [0.6, 0.8]
        assert flatten(correction[tool]) == pytest.approx(expected, abs=0.02)
    assert len(browser.find_elements("css selector", "#markers i")) == 3
    go_to_frame(browser, 6)
    assert not browser.find_elements("css selector", "#markers i")


def flatten(values: list[Any]) -> list[float]:
    """Return numbers of a list, or of a list of one list."""
    return values[0] if isinstance(values[0], list) else values


def test_a_zoomed_frame_is_corrected_at_the_clicked_point(browser: Any, address: str, clip: Path) -> None:
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    width = find_rectangle(browser, "picture")["width"]
    browser.find_element("id", "zoom-in").click()
    assert find_rectangle(browser, "picture")["width"] == pytest.approx(1.5 * width, rel=0.01)
    click_picture(browser, 0.45, 0.55)
    until(browser, "document.getElementById('correction-state').textContent.startsWith('1 ')")
    marker = browser.execute_script("return document.querySelector('#markers i').style.left")
    assert float(marker.strip("%")) == pytest.approx(45, abs=1)


@pytest.mark.parametrize("focus", ["threshold", "play", "views"])
def test_shortcuts_work_whichever_control_has_the_focus(browser: Any, address: str, clip: Path, focus: str) -> None:
    open_video(browser, address, clip)
    browser.execute_script("document.getElementById('adjustments').open = true")
    browser.find_element("id", focus).click()
    go_to_frame(browser, 5)
    value = "return document.getElementById(arguments[0]).value"
    before = browser.execute_script(value, focus)
    for key, position in ((KEYS.ARROW_LEFT, "5 / 10"), (KEYS.ARROW_RIGHT, "6 / 10"), (KEYS.HOME, "1 / 10")):
        webdriver.ActionChains(browser).send_keys(key).perform()
        until(browser, f"document.getElementById('position').textContent === '{position}'")
    assert browser.execute_script(value, focus) == before
    webdriver.ActionChains(browser).send_keys(" ").perform()
    until(browser, "document.getElementById('play').ariaLabel === 'Pause'")


@pytest.mark.parametrize("browser", ["laptop", "phone"], indirect=True)
def test_a_portrait_clip_fills_the_window_and_leaves_room_for_the_controls(
    browser: Any, address: str, tmp_path: Path
) -> None:
    open_video(browser, address, encode(tmp_path / "tall.mp4", size=(96, 160)))
    picture, controls = (browser.find_element("id", name).rect for name in ("picture", "transport"))
    height = browser.execute_script("return innerHeight")
    assert picture["height"] > 0.45 * height
    assert picture["width"] / picture["height"] == pytest.approx(0.6, abs=0.01)
    assert picture["y"] + picture["height"] <= controls["y"] + 1
    assert controls["y"] + controls["height"] <= height


def test_a_video_with_audio_can_be_unmuted(browser: Any, address: str, clip: Path, tmp_path: Path) -> None:
    open_video(browser, address, encode_with_tone(tmp_path / "tone.mp4"))
    until(browser, is_shown("sound"))
    muted_script = "return document.querySelector('#stage video').muted"
    assert browser.execute_script(muted_script)
    browser.find_element("id", "sound").click()
    assert not browser.execute_script(muted_script)
    open_video(browser, address, clip)  # has no audio
    until(browser, "document.getElementById('position').textContent.startsWith('9 ')")
    assert browser.execute_script("return document.getElementById('sound').hidden")


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_light_and_dark_follow_the_system(browser: Any, address: str, scheme: str) -> None:
    media = {"features": [{"name": "prefers-color-scheme", "value": scheme}]}
    browser.execute_cdp_cmd("Emulation.setEmulatedMedia", media)
    browser.get(address)
    color = browser.execute_script("return getComputedStyle(document.body).backgroundColor")
    levels = [int(level) for level in re.findall(r"\d+", color)[:3]]
    assert min(levels) > 200 if scheme == "light" else max(levels) < 60


def test_the_chosen_quality_reaches_the_job(browser: Any, clip: Path, tmp_path: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(quality="fast"), stand_ins.fail_with_quality)
    with serve_queue(queue) as address:
        browser.get(address)
        until(browser, "document.querySelector('[name=quality]:checked')?.value === 'fast'")
        qualities = [radio.get_attribute("value") for radio in browser.find_elements("name", "quality")]
        assert qualities == list(QUALITY_PRESETS)
        browser.execute_script("document.querySelector('[value=best]').click()")
        choose_video(browser, clip)
        until(browser, is_shown("failure"))
        assert browser.find_element("id", "reason").text.startswith("quality best")


def test_controls_start_with_the_options_of_the_server(browser: Any, clip: Path, tmp_path: Path) -> None:
    options = VideoOptions(threshold=0.3, objects=True)
    with serve_queue(JobQueue(tmp_path / "jobs", Limits(), options, stand_ins.segment_bright)) as address:
        open_video(browser, address, clip)
        slider = browser.find_element("id", "threshold")
        values = [slider.get_attribute(name) for name in ("min", "max", "step", "value")]
        assert [float(text) for text in values] == [0.01, 0.99, 0.01, 0.3]
        download(browser, tmp_path / "downloads", "overlay")
        url_script = (
            "performance.getEntriesByType('resource').map(({ name }) => name).find((name) => /overlay/.test(name))"
        )
        address = browser.execute_script(f"return {url_script}")
        assert "threshold=0.3&" in address
        assert "objects=true" in address
