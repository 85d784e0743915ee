"""Other installations: missing, damaged and further packages, and other versions of Isomer."""

import dataclasses
import json
import sys
import tempfile
from collections.abc import Sequence
from importlib.machinery import ModuleSpec
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType

import numpy as np

from stand_ins._patches import answer, bypass_cache, open_patch, replace, replace_in_place, replace_item, wrap

_INPUTS = "isomer.storage.inputs"


def uninstall(*packages: str) -> None:
    """Let Python neither find nor import these packages."""
    for package in packages:
        replace_item(sys.modules, package, None)


def install(
    folder: Path, name: str, version: str, *, requires: Sequence[str] = (), origin: dict[str, object] | None = None
) -> None:
    """Write what pip records of a package below a folder, where it hides any other record of that package."""
    site = Path(tempfile.mkdtemp(dir=folder))
    home = site / f"{name.replace('-', '_')}-{version}.dist-info"
    home.mkdir()
    lines = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}"]
    lines += [f"Requires-Dist: {requirement}" for requirement in requires]
    (home / "METADATA").write_text("\n".join(lines) + "\n")
    if origin:
        (home / "direct_url.json").write_text(json.dumps(origin))
    open_patch().syspath_prepend(site)


def damage_opencv(*, keeps_folder: bool) -> None:
    """Pretend what is left after one of two packages of OpenCV is removed: nothing, or a folder without code."""
    spec = ModuleSpec("cv2", None) if keeps_folder else None
    replace_in_place("isomer.cli.checks.installation.find_spec", lambda _: spec)


def remove_codecs(*names: str) -> None:
    """Let PyAV's list of codecs lack these."""
    replace("av.codecs_available", resolve_name("av.codecs_available") - set(names))


def ask_for_hevc_encoder(name: str) -> None:
    """Write HEVC with another encoder, such as one that FFmpeg lacks."""
    keywords = resolve_name("isomer.media.writing.video.open_hevc").keywords
    replace_item(keywords, "encoding", dataclasses.replace(keywords["encoding"], codec=name))


def inflate_png_with(library: ModuleType) -> None:
    replace("isomer.media.images.png._zlib", library)


def choose_plot_backend(name: str) -> None:
    """Pretend a program that has chosen a backend of Matplotlib."""
    replace_item(resolve_name("matplotlib.rcParams"), "backend", name)


def record_plotted_texts() -> set[tuple[str, bool]]:
    """Return a set that gets each text of a plot, and whether Matplotlib takes it for a formula."""
    texts = set()
    replace(
        "matplotlib.backends.backend_agg.RendererAgg.draw_text",
        lambda _, context, x, y, text, *__, ismath, **___: texts.add((text, bool(ismath))),
    )
    return texts


def use_sam2_of_transformers(model: object, processor: object) -> None:
    """Let `from_pretrained` return these instead of a download."""
    answer("transformers.Sam2VideoModel.from_pretrained", model)
    answer("transformers.Sam2VideoProcessor.from_pretrained", processor)


def pretend_another_version() -> None:
    """Pretend that Isomer or one of its libraries was updated."""
    wrap(f"{_INPUTS}.fingerprint_program", lambda fingerprint: fingerprint()[::-1])


def pretend_another_model() -> None:
    """Pretend that the file of the user's model has changed."""
    wrap(f"{_INPUTS}.fingerprint_model", lambda fingerprint, options: fingerprint(options)[::-1])


def fingerprint_installation_in(folder: Path) -> None:
    """Take a folder with `weights` in it for the installed package, and read it anew for each run."""
    replace("isomer.system.fingerprint._PACKAGE", folder)
    replace_in_place(f"{_INPUTS}.BUNDLED_WEIGHTS", folder / "weights")
    bypass_cache("isomer.system.fingerprint.fingerprint_code")
    bypass_cache(f"{_INPUTS}.fingerprint_program")


def break_warping(stage: str) -> None:
    """Pretend an installation that warps wrongly in `smoothing` or in `interpolation`."""

    def repeat_first_row(other: np.ndarray, flow: np.ndarray) -> np.ndarray:
        return np.repeat(other[:1, : flow.shape[1]], len(flow), axis=0)  # the flow may be that of a window

    functions = {
        "smoothing": "isomer.pipeline.maps.smoothing.warp_backward",
        "interpolation": "isomer.flow.interpolation.look_up",
    }
    replace_in_place(functions[stage], repeat_first_row)


def break_openvino_export(probability: float) -> None:
    """Pretend an OpenVINO whose exported files give one probability everywhere."""
    formats = resolve_name("isomer.runtime.exporting.export.FORMATS")
    wrong = formats["openvino"]._replace(
        write=lambda graph, path: path.write_text("graph"),
        load=lambda path: lambda frames, flows: np.full(frames.shape[:3], probability, np.float32),
    )
    replace_item(formats, "openvino", wrong)
