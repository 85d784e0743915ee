"""Options have the same names, types, defaults, ranges and texts in all commands and in the library."""

import argparse
import contextlib
import dataclasses
import inspect
import pickle
import re
from annotationlib import Format, get_annotations
from contextlib import suppress
from pathlib import Path

import numpy as np
import pytest
from stand_ins.shortcuts import start_commands_quickly
from stand_ins.work import forbid_work

import isomer
from isomer import Segmenter, segment_video
from isomer.batch import BatchOptions, Resources
from isomer.cli._arguments import option_flag
from isomer.cli.main import _COMMANDS, build_parser, main
from isomer.errors import ArgumentError, InputError
from isomer.flow import DISFlow, create_flow
from isomer.media import OUTPUT_FORMATS
from isomer.options import FLOWS, QUALITY_PRESETS, MaskAdjustments, QualityPreset, SegmenterOptions, VideoOptions
from isomer.options.keywords import SegmenterKeywords, VideoKeywords
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import get_options
from isomer.options.output_settings import resume_options
from isomer.serve.options import Limits
from isomer.system.stored_formats import BATCH_MANIFEST

VIDEO_OPTIONS = set(get_options(VideoOptions)) - set(get_options(SegmenterOptions))
REQUEST_OPTIONS = {
    "formats",
    "stride",
    "keep",
    "drop",
    "background",
    "fit",
    "premultiplied",
    "max_pixels",
    "start",
    "end",
    "fps",
    "crop",
    "invert",
}
REQUEST_OPTIONS |= set(get_options(LayerOptions)) | {"aspect", "frame", "frame_type"}
REQUEST_OPTIONS |= set(get_options(MaskAdjustments)) - {"threshold"}
# The required arguments of each command, and the options that it does not have.
COMMANDS = {
    "segment": (["clip.mp4"], set()),
    "batch": (["clip.mp4", "-o", "out"], set()),
    "predict": (["dataset", "-o", "out"], VIDEO_OPTIONS - {"max_pixels", "keep", "drop", "commercial"}),
    "benchmark": ([], VIDEO_OPTIONS),
    "live": (
        ["clip.mp4"],
        {"max_step", "key_interval", "smoothing", "batch", "ahead", "stride", "audio", "keep", "drop"}
        | {"names", "tracking", "aspect", "frame", "frame_type", "sticker", "sticker_side", "sticker_for", "reuse"},
    ),
    "serve": ([], REQUEST_OPTIONS | {"reuse"}),
    "demo": ([], REQUEST_OPTIONS | {"reuse"}),
}
OTHER_COMMANDS = {
    "convert": ["masks", "-o", "out.json"],
    "correct": ["clip.isomer.json", "--undo"],
    "evaluate": ["zvos", "masks", "annotations"],
    "export": ["in.safetensors", "-o", "model.onnx"],
    "objects": ["clip.mp4"],
    "prepare": ["dataset", "out"],
    "prune": ["config.yaml", "--model", "in.safetensors", "-o", "out.safetensors"],
    "synth": ["out.mp4"],
}

