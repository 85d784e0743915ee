"""Animated images in a pipe."""

import os
from pathlib import Path
from threading import Thread

import numpy as np
import pytest
from PIL import Image
from stand_ins.disks import use_temporary_folder

from isomer.errors import InputError
from isomer.media.reading.pipe import open_pipe
from isomer.media.reading.source import open_frames

pytestmark = pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="needs named pipes")


def pipe_animation(file: Path) -> Path:
    """Write four frames with alpha, too many bytes for one read of a pipe; return a pipe that gets them."""
    if file.suffix not in Image.registered_extensions():
        pytest.skip("this Pillow cannot write it")
    images = [Image.fromarray(image) for image in np.random.default_rng(0).integers(0, 256, (4, 96, 128, 4), np.uint8)]
    images[0].save(file, save_all=True, append_images=images[1:], duration=100, lossless=True)
    os.mkfifo(pipe := file.with_name("pipe"))
    Thread(target=pipe.write_bytes, args=(file.read_bytes(),), daemon=True).start()
    return pipe


@pytest.mark.parametrize("is_live", [False, True])
@pytest.mark.parametrize("suffix", ["webp", "avif", "png", "gif"])
def test_a_pipe_has_the_frames_of_the_file(tmp_path: Path, suffix: str, is_live: bool) -> None:
    pipe = pipe_animation(file := tmp_path / f"clip.{suffix}")
    with open_pipe(pipe, may_be_endless=is_live):
        frames = list(open_frames(pipe))
    assert len(frames) == 4
    for frame, expected in zip(frames, open_frames(file), strict=True):
        assert frame.time == expected.time
        np.testing.assert_array_equal(frame.image, expected.image)
        np.testing.assert_array_equal(frame.input_alpha, expected.input_alpha)


def test_an_error_names_the_pipe_and_no_temporary_file(tmp_path: Path) -> None:
    pipe = pipe_animation(tmp_path / "clip.webp")
    with open_pipe(pipe), pytest.raises(InputError) as caught:
        open_frames(pipe, max_pixels=100)
    assert str(caught.value).startswith(f"{pipe}: ")


def test_a_pipe_removes_the_copy_that_a_killed_run_has_left(tmp_path: Path) -> None:
    temporary = use_temporary_folder(tmp_path / "temporary")
    with open_pipe(pipe_animation(tmp_path / "first.webp")):
        (copy,) = temporary.glob("*/input")
    copy.parent.mkdir()  # as a killed process leaves it: without a lock
    copy.touch()
    (tmp_path / "pipe").unlink()
    with open_pipe(pipe_animation(tmp_path / "second.webp")):
        pass
    assert not list(temporary.iterdir())
