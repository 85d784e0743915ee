"""The picture of a paused frame is that frame of the result."""

from typing import Any

import cv2
import numpy as np
import pytest
from serving import TestClient, encode_images, gray, submit, two_squares, unzip, wait

from isomer.media.images.files import encode_image


@pytest.fixture(scope="module")
def address(client: TestClient, tmp_path_factory: pytest.TempPathFactory) -> str:
    """That of a job with a cut to a darker shot, in which the room then gets brighter."""
    ground = np.random.default_rng(1).integers(0, 25, (128, 192, 1), np.uint8).repeat(3, 2)
    disks = [cv2.circle(ground + 2 * step, (130 + 3 * step, 70), 30, (60, 220, 90), cv2.FILLED) for step in range(4)]
    video = encode_images(tmp_path_factory.mktemp("paused") / "cut.mp4", two_squares(3) + disks, 10)
    return f"/v1/jobs/{wait(client, submit(client, video))['id']}"


@pytest.fixture(scope="module")
def photo(client: TestClient, address: str) -> str:
    image = np.random.default_rng(0).integers((60, 20, 0), (120, 70, 40), (32, 48, 3)).astype(np.uint8)
    return str(client.post(f"{address}/backgrounds", content=encode_image(image)).json()["background"])


def fetch_both(client: TestClient, address: str, kind: str, frame: int, query: str) -> list[Any]:
    """Return a paused frame, and that of the result."""
    paused = client.get(f"{address}/frames/{frame}/{kind}?{query}")
    assert paused.status_code == 200, paused.text
    images = unzip(client.get(f"{address}/results/{kind}?{query}").content)
    return [gray(paused.content), gray(images[f"{frame:05d}.png"])]


@pytest.mark.parametrize(
    ("kind", "query"),
    [
        ("composites", "background=lens:6&title=AB"),
        ("composites", "background={photo}&defocus=5&blend=80&object_size=80"),
        ("composites", "background=blur&invert=true"),
        ("cutouts", "background={photo}&defocus=5&blend=80&outline=white:3"),
        ("masks", "grow=3&blend=50"),
        ("cutouts", "sticker=true&title=HELLO&grow=2"),
        ("composites", "sticker_side=256&background={photo}&blend=80"),
    ],
)
def test_a_frame_is_that_of_the_result(client: TestClient, address: str, photo: str, kind: str, query: str) -> None:
    assert np.array_equal(*fetch_both(client, address, kind, 5, query.format(photo=photo)))


def test_a_sticker_and_its_title_are_those_of_the_result(client: TestClient, address: str) -> None:
    query = "sticker_side=256&title=HELLO&title_color=%23ff00ff&title_size=14&title_place=0.5,0.1&outline=0"
    paused, result = fetch_both(client, address, "cutouts", 1, query)
    assert np.array_equal(paused, result)
    width = cv2.boundingRect(cv2.inRange(result, (250, 0, 250, 250), (255, 5, 255, 255)))[2]
    padded_width = client.get(f"{address}/title?{query}").json()["box"][2] * result.shape[1]
    assert width < padded_width < 1.2 * width


@pytest.mark.parametrize(
    ("request_text", "message"),
    [
        ("frames/0/composite?background=lens&invert=true", "too weak to hide"),
        ("results/composite?background=lens&invert=true", "too weak to hide"),
        ("hidden/0?background=lens", "too weak to hide"),
        ("frames/0/composite?blend=50", "needs a new background"),
        ("frames/0/composite?background=red&blend=101", "100"),
        ("frames/0/coco", "has no image"),
        ("frames/7/cutout", "frame"),
    ],
)
def test_a_bad_request_gets_one_line(client: TestClient, address: str, request_text: str, message: str) -> None:
    response = client.get(f"{address}/{request_text}")
    assert (response.status_code, message in response.json()["detail"]) == (422, True), response.text