INVALID_VALUES = {
    "quality": {"good": "must be fast, default or best", "bset": "must be fast, default or best (did you mean best?)"},
    "size": {
        "63": "must be 64 to 4096 pixels",
        "4097": "must be 64 to 4096 pixels",
        "1.5": "must be a whole number",
        "big": "must be a whole number",
    },
    "backend": {"tensorrt": "must be auto, openvino, onnx or torch"},
    "flow": {"farneback": "must be dis or raft"},
    "max_step": {"0": "must be 1 to 1024; the default is 4"},
    "key_interval": {"0": "must be 1 or more", "1.5": "must be a whole number"},
    "precision": {"half": "must be auto, int8 or float"},
    "detail": {"-1": "must be 0 to 1024 pixels", "yes": "must be a whole number"},
    "views": {"3": "must be 1, 2 or 4", "two": "must be a whole number"},
    "smoothing": {
        "-0.5": "must be 0 to 10",
        "11.0": "must be 0 to 10",
        "nan": "must be 0 to 10",
        "much": "must be a number",
    },
    "batch": {"0": "must be 1 to 1024; the default is 1"},
    "ahead": {"-1": "must be 0 to 1024; the default is 2"},
    "threshold": {
        "0.0": "must be between 0 and 1; the default is 0.5",
        "1.0": "must be between 0 and 1; the default is 0.5",
        "nan": "must be between 0 and 1; the default is 0.5",
    },
    "edges": {"sharp": "must be map, refined or matte"},
    "min_area": {"-1": "must be 0 or more pixels; the default is 0"},
    "grow": {
        "-1": "must be 0 to 100 pixels; the default is 0",
        "1.5": "must be a whole number; the default is 0",
    },
    "shrink": {"101": "must be 0 to 100 pixels; the default is 0"},
    "feather": {"-1.0": "must be 0 to 100 pixels; the default is 0.0"},
    "stride": {"0": "must be 1 or more; the default is 1"},
    "keep": {
        "him": "must be an object ID, a point such as 0.42,0.55@3.2s, largest, longest, center or all; "
        "or a name such as person, which isomer models detr lists",
        "persen": "no such name (did you mean person?); isomer models detr lists all",
        "256": "object IDs must be 1 to 255",
        "0.4,1.5@3s": "x and y of a point must be 0 to 1, fractions of the frame, or whole pixels",
        "0.4,0.5@later": "a time must be seconds such as 3.2s or a frame index such as 80",
    },
    "drop": {"0": "object IDs must be 1 to 255"},
    "outline": {
        "whiet": "no such color (did you mean white?); use one such as white or #ff8800",
        "white:0": "its width must be 1 to 200 pixels",
    },
    "fit": {"fill": "must be cover, contain or stretch"},
    "max_pixels": {"0": "must be 1 or more; the default is 67108864"},
    "start": {"12.5": "a time must be seconds such as 3.2s or a frame index such as 80"},
    "end": {"soon": "a time must be seconds such as 3.2s or a frame index such as 80"},
}


def option_values(preset: QualityPreset) -> dict:
    return {name: value for name, value in vars(preset).items() if name in get_options(VideoOptions)}


def command_parser(command: str) -> argparse.ArgumentParser:
    actions = build_parser(command)._actions
    (commands,) = (action for action in actions if isinstance(action, argparse._SubParsersAction))
    return commands.choices[command]


def find_numeric_flags(command: str) -> list[str]:
    flags = []
    for action in command_parser(command)._actions:
        with suppress(argparse.ArgumentTypeError):
            if action.dest in ("fps", "size") or isinstance((action.type or str)("1"), int | float):
                flags.append(action.option_strings[-1])
    return flags


def commands_with_option(name: str) -> list[str]:
    return [command for command, (_, excluded) in COMMANDS.items() if name not in excluded]


@pytest.mark.parametrize("command", COMMANDS)
def test_options_have_the_same_names_defaults_and_texts_in_all_commands(command: str) -> None:
    required_arguments, excluded = COMMANDS[command]
    parser = command_parser(command)
    visible = [action for action in parser._actions if action.help != argparse.SUPPRESS]
    actions = {action.dest: action for action in visible if action.dest in get_options(VideoOptions)}
    assert set(actions) == set(get_options(VideoOptions)) - excluded
    defaults = {name: getattr(VideoOptions, name) for name in actions}
    defaults |= {"quality": "fast"} if command == "live" else {}
    defaults |= {"reuse": True} if "reuse" in actions else {}
    for name, action in actions.items():
        option = get_options(VideoOptions)[name]
        assert action.option_strings == [f"--no-{name}" if defaults[name] is True else option_flag(name)]
        text = option.description.replace("%", "%%")
        if (command, name) == ("live", "objects"):
            text = text.replace("; reads the video twice", "")
        assert defaults[name] is True or action.help.startswith((text, "leave these"))
        assert action.default == defaults[name]
    arguments = vars(parser.parse_args(required_arguments))
    assert {name: arguments[name] for name in actions} == defaults


@pytest.mark.parametrize("layer", [{"invert": True}, {"outline": "white"}])
def test_a_batch_from_before_the_layers_resumes_only_without_them(layer: dict[str, object], tmp_path: Path) -> None:
    plain = BatchOptions(formats=["cutout"])
    earlier = {
        key: value for key, value in plain.output_settings().items() if key not in ("invert", "behind", "outline")
    }
    path = tmp_path / "manifest.json"
    assert resume_options(plain, earlier, path, BATCH_MANIFEST) == plain
    with pytest.raises(InputError, match="contains a batch without"):
        resume_options(BatchOptions(formats=["cutout"], **layer), earlier, path, BATCH_MANIFEST)


