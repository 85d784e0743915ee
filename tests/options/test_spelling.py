"""Values as people type them, and lists whose flag is repeated."""

import argparse
from pathlib import Path

import pytest

from isomer.batch import BatchOptions
from isomer.cli._arguments import parse_options
from isomer.cli.main import build_parser
from isomer.errors import ArgumentError
from isomer.options import VideoOptions
from isomer.options.option_group import get_options

OWNERS = {"title": "Top Left", "behind": "Logo.PNG"}  # which some options need, and which keep their spelling


def parse(*words: str) -> argparse.Namespace:
    return build_parser(words[0]).parse_args(words)


@pytest.mark.parametrize(
    ("name", "typed", "meant"),
    [
        ("background", "Red", "red"),
        ("background", "grey", "gray"),
        ("background", "Greyscale", "grayscale"),
        ("background", "Blur", "blur"),
        ("background", "PIXELATE: 20px", "pixelate:20"),
        ("background", "RGB(1,2,3)", "rgb(1,2,3)"),
        ("background", "Grey Wall.JPG", "Grey Wall.JPG"),
        ("title_color", "Grey", "gray"),
        ("outline", "4px", "4"),
        ("outline", "White:12 px", "white:12"),
        ("keep", ["ALL"], ["all"]),
        ("drop", ["Largest", "Centre", "Hot Dog"], ["largest", "center", "Hot Dog"]),
        ("formats", ["Masks", "cutout_webp"], ["masks", "cutout-webp"]),
        ("sticker_for", "WhatsApp", "whatsapp"),
        ("device", "CPU", "cpu"),
        ("title_place", "Top Left", "top-left"),
        ("crop", "0,0,64px,32px", "0,0,64,32"),
        ("fps", "25 FPS", "25"),
        ("threshold", "0,6", 0.6),
        ("threshold", "57%", 0.57),
        ("object_size", "60%", 60),
        ("behind_size", "12,5 %", 12.5),
        ("feather", "1,5px", 1.5),
        ("grow", "4 pixels", 4),
        ("tracking", "672px", 672),
    ],
)
def test_the_command_and_python_take_the_same_spellings(name, typed, meant):
    flag = "--format" if name == "formats" else f"--{name.replace('_', '-')}"
    words = typed if isinstance(typed, list) else [typed]
    arguments = parse("segment", "a.mp4", "--title", OWNERS["title"], "--behind", OWNERS["behind"], flag, *words)
    for options in parse_options(VideoOptions, arguments), VideoOptions(**OWNERS, **{name: typed}):
        assert getattr(options, name) == meant
        assert {"title": options.title, "behind": options.behind} == OWNERS


def test_every_choice_may_be_in_capitals():
    for name, option in get_options(VideoOptions).items():
        for choice in option.choices:
            assert getattr(VideoOptions(**{name: str(choice).upper()}), name) == choice


@pytest.mark.parametrize(
    ("name", "typed"),
    [("min_area", "1,000"), ("grow", "4%"), ("grow", "1,5"), ("object_size", "60px"), ("threshold", "60")],
)
def test_an_unclear_number_or_another_unit_is_refused(name, typed):
    with pytest.raises(ArgumentError, match=f"^{name}="):
        VideoOptions(**{name: typed})


def test_a_file_with_the_name_of_a_color_stays_a_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Red").mkdir()
    assert VideoOptions(background="Red").background == "Red"


def test_hiding_does_not_depend_on_the_spelling():
    assert VideoOptions(keep=["ALL"], invert=True, background="Blur").searched_names == {"person"}
    assert VideoOptions(keep=["ALL"], invert=True, background="Original").hiding is None


def test_every_list_of_every_command_adds_up():
    commands = build_parser()._subparsers._group_actions[0].choices
    count = 0
    for parser in commands.values():
        for action in parser._actions:
            if action.option_strings and action.nargs in ("+", "*"):
                arguments = argparse.Namespace(**{action.dest: action.default})
                action(parser, arguments, [1], action.option_strings[0])
                action(parser, arguments, [2, 3], action.option_strings[0])
                assert getattr(arguments, action.dest) == [1, 2, 3], action
                count += 1
    assert count > 20


def test_repeated_flags_add_up_between_other_arguments():
    arguments = parse("correct", "--add", "1,2@0", "--remove", "5,6@0", "--add", "3,4@1", "-q", "a.mp4")
    assert (arguments.add, arguments.remove) == (["1,2@0", "3,4@1"], ["5,6@0"])
    arguments = parse("segment", "a.mp4", "--format", "masks,zip", "--keep", "1", "--format", "gif", "--keep", "dog")
    assert (arguments.formats, arguments.keep) == (["masks", "zip", "gif"], ["1", "dog"])


def test_a_batch_chooses_the_format_that_shows_its_layers():
    arguments = parse("batch", "videos", "-o", "out", "--background", "Blur")
    assert list(parse_options(BatchOptions, arguments).formats) == ["composite"]
    assert list(BatchOptions(outline="4px").formats) == ["cutout"]
    assert list(BatchOptions().formats) == ["overlay"]
