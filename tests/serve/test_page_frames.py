"""The image, mask, frame number and corrections on the page belong to the same frame."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import (
    choose,
    click_picture,
    go_to_frame,
    open_video,
    read_job,
    until,
    until_state,
)
from numpy.typing import NDArray
from restarting import Server
from serving import encode_images

FRAMES = 48
BITS = 6
BRIGHT, DARK = (230, 200, 80), (20, 30, 120)

READ_FRAME = f"""
  const canvas = document.getElementById("canvas");
  const copy = document.createElement("canvas");
  [copy.width, copy.height] = [canvas.width, canvas.height];
  const context = copy.getContext("2d", {{ willReadFrequently: true }});
  /** The frame number that the original or the cutout shows, or -1 where picture and mask of the cutout disagree. */
  function readFrame(isOriginal = false) {{
    context.clearRect(0, 0, copy.width, copy.height);
    context.drawImage(canvas, 0, 0);
    let number = 0;
    for (let bit = 0; bit < {BITS}; bit++) {{
      const x = (canvas.width * (bit + 0.5)) / {BITS};
      const [red, , blue] = context.getImageData(x, canvas.height / 2, 1, 1).data;
      if (blue - red > 40 && !isOriginal) return -1; // a dark pixel of the picture that the mask covers
      if (red > 150) number += 2 ** bit;
    }}
    return number;
  }}
  const readPosition = () => parseInt(document.getElementById("position").textContent);
"""


def draw_number(number: int) -> NDArray[np.uint8]:
    """Draw a number as one stripe per bit, bright for 1; every frame has a bright line at the top."""
    width = 24
    image = np.empty((96, BITS * width, 3), np.uint8)
    for bit in range(BITS):
        image[:, bit * width : (bit + 1) * width] = BRIGHT if number >> bit & 1 else DARK
    image[:16] = BRIGHT
    return image


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs") as server:
        yield server.address


def test_image_mask_position_and_corrections_belong_to_one_frame(browser: Any, address: str, tmp_path: Path) -> None:
    clip = encode_images(tmp_path / "numbers.mp4", [draw_number(number) for number in range(FRAMES)])
    open_video(browser, address, clip)
    browser.find_element("id", "play").click()

    # While it plays, on a computer that is busy: scripts block the page for up to 80 ms.
    readings = browser.execute_async_script(
        f"""
        {READ_FRAME}
        const done = arguments[arguments.length - 1];
        const seen = [];
        function next(turn) {{
          seen.push([readFrame(), readPosition()]);
          for (const end = performance.now() + 20 * (turn % 5); performance.now() < end; );
          if (new Set(seen.map(([number]) => number)).size <= 12) requestAnimationFrame(() => next(turn + 1));
          else done(seen);
        }}
        next(0);
        """
    )
    assert [pair for pair in readings if pair[0] != pair[1]] == []

    browser.find_element("id", "compare").click()
    choose(browser, "tool", "remove")
    for state in "1 correction", "2 corrections":  # each lands on the frame that was seen when the picture was clicked
        if browser.execute_script("return document.getElementById('play').ariaLabel === 'Play'"):
            browser.find_element("id", "play").click()
        position = "document.getElementById('position').textContent"
        until(browser, f"{position} !== '{until(browser, position)}'")
        click_picture(browser, 0.5, 0.1)
        until_state(browser, state)
        frame = read_job(browser)["corrections"][-1]["frame"]
        assert browser.execute_script(f"{READ_FRAME} return [readFrame(true), readPosition()]") == [frame, frame]

    for frame in (0, 41, FRAMES - 1):
        go_to_frame(browser, frame)
        assert browser.execute_script(f"{READ_FRAME} return readFrame(true)") == frame
