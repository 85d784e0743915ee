"""What the page shows, and lets the user do, while it waits for the server."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import (
    choose,
    choose_video,
    download,
    go_to_frame,
    is_shown,
    open_video,
    set_control,
    until,
    until_pixel,
    until_segmented,
    until_state,
)
from restarting import Server
from serving import decode_video, encode_images, two_squares
from stand_ins import workers

from isomer.media.images.files import encode_image

OUTDATED = "document.getElementById('picture-note').textContent"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode_images(tmp_path_factory.mktemp("two") / "two.mp4", two_squares(7))


@contextmanager
def delay_requests(browser: Any, part: str) -> Iterator[None]:
    """Hold back the page's requests whose address has a part, until the block ends."""
    script = """
        const [part, send] = [arguments[0], fetch];
        const released = new Promise((resolve) => (window.release = resolve));
        window.fetch = (path, options) => (path.includes(part) ? released : Promise.resolve())
          .then(() => send(path, options));"""
    browser.execute_script(script, part)
    yield
    browser.execute_script("release()")


def test_a_picture_that_is_out_of_date_says_so(browser: Any, address: str, video: Path) -> None:
    open_video(browser, address, video)
    choose(browser, "tool", "move")
    until(browser, "document.getElementById('tool-help').textContent.startsWith('Drag')")
    choose(browser, "background", "original")
    until(browser, "document.getElementById('tool-help').textContent.startsWith('This is your result')")
    changes = [
        ("/title", "the title", lambda: set_control(browser, "title", "NEW")),
        ("/preview/", "your change", browser.find_element("css selector", "#objects-found button").click),
        ("/frames/", "the exact picture", lambda: choose(browser, "edges", "matte")),
    ]
    for part, missing, change in changes:
        with delay_requests(browser, part):
            change()
            until(browser, f"{OUTDATED} === 'Out of date: waiting for {missing}…'")
            assert browser.find_element("id", "picture-note").is_displayed()
            assert "your result" not in browser.find_element("id", "tool-help").text
        until(browser, f"!{OUTDATED}")


def test_a_project_opens_without_a_search(browser: Any, address: str, video: Path, tmp_path: Path) -> None:
    open_video(browser, address, video)
    project = download(browser, tmp_path / "downloads", "project")
    browser.find_element("id", "new").click()
    script = """
        const send = fetch;
        window.fetch = async (path, options) => {  // a short project may be open before the page asks
          if (!/^v1.jobs.[^/]+$/.test(path) || window.isOpen) return send(path, options);
          return Response.json({ ...(await (await send(path, options)).json()), state: "running", frames_done: 0 });
        };"""
    browser.execute_script(script)
    browser.find_element("id", "file").send_keys(f"{project}\n{video}")
    step = until(browser, "/^(Starting|Writing|Opening).*/.exec(document.getElementById('step').textContent)?.[0]")
    assert step == "Opening the project"
    browser.execute_script("window.isOpen = true")
    until(browser, is_shown("player"))


def test_a_background_is_chosen_during_the_first_pass(browser: Any, video: Path, tmp_path: Path) -> None:
    (tmp_path / "wall.png").write_bytes(encode_image(np.full((32, 48, 3), (200, 0, 200), np.uint8)))
    with Server(tmp_path / "jobs", workers.held) as server:
        browser.get(server.address)
        choose_video(browser, video, "background")
        until_segmented(browser, 5)
        go_to_frame(browser, 2)
        choose(browser, "background", "file")
        with delay_requests(browser, "/backgrounds/"):
            browser.find_element("id", "background-upload").send_keys(str(tmp_path / "wall.png"))
            until(browser, f"document.getElementById('background-id').value && {OUTDATED}.includes('your file')")
        until_pixel(browser, (0.5, 0.9), [200, 0, 200])
        server.stop()  # the job begins again, and keeps the file
        server.start()
        workers.release(tmp_path / "jobs")
        until_state(browser)
        image = decode_video(download(browser, tmp_path / "downloads").read_bytes())[0]
        assert image[115, 96].tolist() == pytest.approx([200, 0, 200], abs=8)


def test_steps_are_named_and_a_second_job_has_other_downloads(browser: Any, video: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs", workers.held) as server:
        browser.get(server.address)
        choose_video(browser, video, "sticker")
        until_segmented(browser, 5)
        workers.release(tmp_path / "jobs")
        until_state(browser)
        choose(browser, "messenger", "telegram")
        assert "/newvideo" in browser.find_element("id", "messenger-help").text
        assert download(browser, tmp_path / "downloads").name == f"{video.stem}_telegram.webm"
        assert "/newvideo" in browser.find_element("id", "notice").text
        open_video(browser, server.address, video)
        assert download(browser, tmp_path / "downloads", "masks").name == f"{video.stem}_masks-2.zip"
