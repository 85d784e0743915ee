"""Photographs as backgrounds, which have far more pixels than a frame may have."""

import io
from pathlib import Path
from typing import Any

import pytest
from browsing import choose, download, errors, open_video, until_pixel
from PIL import Image
from restarting import Server
from serving import TestClient, decode_video, encode, gray, submit, unzip, wait

_ORIENTATION, _TURN_CLOCKWISE = 0x0112, 6


def photograph(size: tuple[int, int]) -> bytes:
    """Return a JPEG of a phone that was held upright: stored with its white top on the left, and black below."""
    image, exif, content = Image.new("L", size), Image.Exif(), io.BytesIO()
    image.paste(255, (0, 0, size[0] // 2, size[1]))
    exif[_ORIENTATION] = _TURN_CLOCKWISE
    image.save(content, "JPEG", exif=exif)
    return content.getvalue()


@pytest.mark.parametrize("size", [(4032, 3024), pytest.param((9248, 6936), marks=pytest.mark.heavy)])
def test_a_photograph_is_a_background(client: TestClient, clip: Path, size: tuple[int, int]) -> None:
    url = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
    query = client.post(f"{url}/backgrounds", content=photograph(size)).json()
    image = gray(unzip(client.get(f"{url}/results/composites", params=query).content)["00000.png"])
    assert (image[0, -1].min(), image[-1, -1].max()) == (255, 0)


def test_a_larger_one_is_refused_for_its_size(client: TestClient, clip: Path) -> None:
    url = f"/v1/jobs/{submit(client, clip)['id']}"
    detail = client.post(f"{url}/backgrounds", content=photograph((8200, 8200))).json()["detail"]
    assert detail == "background: an image of 8200 x 8200, which is more than 67108864 pixels; make it smaller"


def test_frames_keep_the_limit_of_the_server(client: TestClient, clip: Path, tmp_path: Path) -> None:
    assert client.post("/v1/jobs", files=[("frames", photograph((4032, 3024)))] * 2).status_code == 422
    video = encode(tmp_path / "large.mp4", count=1, size=(4032, 3024)).read_bytes()
    assert client.post(f"/v1/jobs/{submit(client, clip)['id']}/backgrounds", content=video).status_code == 422


def test_the_page_shows_a_photograph_as_the_download_has_it(browser: Any, clip: Path, tmp_path: Path) -> None:
    (tmp_path / "IMG_0001.JPG").write_bytes(photograph((4032, 3024)))
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, clip, "background")
        choose(browser, "background", "file")
        browser.find_element("id", "background-upload").send_keys(str(tmp_path / "IMG_0001.JPG"))
        until_pixel(browser, (0.9, 0.1), [255, 255, 255], 4)
        until_pixel(browser, (0.9, 0.9), [0, 0, 0], 4)
        image = decode_video(download(browser, tmp_path / "downloads").read_bytes())[0]
        assert image[4, 88].min() > 245
        assert image[60, 88].max() < 10
        assert not errors(browser)
