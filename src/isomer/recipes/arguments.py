"""What the command lines of the recipes share."""

import argparse
import sys
from collections.abc import Callable
from pathlib import Path

from isomer.errors import InputError, brief


def run_recipe(main: Callable[[], None]) -> None:
    """Run the command of a recipe; bad input ends it with one line and exit code 2."""
    try:
        main()
    except InputError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    except OSError as error:
        print(f"{brief(error)}; check the path", file=sys.stderr)
        sys.exit(2)


def create_path_parser(docstring: str | None, **paths: str) -> argparse.ArgumentParser:
    """Return a parser with the docstring of a recipe as its help, and with paths as arguments, each with its help."""
    parser = argparse.ArgumentParser(description=docstring, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name, text in paths.items():
        parser.add_argument(name, type=Path, help=text)
    return parser
