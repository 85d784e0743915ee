"""The page's choice among objects that belong together: held things, and the same person in another shot."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from browsing import choose, click_picture, errors, go_to_frame, is_shown, open_video, until, until_pixel
from restarting import Server
from serving import encode_images, two_squares

from isomer.objects.tracked_object import FrameTime, add_object
from isomer.objects.video_objects import VideoObjects

ORANGE = 46 / 192, 60 / 128
HELP = "document.getElementById('objects-help').textContent"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def test_one_click_says_who_the_chosen_one_is_in_another_shot(browser: Any, address: str, tmp_path: Path) -> None:
    later = [np.uint8(np.random.default_rng(1).integers(0, 25, (128, 192, 1)).repeat(3, 2)) for _ in range(3)]
    for index, image in enumerate(later):
        cv2.circle(image, (130 + 3 * index, 70), 30, (60, 220, 90), cv2.FILLED)
    open_video(browser, address, encode_images(tmp_path / "cut.mp4", two_squares(3) + later))
    choose(browser, "view", "mask")
    choose(browser, "tool", "only")
    until_pixel(browser, ORANGE, [255, 255, 255])
    click_picture(browser, *ORANGE)
    until(browser, f"{HELP}.includes('not found in 1 marked shot') && {is_shown('next-check')}")
    browser.find_element("id", "next-check").click()
    until_pixel(browser, ORANGE, [0, 0, 0])
    click_picture(browser, 130 / 192, 70 / 128)
    until_pixel(browser, (130 / 192, 70 / 128), [255, 255, 255])
    until(browser, f"!{HELP}")
    go_to_frame(browser, 0)
    until_pixel(browser, ORANGE, [255, 255, 255])
    assert errors(browser) == []


_CHOOSE = """
    const [objects, dropped, hides, done] = arguments;
    import(new URL("objects.js", document.querySelector("script[type=module]").src)).then(({ ObjectList }) => {
        const list = Object.assign(new ObjectList(document.createElement("div")), { hides });
        list.show(objects, 1);
        list.showChoice(dropped);
        const pressed = [...list.container.children].filter((button) => button.ariaPressed === "true");
        done([pressed.map((button) => Number(button.dataset.id)), list.toParameters(dropped)]);
    });
"""


def test_the_buttons_show_what_the_server_selects(browser: Any, address: str) -> None:
    person, thing, double, other = (add_object(n, FrameTime(0, 0.0)) for n in range(1, 5))
    listed = [person.to_dict(), thing.to_dict() | {"holder": 1}, double.to_dict() | {"probably": 1}, other.to_dict()]
    objects = VideoObjects([type(person).from_dict(content) for content in listed], [], [])
    browser.get(address)
    for dropped in [1], [2], [3], [1, 3], [0, 1, 4], {"except": [1]}, {"except": [3]}:
        for hides in False, True:
            pressed, parameters = browser.execute_async_script(
                _CHOOSE, [o | {"thumbnail": ""} for o in listed], dropped, hides
            )
            keep, drop = ([value for key, value in parameters if key == name] for name in ("keep", "drop"))
            selected = objects.select_hidden(keep, drop)[0] if hides else objects.select(keep, drop)
            assert selected == set(pressed), dropped
            if hides and not (isinstance(dropped, list) and 0 not in dropped):
                assert "all" not in keep  # which would hide everybody else too
