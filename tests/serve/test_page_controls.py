"""What the controls of the page change."""

import re
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest
from browsing import (
    choose,
    choose_video,
    click_picture,
    download,
    drag,
    find_rectangle,
    go_to_frame,
    is_shown,
    open_video,
    read_job,
    read_pixel,
    read_pixels,
    set_control,
    set_scheme,
    until,
    until_pixel,
    until_state,
    webdriver,
)
from restarting import Server
from serving import (
    JobQueue,
    encode,
    encode_images,
    encode_with_tone,
    gray,
    moving_square,
    serve_queue,
    two_squares,
    unzip,
)
from stand_ins import workers
from waiting import wait_until

from isomer.media.images.files import encode_image
from isomer.options import QUALITY_PRESETS, VideoOptions
from isomer.serve.options import Limits

KEYS = webdriver.Keys


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def count_white(browser: Any) -> int:
    """Count the white pixels of the picture's middle row, which is 96 pixels wide."""
    row = read_pixels(browser, [((x + 0.5) / 96, 0.5) for x in range(96)])
    assert all(pixel in ([0, 0, 0], [255, 255, 255]) for pixel in row)
    return sum(pixel == [255, 255, 255] for pixel in row)


def test_adjustments_show_at_once_and_are_downloaded(browser: Any, address: str, clip: Path, tmp_path: Path) -> None:
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    choose(browser, "view", "mask")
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

    set_control(browser, "min_area", 0)
    set_control(browser, "grow", 3)
    _, mask = sorted(unzip(download(browser, tmp_path / "downloads", "masks").read_bytes()).items())[5]
    assert np.count_nonzero(gray(mask)[32]) == width + 6


def test_soft_edges_of_a_paused_frame_are_those_of_the_download(browser: Any, address: str, tmp_path: Path) -> None:
    images = [cv2.blur(image, (9, 1)) for image in moving_square(3)]  # motion blur, which a matte lets through
    open_video(browser, address, encode_images(tmp_path / "blurred.mp4", images))
    choose(browser, "background", "#000000")
    row = [((x + 0.5) / 96, 32.5 / 64) for x in range(96)]
    until(browser, "document.getElementById('picture').ariaBusy === 'false'")
    clean = read_pixels(browser, row)
    choose(browser, "edges", "matte")
    _, data = min(unzip(download(browser, tmp_path / "downloads", "cutouts").read_bytes()).items())
    rgba = gray(data)[32].astype(float)
    expected = rgba[:, 2::-1] * rgba[:, 3:] / 255
    assert np.abs(clean - expected).max() > 10
    wait_until(lambda: np.abs(read_pixels(browser, row) - expected).max() <= 2)


@pytest.mark.parametrize("aspect", ["1/1", "3/2"])
def test_a_crop_is_chosen_by_dragging_a_box(
    browser: Any, address: str, clip: Path, tmp_path: Path, aspect: str
) -> None:
    video = tmp_path / "clip.mp4"
    with av.open(str(clip)) as source, av.open(str(video), "w") as target:
        stream = target.add_stream_from_template(source.streams.video[0])
        stream.cctx.sample_aspect_ratio = Fraction(aspect)  # of a pixel; the server counts pixels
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
    encode_images(tmp_path / "blue.mp4", [images["blue.mp4"]] * 12)
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    choose(browser, "background", "file")
    for name, color in colors.items():
        browser.find_element("id", "background-upload").send_keys(str(tmp_path / name))
        until_pixel(browser, (0.02, 0.02), color, tolerance=12)
        with av.open(str(download(browser, tmp_path / "downloads", "composite"))) as container:
            corner = next(container.decode(video=0)).to_ndarray(format="rgb24")[1, 1]
        assert np.abs(corner.astype(int) - color).max() < 12
    browser.refresh()  # it belongs to the video, as other settings do
    until_pixel(browser, (0.02, 0.02), colors["blue.mp4"], tolerance=12)


