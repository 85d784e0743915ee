"""Print a completion script for your shell.

For bash: `isomer completion bash > ~/.local/share/bash-completion/completions/isomer`. For zsh, write it to a file
`_isomer` in a folder of $fpath. New shells use it.
"""

import argparse
from pathlib import Path

NEEDS = ("completion", "shtab")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("shell", choices=("bash", "zsh", "tcsh"), metavar="SHELL", help="bash, zsh or tcsh")


def run(arguments: argparse.Namespace) -> int:
    """Print the script."""
    import shtab

    from isomer.cli.main import build_parser
    from isomer.options import VideoOptions
    from isomer.options.option_group import get_options

    parser = build_parser()
    options = get_options(VideoOptions)
    (commands,) = (action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    for action in (action for command in commands.choices.values() for action in command._actions):
        if action.type is Path:
            action.complete = shtab.FILE
        elif action.dest in options and options[action.dest].choices:
            action.choices = options[action.dest].choices
    print(shtab.complete(parser, arguments.shell))
    return 0