def test_demo_has_high_limits_and_prints_them() -> None:
    parser = command_parser("demo")
    defaults = parser.parse_args([])
    assert defaults.frames >= 24 * 3600 * 60
    assert defaults.job_seconds >= 24 * 3600
    assert defaults.storage_mib >= defaults.upload_mib >= 100 * 1024
    assert parser.parse_args(["--frames", "9"]).frames == 9
    for action in parser._actions:
        if action.dest in get_options(Limits):
            assert action.help.endswith(f"(default: {getattr(defaults, action.dest)})")
    assert "Limits" in [group.title for group in parser._action_groups]


def test_arguments_have_the_right_types() -> None:
    arguments = command_parser("segment").parse_args(
        ["clip.mp4", "--size", "512", "--smoothing", "2", "--flow", "raft", "--format", "masks", "coco", "--objects"]
    )
    values = arguments.size, arguments.smoothing, arguments.flow, arguments.formats, arguments.objects
    assert values == (512, 2.0, "raft", ["masks", "coco"], True)
    assert isinstance(arguments.smoothing, float)


@pytest.mark.parametrize(
    ("name", "text", "problem"), [(n, t, p) for n, bad in INVALID_VALUES.items() for t, p in bad.items()]
)
def test_all_commands_refuse_invalid_values_before_any_work(
    name: str,
    text: str,
    problem: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:

    forbid_work("serving", "loading networks", "running a batch", "benchmarking")
    monkeypatch.chdir(tmp_path)
    for command in commands_with_option(name):
        assert main([command, *COMMANDS[command][0], option_flag(name), text]) == 2
        assert capsys.readouterr().err == f"isomer: {option_flag(name)} {text}: {problem}\n"
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("name", "text", "problem"), [(n, t, p) for n, bad in INVALID_VALUES.items() for t, p in bad.items()]
)
def test_library_refuses_invalid_values_with_the_same_message(name: str, text: str, problem: str) -> None:
    kind = get_options(VideoOptions)[name].kind
    try:
        value = [text] if kind is tuple else kind(text)
    except ValueError:
        value = text
    calls = [lambda: segment_video("missing.mp4", **{name: value}), lambda: BatchOptions(**{name: value})]
    if name in get_options(SegmenterOptions):
        calls.append(lambda: Segmenter(**{name: value}))
    for call in calls:
        with pytest.raises(ArgumentError) as caught:
            call()
        assert str(caught.value) == f"{name}={text if kind is tuple else value}: {problem}"


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("size", True),
        ("size", 384.0),
        ("quality", None),
        ("threshold", "half"),
        ("views", "one"),
        ("objects", "no"),
        ("formats", "overlay"),
        ("formats", ()),
        ("flow", 3),
    ],
)
def test_values_of_wrong_types_are_refused(name: str, value: object) -> None:
    with pytest.raises(ArgumentError, match=f"{name}=.*: must be "):
        VideoOptions(**{name: value})


@pytest.mark.parametrize("quality", QUALITY_PRESETS)
def test_presets_set_only_options_without_a_value(quality: str) -> None:
    assert vars(SegmenterOptions(quality=quality).preset_values) == vars(QUALITY_PRESETS[quality])
    custom_values = QualityPreset(model="mine.onnx", size=192, flow=DISFlow(), key_interval=3, views=2, smoothing=0.0)
    for name, value in option_values(custom_values).items():
        options = VideoOptions(quality=quality, **{name: value})
        assert vars(options.preset_values) == vars(QUALITY_PRESETS[quality]) | {name: value}
        assert options.as_dict(VideoOptions).items() >= option_values(options.preset_values).items()


def test_preset_values_are_valid_and_in_the_help() -> None:
    text = command_parser("segment").format_help().replace("\n", " ")
    help_text = " ".join(text.split())
    for quality, settings in QUALITY_PRESETS.items():
        SegmenterOptions(quality=quality, **option_values(settings))
        for name, value in option_values(settings).items():
            expected = value if quality == SegmenterOptions.quality else f"{quality}: {value}"
            if quality == SegmenterOptions.quality or value != getattr(QUALITY_PRESETS[SegmenterOptions.quality], name):
                default = re.search(rf"{option_flag(name)} .*?\(default: ([^)]*)\)", help_text)
                assert default is not None
                assert str(expected) in default[1]


def test_segmenter_uses_the_preset() -> None:
    """The preset sets the size of the network's input and the number of views."""
    size = QUALITY_PRESETS["fast"].size
    frames = np.zeros((2, size, size, 3), np.uint8)
    shapes = [
        next(Segmenter(quality=quality, **options).network_inputs(frames)).images.shape
        for quality, options in (("fast", {}), ("fast", {"size": 128}), ("best", {"size": 128, "views": 1}))
    ]
    assert shapes == [(1, size, size, 3), (1, 128, 128, 3), (1, 128, 128, 3)]


