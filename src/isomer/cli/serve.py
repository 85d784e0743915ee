"""Start the HTTP API and the web page.

By default only this machine can connect. The API is described in docs/server.md and at /openapi.json. Jobs survive a
restart; they are deleted when they expire.
"""

from __future__ import annotations

import argparse
import os
from pathlib import Path

from isomer.cli._arguments import add_options, add_server_options, mention_terms, parse_options
from isomer.options import VideoOptions
from isomer.serve.options import Limits, ServerOptions


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    add_options(parser, ServerOptions)
    parser.add_argument(
        "--data",
        type=Path,
        default=Path("isomer-jobs"),
        metavar="FOLDER",
        help="folder for jobs (default: %(default)s)",
    )
    parser.add_argument(
        "--token-file",
        type=Path,
        metavar="FILE",
        help="file with the access token (default: the variable ISOMER_TOKEN, or none)",
    )
    add_server_options(parser)


def run(arguments: argparse.Namespace) -> int:
    """Serve until interrupted."""
    from isomer.serve.server import serve

    server, limits = parse_options(ServerOptions, arguments), parse_options(Limits, arguments)
    options, token = parse_options(VideoOptions, arguments), _token(arguments.token_file)
    mention_terms(arguments, options)
    serve(arguments.data, server, limits, options, token=token)
    return 0


def _token(file: Path | None) -> str | None:
    from isomer.errors import InputError
    from isomer.system.files import decode_text

    if file is None:
        return os.environ.get("ISOMER_TOKEN") or None
    try:
        token = decode_text(file.read_bytes()).strip()
    except (OSError, UnicodeDecodeError) as error:
        raise InputError(f"{file}: cannot be read; use a text file with the token") from error
    if not token:
        raise InputError(f"{file}: is empty; write the token to it")
    return token