def test_each_tool_corrects_the_frame(browser: Any, address: str, tmp_path: Path) -> None:
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(3)))
    go_to_frame(browser, 1)
    choose(browser, "view", "mask")
    strokes = [  # tool, from, to, a point that it changes, and the new value there
        ("box", (0.6, 0.9), (0.4, 0.7), (0.5, 0.8), 255),
        ("remove", (0.5, 0.8), None, (0.5, 0.8), 0),
        ("add", (0.85, 0.85), None, (0.85, 0.85), 255),
        ("brush", (0.2, 0.6), (0.2, 0.9), (0.2, 0.8), 255),
        ("eraser", (0.05, 0.45), (0.4, 0.45), (0.2, 0.45), 0),
    ]
    for count, (tool, start, end, point, value) in enumerate(strokes, start=1):
        choose(browser, "tool", tool)
        assert read_pixel(browser, *point) == [255 - value] * 3
        click_picture(browser, *start, to=end)
        until_state(browser, f"{count} correction{'s' * (count > 1)}")
        until_pixel(browser, point, [value] * 3)
    browser.execute_script("document.getElementById('redraw').click()")
    until_state(browser, "6 corrections")
    corrections = read_job(browser)["corrections"]
    assert ({correction["frame"] for correction in corrections}, corrections[-1]["redraw"]) == ({1}, True)
    assert corrections[0]["box"] == pytest.approx([0.4, 0.7, 0.2, 0.2], abs=0.01)
    assert len(browser.find_elements("css selector", "#markers i:not(.tip)")) == 3
    go_to_frame(browser, 2)
    assert not browser.find_elements("css selector", "#markers i:not(.tip)")


def test_the_timeline_leads_to_frames_in_which_a_hidden_object_may_show(
    browser: Any, address: str, tmp_path: Path
) -> None:
    images = two_squares(12)
    images[7][:, :100] = images[3][:, :100] = 60  # a square is missing
    open_video(browser, address, encode_images(tmp_path / "two.mp4", images))
    assert not browser.find_elements("css selector", "#marks .check")
    choose(browser, "purpose", "hide")
    until(browser, "document.querySelectorAll('#marks .check').length === 2")
    for position in "3 / 11", "7 / 11", "3 / 11":
        browser.find_element("id", "next-check").click()
        until(browser, f"document.getElementById('position').textContent === '{position}'")
    drag(browser, "timeline", (0.1, 0.6), (10.5 / 12, 0.6))
    until(browser, "document.getElementById('position').textContent === '10 / 11'")


def test_a_zoomed_frame_is_corrected_at_the_clicked_point(browser: Any, address: str, clip: Path) -> None:
    open_video(browser, address, clip)
    go_to_frame(browser, 5)
    choose(browser, "tool", "remove")
    width = find_rectangle(browser, "picture")["width"]
    browser.find_element("id", "zoom-in").click()
    assert find_rectangle(browser, "picture")["width"] == pytest.approx(1.5 * width, rel=0.01)
    click_picture(browser, 0.45, 0.55)
    until_state(browser, "1 correction")
    marker = browser.execute_script("return document.querySelector('#markers i').style.left")
    assert float(marker.strip("%")) == pytest.approx(45, abs=1)


def test_shortcuts_work_whatever_was_clicked_last(browser: Any, address: str, clip: Path) -> None:
    open_video(browser, address, clip)
    browser.execute_script("document.getElementById('adjustments').open = true")
    values = "return [...document.querySelectorAll('#threshold, [name=view]:checked')].map(({ value }) => value)"
    for name in "threshold", "views", "picture", "play":
        browser.find_element("id", name).click()
        go_to_frame(browser, 5)
        before = browser.execute_script(values)
        for key, position in ((KEYS.ARROW_LEFT, "4 / 9"), (KEYS.ARROW_RIGHT, "5 / 9"), (KEYS.HOME, "0 / 9")):
            webdriver.ActionChains(browser).send_keys(key).perform()
            until(browser, f"document.getElementById('position').textContent === '{position}'")
        assert browser.execute_script(values) == before
    webdriver.ActionChains(browser).send_keys(" ").perform()
    until(browser, "document.getElementById('play').ariaLabel === 'Pause'")