def test_numpy_numbers_are_accepted() -> None:
    options = VideoOptions(size=np.int64(128), threshold=np.float32(0.25), stride=np.uint8(2), smoothing=1)
    assert (options.size, options.threshold) == (128, 0.25)


@pytest.mark.parametrize(("call", "group"), [(Segmenter, SegmenterOptions), (segment_video, VideoOptions)])
def test_signatures_and_docstrings_list_the_options(call: object, group: type[SegmenterOptions]) -> None:
    parameters = inspect.signature(call).parameters
    words = " ".join(inspect.getdoc(call).split())
    for name, option in get_options(group).items():
        assert parameters[name].default == option.default
        assert parameters[name].annotation == inspect.signature(group).parameters[name].annotation
        assert f"{name}: {option.description}" in words or name == "model"
    assert "**options" not in words


def test_other_option_groups_have_their_defaults_and_ranges() -> None:
    """Options of a batch are those of a video and `shard`."""
    assert set(get_options(BatchOptions)) == set(get_options(VideoOptions)) | {"shard"}
    for group in (BatchOptions, Resources, Limits):
        for name, option in get_options(group).items():
            assert getattr(group(), name) == option.default
    with pytest.raises(ArgumentError, match="queue=0: must be 1 to 1000000; the default is 8"):
        Limits(queue=0)
    with pytest.raises(ArgumentError, match=r"^workers=0: must be 1 to 100000$"):
        Resources(workers=0)


@pytest.mark.parametrize("command", OTHER_COMMANDS | COMMANDS)
def test_every_numeric_option_has_bounds_and_is_refused_before_any_work(
    command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """No input exists, so a command that begins its work names that instead of the option."""
    if command in ("export", "prune"):
        pytest.importorskip("torch", reason="needs PyTorch")
    forbid_work("serving", "writing a synthetic clip", "benchmarking")
    monkeypatch.chdir(tmp_path)
    start_commands_quickly()
    required = OTHER_COMMANDS[command] if command in OTHER_COMMANDS else COMMANDS[command][0]
    accepted = []
    for flag in find_numeric_flags(command):
        for value in ("-2", "nan", *(() if flag == "--seconds" else ("9" * 30, "1e400"))):  # a camera may run forever
            with suppress(SystemExit):
                assert main([command, *required, f"{flag}={value}"]) == 2
            message = capsys.readouterr().err
            if not re.fullmatch(f"isomer: {flag}[ :].*\n", message):
                accepted.append(f"{flag} {value}: {message}")
    assert accepted == []
    assert not list(tmp_path.iterdir())


def test_the_test_of_bounds_covers_all_commands() -> None:
    assert {command for command in _COMMANDS if find_numeric_flags(command)} == {*COMMANDS, *OTHER_COMMANDS}


def test_default_formats_and_all_flow_methods_exist() -> None:
    assert set(VideoOptions.formats) <= set(OUTPUT_FORMATS)
    for name in FLOWS:
        pytest.importorskip("openvino", reason="runs RAFT")
        assert callable(create_flow(name))


def test_argument_errors_can_be_pickled() -> None:
    error = pickle.loads(pickle.dumps(ArgumentError("size", 32, "too small")))
    assert (str(error), error.argument, error.value) == ("size=32: too small", "size", 32)


def test_keywords_for_editors_have_the_names_and_types_of_the_declarations():
    declared = {
        name: kind
        for group in VideoOptions.__mro__
        for name, kind in get_annotations(group, format=Format.STRING).items()
        if name in {item.name for item in dataclasses.fields(VideoOptions)}
    }
    assert get_annotations(VideoKeywords, format=Format.STRING) == declared
    assert {*SegmenterKeywords.__annotations__, "model"} >= get_options(SegmenterOptions).keys()


def test_functions_refuse_the_keywords_of_others(tmp_path):
    with pytest.raises(TypeError, match=r"Segmenter\(\) got an unexpected keyword argument 'stride'"):
        isomer.Segmenter(stride=2)
    with pytest.raises(TypeError, match=r"'qualty'.*quality"):
        isomer.segment_video(tmp_path / "clip.mp4", qualty="fast")


def test_the_full_help_has_every_option(capsys):
    with contextlib.suppress(SystemExit):
        main(["segment", "--help-all"])
    flags = set(re.findall(r"--[a-z-]+", capsys.readouterr().out.replace("--no-", "--")))
    assert flags >= {option_flag(name).replace("--no-", "--") for name in get_options(VideoOptions)}
