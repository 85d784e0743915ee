"""Checks of packages: versions that Isomer supports, a single OpenCV and ONNX Runtime, the codecs of FFmpeg."""

import re
from importlib import metadata
from importlib.util import find_spec

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.errors import MissingPackageError, for_this_python, how_to_install

_ONNX_RUNTIMES = ("onnxruntime-gpu", "onnxruntime-directml", "onnxruntime-openvino", "onnxruntime-qnn", "onnxruntime")
"""Packages with `onnxruntime`, the one for the processor alone last. Each overwrites the files of the others."""

_PRINTED = ("av", "numpy", "openvino", *_ONNX_RUNTIMES, "torch")
"""Packages whose versions are printed; the others are in the details."""

_OPENCVS = ("opencv-python-headless", "opencv-python", "opencv-contrib-python-headless", "opencv-contrib-python")
"""Packages with `cv2`, the one that Isomer requires first. Each overwrites and removes the files of the others."""

_ENCODERS = {
    "H.264": "libx264",
    "HEVC": "libx265",
    "VP9": "libvpx-vp9",
    "ProRes": "prores_ks",
    "WebP": "libwebp",
    "GIF": "gif",
    "AAC": "aac",
    "Opus": "libopus",
}
"""Encoders of the output formats."""

_DECODERS = {
    "H.264": ("h264",),
    "HEVC": ("hevc",),
    "VP8": ("vp8",),
    "VP9": ("vp9",),
    "AV1": ("libdav1d", "libaom-av1"),  # FFmpeg's own decoder needs a GPU
    "MPEG-4": ("mpeg4",),
    "MPEG-2": ("mpeg2video",),
    "ProRes": ("prores",),
    "MJPEG": ("mjpeg",),
}
"""Decoders of common video formats; one of several is enough."""


def check_packages() -> CheckResult:
    """Compare the installed versions with those that Isomer supports, and check that there is one ONNX Runtime."""
    import av

    supported = _supported_versions()
    versions = {name: version for name in sorted({*_PRINTED, *supported}) if (version := _version(name))}
    problems = [
        _describe_unsupported(name, version)
        for name, version in versions.items()
        if not _is_supported(version, supported.get(name, ""))
    ]
    if len(runtimes := [name for name in _ONNX_RUNTIMES if name in versions]) > 1:
        remedy = f"{_uninstall(runtimes)}; then install only {runtimes[0]} again"
        problems.append(f"{' and '.join(runtimes)} overwrite each other's files; {remedy}")
    printed = [f"{name} {versions[name]}" for name in _PRINTED if name in versions]
    return CheckResult(
        "packages",
        CheckState.wrong if problems else CheckState.ok,
        "; ".join(problems) if problems else f"{', '.join(printed)}; FFmpeg {av.ffmpeg_version_info}",
        {"versions": versions, "ffmpeg": av.ffmpeg_version_info},
    )


def check_opencv() -> str | None:
    """Return one line on a problem of the installed OpenCV, or None.

    OpenCV is not imported, which takes a tenth of a second.

    Raises:
        MissingPackageError: OpenCV is missing or damaged.
    """
    spec = find_spec("cv2")
    installed = [name for name in _OPENCVS if _version(name)]
    if spec is None or spec.origin is None:  # removing one of several packages leaves a folder without code
        raise MissingPackageError(
            f"OpenCV is {'damaged' if spec or installed else 'not installed'}; {_reinstall(installed)}"
        )
    if len(installed) > 1:
        return f"{' and '.join(installed)} overwrite each other's files; {_reinstall(installed)}"
    return None


def check_opencv_build() -> CheckResult:
    """Check which package `cv2` comes from, its version, and that there is only one."""
    try:
        problem = check_opencv()
    except MissingPackageError as error:
        return CheckResult("opencv", CheckState.wrong, str(error))
    import cv2

    source = _source_of_cv2()
    version = f"{cv2.__version__}, from {source}"
    if problem is None and not _is_supported(cv2.__version__, _supported_versions().get(_OPENCVS[0], "")):
        problem = _describe_unsupported(_OPENCVS[0], cv2.__version__)
    return CheckResult(
        "opencv",
        CheckState.wrong if problem else CheckState.ok,
        f"{version}: {problem}" if problem else version,
        {"version": cv2.__version__, "source": source, "file": cv2.__file__},
    )


def check_codecs() -> CheckResult:
    """Check the encoders of the output formats and the decoders of common videos."""
    import av

    available = av.codecs_available
    unwritten = [name for name, encoder in _ENCODERS.items() if encoder not in available]
    unread = [name for name, decoders in _DECODERS.items() if available.isdisjoint(decoders)]
    missing = [f"cannot {verb} {', '.join(names)}" for verb, names in (("write", unwritten), ("read", unread)) if names]
    reinstall = for_this_python("pip install --force-reinstall --no-deps --only-binary av av")
    return CheckResult(
        "codecs",
        CheckState.wrong if missing else CheckState.ok,
        f"FFmpeg {' and '.join(missing)}; run: {reinstall}"
        if missing
        else f"writes {', '.join(_ENCODERS)}; reads {', '.join(_DECODERS)}",
        {"unwritten": unwritten, "unread": unread},
    )


def _source_of_cv2() -> str:
    """Return the package that the imported `cv2` comes from, according to its build information."""
    import cv2

    build = getattr(cv2, "version", None)
    if build is None:
        return f"no package of PyPI ({cv2.__file__})"
    name = f"opencv-{'contrib-' if build.contrib else ''}python{'-headless' if build.headless else ''}"
    return f"{name} {build.opencv_version}"


def _supported_versions() -> dict[str, str]:
    """Return the supported versions by package, such as `<3,>=2.0`; an empty dict if Isomer is not installed."""
    try:
        requirements = metadata.requires("isomer-vos") or []
    except metadata.PackageNotFoundError:
        return {}
    parsed = (re.match(r"([\w.-]+)(?:\[[^]]*\])?([^;]*)", requirement) for requirement in requirements)
    return {match[1]: match[2].strip() for match in parsed if match}


def _version(name: str) -> str | None:
    try:
        return metadata.version(name)
    except metadata.PackageNotFoundError:
        return None


def _is_supported(version: str, supported: str) -> bool:
    """Whether the release numbers of a version are in a range of `>=` and `<`."""
    bounds = re.findall(r"(>=|<)\s*([\d.]+)", supported)
    return all((_release(version) >= _release(bound)) == (sign == ">=") for sign, bound in bounds)


def _release(version: str) -> tuple[int, ...]:
    numbers = re.match(r"[\d.]*\d", version)
    return tuple(map(int, numbers[0].split("."))) if numbers else ()


def _describe_unsupported(name: str, version: str) -> str:
    supported = _supported_versions()[name]
    command = for_this_python(f'pip install "{name}{supported}"')
    return f"{name} is {version}, not {supported}; run: {command}"


def _uninstall(packages: list[str]) -> str:
    return f"run: {for_this_python('pip uninstall -y')} {' '.join(packages)}"


def _reinstall(installed: list[str]) -> str:
    removal = f"{_uninstall(installed)}; then, " if installed else ""
    return f"{removal}{how_to_install()}"