@pytest.mark.parametrize("browser", ["laptop", "phone"], indirect=True)
def test_a_portrait_clip_fills_the_window_and_leaves_room_for_the_controls(
    browser: Any, address: str, tmp_path: Path
) -> None:
    open_video(browser, address, encode(tmp_path / "tall.mp4", count=2, size=(96, 160)))
    picture, undo, download = (find_rectangle(browser, name) for name in ("picture", "undo", "download"))
    assert picture["height"] > 0.39 * browser.execute_script("return innerHeight")
    assert picture["width"] / picture["height"] == pytest.approx(0.6, abs=0.01)
    assert picture["bottom"] <= find_rectangle(browser, "transport")["top"] + 1
    assert undo["bottom"] <= download["top"] < download["bottom"] <= browser.execute_script("return innerHeight") + 1


def test_a_video_with_audio_can_be_unmuted(browser: Any, address: str, clip: Path, tmp_path: Path) -> None:
    open_video(browser, address, encode_with_tone(tmp_path / "tone.mp4"))
    browser.find_element("id", "play").click()
    until(browser, is_shown("sound"))
    muted_script = "return document.querySelector('#stage video').muted"
    assert browser.execute_script(muted_script)
    browser.find_element("id", "sound").click()
    assert not browser.execute_script(muted_script)
    open_video(browser, address, clip)  # has no audio
    go_to_frame(browser, 8)
    assert browser.execute_script("return document.getElementById('sound').hidden")


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_light_and_dark_follow_the_system(browser: Any, address: str, scheme: str) -> None:
    set_scheme(browser, scheme)
    browser.get(address)
    color = browser.execute_script("return getComputedStyle(document.body).backgroundColor")
    levels = [int(level) for level in re.findall(r"\d+", color)[:3]]
    assert min(levels) > 200 if scheme == "light" else max(levels) < 60


def test_the_chosen_quality_reaches_the_job(browser: Any, clip: Path, tmp_path: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(quality="fast"), workers.fail_with_quality)
    with serve_queue(queue) as address:
        browser.get(address)
        until(browser, "document.querySelector('[name=quality]:checked')?.value === 'fast'")
        qualities = [radio.get_attribute("value") for radio in browser.find_elements("name", "quality")]
        assert qualities == list(QUALITY_PRESETS)
        browser.execute_script("document.querySelector('[value=best]').click()")
        choose_video(browser, clip)
        until(browser, is_shown("failure"))
        assert browser.find_element("id", "reason").text.startswith("Quality best")


def test_the_page_states_the_terms_and_objects_have_names(browser: Any, clip: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", workers.segment_with_names) as server:
        browser.get(server.address)
        until(browser, "document.querySelector('[name=quality]')")
        browser.find_element("css selector", "#start [data-terms]").click()
        assert "finds the main object Apache-2.0" in " ".join(browser.find_element("id", "weights").text.split())
        browser.execute_script("document.getElementById('terms').close(); document.getElementById('names').click()")
        choose_video(browser, clip)
        assert until(browser, "document.querySelector('#objects-found button')?.textContent") == "Kite 1"
        assert read_job(browser)["warning"] == "names=True commercial=False"
        assert until(browser, "document.getElementById('job-warning').innerText") == "Names commercial False."
        assert (
            browser.find_element("id", "use").get_attribute("textContent") == "Made with weights that allow paid work."
        )


def test_controls_start_with_the_options_of_the_server(browser: Any, clip: Path, tmp_path: Path) -> None:
    options = VideoOptions(threshold=0.3, objects=True)
    with serve_queue(JobQueue(tmp_path / "jobs", Limits(), options, workers.segment_bright)) as address:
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
