"""Start the HTTP API and the web page.

By default only this machine can connect. With another --host, or with --name, --root-path or --forwarded-allow-ips,
clients need a token: yours, or a new one, which is printed. The API is described in docs/server.md and at
/openapi.json. Jobs survive a restart; they are deleted when they expire.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_options, add_server_options, parse_options
from isomer.options import VideoOptions
from isomer.serve.access.tokens import read_token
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
        help="file with the access token (default: the variable ISOMER_TOKEN)",
    )
    add_server_options(parser)


def run(arguments: argparse.Namespace) -> int:
    """Serve until interrupted."""
    from isomer.serve.server import serve

    server, limits = parse_options(ServerOptions, arguments), parse_options(Limits, arguments)
    options, token = parse_options(VideoOptions, arguments), read_token(arguments.token_file)
    serve(arguments.data, server, limits, options, token=token)
    return 0
