"""Opening a video file or a folder of images."""

import sys
from fractions import Fraction
from pathlib import Path

from isomer.errors import ArgumentError, InputError, format_command
from isomer.media.detection import ANIMATIONS, HEAD_BYTES, VIDEO_SUFFIXES, detect_image
from isomer.media.frame import FrameSource
from isomer.media.images.files import IMAGE_SUFFIXES, MAX_PIXELS, read_bytes
from isomer.media.reading.avif import AVIFSource
from isomer.media.reading.folder import DEFAULT_FPS, FolderSource
from isomer.media.reading.pipe import find_pipe
from isomer.media.reading.video import VideoSource
from isomer.media.reading.webp import WebPSource
from isomer.options import parse_fps
from isomer.system.files import local_path, suggest_file


def open_frames(
    path: str | Path,
    max_pixels: int | None = MAX_PIXELS,
    *,
    fps: Fraction | float | str | None = None,
    audio: bool = False,
    deep: bool = False,
) -> FrameSource:
    """Open a local video file or a folder of images; no other file is opened, whatever the file refers to.

    Args:
        path: Path of the file or folder, or of a pipe that `isomer.media.reading.pipe.open_pipe` has opened.
        max_pixels: Maximum number of pixels per frame, which limits memory; None for no limit.
        fps: Frames per second, such as 25 or "30000/1001", of files that state none: folders of images, by default 24,
            and raw streams, such as `.h264`.
        audio: Whether outputs get the audio of a video.
        deep: Whether frames have `load_image16`, if they have more than 8 bits per channel.

    Raises:
        InputError: The path is missing, not a video, without a frame that can be decoded, or a folder without images
            or with images of different sizes; or a frame has more than `max_pixels` (a later frame of a video raises
            when it is reached).
    """
    path = local_path(path)
    max_pixels = sys.maxsize if max_pixels is None else max_pixels
    try:
        rate = None if fps is None else parse_fps(str(fps))
    except ValueError as error:
        raise ArgumentError("fps", fps, str(error)) from None
    try:
        if pipe := find_pipe(path):
            head = pipe.read(0, HEAD_BYTES)
            if detect_image(head) in ANIMATIONS:  # they cannot be read without seeking
                pipe.wait()
        elif path.is_dir():
            _check_folder(path)
            return FolderSource(path, rate or DEFAULT_FPS, max_pixels, deep=deep)
        elif not path.exists():
            raise InputError(f"{path}: no such file or folder{suggest_file(path)}; check the path")
        elif not path.is_file():
            raise InputError(f"{path}: neither a file nor a folder; give a video file")
        else:
            head = read_bytes(path, HEAD_BYTES)
        if (kind := detect_image(head)) in ("animated webp", "animated avif"):
            return (WebPSource if kind == "animated webp" else AVIFSource)(path, max_pixels, fps=rate)
        return VideoSource(path, max_pixels, fps=rate, audio=audio, deep=deep)
    except OSError as error:
        raise InputError(f"{path}: cannot be read ({error.strerror}); check the path and its permissions") from error


def _check_folder(folder: Path) -> None:
    """Refuse a folder with more videos than images, which may be covers."""
    suffixes = [file.suffix.lower() for file in folder.iterdir()]
    if sum(suffix in VIDEO_SUFFIXES for suffix in suffixes) > sum(suffix in IMAGE_SUFFIXES for suffix in suffixes):
        batch = format_command("isomer", "batch", folder, "-o", "FOLDER")
        raise InputError(f"{folder}: contains videos, not images; give one of them, or use {batch}")
