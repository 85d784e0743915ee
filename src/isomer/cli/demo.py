"""Open the web page on this machine.

Drop a video on the page, check the mask and download the result. Videos stay on this machine, and the token in the
page's address keeps its other users out. Ctrl-C stops the server. Videos and corrections are kept until you delete
them on the page.
"""

import argparse
import logging
import sys
from dataclasses import replace
from pathlib import Path

from isomer.cli._arguments import add_options, add_server_options, parse_options
from isomer.options import VideoOptions
from isomer.serve.access.tokens import read_token
from isomer.serve.data_folder import find_data_folder
from isomer.serve.options import Limits, ServerOptions
from isomer.serve.ports import DEMO_PORT, choose_port

_WEEK = 604_800
_STORAGE_MIB = 100 * 1024


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    add_options(parser, ServerOptions, only=("port",), defaults={"port": DEMO_PORT})
    parser.add_argument(
        "--no-browser", action="store_true", help="print the address of the page without opening a browser"
    )
    parser.add_argument(
        "--data", type=Path, metavar="FOLDER", help="folder for videos and corrections (default: your data folder)"
    )
    # The user's own machine needs no low limits: videos of any length, which stay until the user removes them.
    add_server_options(
        parser,
        frames=10**9,
        upload_mib=_STORAGE_MIB,
        upload_seconds=_WEEK,
        job_seconds=_WEEK,
        retention_seconds=0,
        storage_mib=_STORAGE_MIB,
        requests_per_minute=10**6,
    )


def run(arguments: argparse.Namespace) -> int:
    """Serve the page until interrupted."""
    from isomer.serve.server import serve

    server, limits = parse_options(ServerOptions, arguments), parse_options(Limits, arguments)
    server = replace(server, port=choose_port(server.port, DEMO_PORT))
    options = parse_options(VideoOptions, arguments)
    if not arguments.verbose:  # the page shows what happens; a log of requests is for servers
        logging.getLogger("isomer.serve").setLevel(logging.WARNING)
    folder = arguments.data or find_data_folder()
    print(f"videos and corrections are kept in {folder}, up to {limits.storage_mib / 1024:.3g} GiB", file=sys.stderr)
    serve(folder, server, limits, options, token=read_token(), opens_browser=not arguments.no_browser, lists_jobs=True)
    return 0
