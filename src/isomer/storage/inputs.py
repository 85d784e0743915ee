"""The inputs of a run, each as the files and values of its `isomer.system.fingerprint`."""

import re
from contextlib import suppress
from functools import cache
from pathlib import Path

from isomer.errors import InputError
from isomer.media.reading.folder import list_frame_files
from isomer.media.writing.fonts import find_face
from isomer.options import VideoOptions
from isomer.options.backgrounds import BUILT_IN_BACKGROUNDS
from isomer.runtime.model_files import list_model_files
from isomer.system.fingerprint import find_version, fingerprint, fingerprint_code
from isomer.weights import BUNDLED_WEIGHTS, NETWORKS

_LIBRARIES = (
    *("numpy", "opencv-python-headless", "opencv-python", "av", "pillow", "openvino", "torch"),
    *("onnxruntime", "onnxruntime-gpu", "onnxruntime-directml"),
)


def fingerprint_frames(video: Path, *, in_place: bool = False) -> str:
    """Return the fingerprint of a video, or of the images in a folder with their names, which outputs take over."""
    files = list_frame_files(video)
    return fingerprint([file.name for file in files if file != video], files=files, in_place=in_place)


def fingerprint_model(options: VideoOptions) -> str:
    """Return the fingerprint of a user's model; those in the package belong to the program."""
    return fingerprint(files=list_own_model_files(options))


@cache
def fingerprint_program() -> str:
    """Return the fingerprint of the code, the weights in the package and the versions of the libraries."""
    weights = sorted(BUNDLED_WEIGHTS / name for network in NETWORKS.values() for name in network.files)
    versions = [find_version(name) for name in _LIBRARIES]
    return fingerprint(fingerprint_code(), versions, files=[file for file in weights if file.is_file()])


def list_own_model_files(options: VideoOptions) -> list[Path]:
    """Return the files of a model that is given by its path."""
    model = options.preset_values.model
    return list_model_files(Path(model)) if isinstance(model, (str, Path)) and model not in NETWORKS else []


def list_layer_files(options: VideoOptions) -> list[Path]:
    """Return the files of the background, of the layer behind the object and of the font; missing ones are left out."""
    is_built_in = re.fullmatch(BUILT_IN_BACKGROUNDS, str(options.background))
    layers = [options.behind] if is_built_in else [options.background, options.behind]
    files = [file for layer in layers if layer and Path(layer).exists() for file in list_frame_files(Path(layer))]
    if options.title_font:
        with suppress(InputError):  # reported when the title is drawn
            files.append(find_face(options.title_font).path)
    return files
