"""The page words the server's messages for people, and takes them back when their cause is gone."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from browsing import NOTICE, choose, errors, open_video, until
from PIL import Image
from restarting import Server
from serving import encode_images, two_squares

from isomer.media.writing.fonts import DEFAULT_FONT

WORDINGS = {
    "video: 9000 frames, the maximum is 100 (--frames of the server); use a shorter video": (
        "9000 frames, the maximum is 100; use a shorter video."
    ),
    "title_font=backgrounds/0f3a9c1d2b4e5f60: not a font that can be read; give a TTF or OTF file": (
        "Font: not a font that can be read; give a TTF or OTF file."
    ),
    "behind=upload:0f3a9c1d2b4e5f60: no such file; upload it again": (
        "The picture behind: no such file; upload it again."
    ),
    "video: no object found, all masks are empty; choose the object with a point, such as isomer segment --at 0,0@0": (
        "No object found, all masks are empty; choose Add, and click on the object."
    ),
    "video: only the main object is hidden; to hide everybody, add keep=all\nobject_place: has no effect": (
        "Only the main object is hidden.\nObject place: has no effect."
    ),
    'my_clip.isomer.json: not a project file (no "isomer_project"); create one with isomer objects -o': (
        "my_clip.isomer.json: not a project file."
    ),
}


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def test_messages_name_no_flags_keys_or_stored_files(browser: Any, address: str) -> None:
    browser.get(address)
    script = "return import('./wording.js').then(({ reword }) => arguments[0].map(reword))"
    assert browser.execute_script(script, list(WORDINGS)) == list(WORDINGS.values())


def test_a_file_of_the_wrong_kind_is_refused_when_it_is_chosen(browser: Any, address: str, tmp_path: Path) -> None:
    Image.new("RGB", (48, 32)).save(tmp_path / "photo.ttf", "PNG")
    (tmp_path / "notes.ttf").write_text("no font")
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(2)), "title")
    for control, file, problem in [
        ("font", tmp_path / "photo.ttf", "Not a font"),
        ("font", tmp_path / "notes.ttf", "Not a font"),
        ("behind", Path(DEFAULT_FONT), "Not an image"),
    ]:
        browser.find_element("id", f"{control}-upload").send_keys(str(file))
        until(browser, f"{NOTICE}.startsWith('{file.name}: {problem}')")
        assert not browser.find_element("id", f"{control}-id").get_attribute("value")
    browser.find_element("id", "font-upload").send_keys(str(DEFAULT_FONT))
    until(browser, f"document.getElementById('font-id').value && !{NOTICE}")
    browser.find_element("id", "font-upload").send_keys(str(tmp_path / "notes.ttf"))
    until(browser, NOTICE)
    choose(browser, "purpose", "editor")
    until(browser, f"!{NOTICE}")
    errors(browser)  # those of the refused requests
