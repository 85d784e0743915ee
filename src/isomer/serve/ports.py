"""Ports of the local pages: the same in each run, so that an open tab or a scene of OBS goes on working."""

from __future__ import annotations

import os
import socket

DEMO_PORT, LIVE_PORT = 8460, 8470
_ALTERNATIVES = 10  # ports from a default on that are tried in order


def choose_port(port: int, default: int) -> int:
    """Return the port that a user has chosen or, for the default, the first free one from there on; 0 means any."""
    if port != default:
        return port
    return next(filter(_is_free, range(default, default + _ALTERNATIVES)), 0)


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        if os.name == "posix":  # connections of the last run may linger
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
