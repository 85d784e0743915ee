"""Choose and bind ports. Local pages keep theirs in each run, so that an open tab or a scene of OBS goes on working."""

import os
import socket
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from isomer.errors import InputError, reason

DEMO_PORT, LIVE_PORT = 8460, 8470
_ALTERNATIVES = 10  # ports from a default on that are tried in order


def choose_port(port: int, default: int) -> int:
    """Return the port that a user has chosen or, for the default, the first free one from there on; 0 means any."""
    if port != default:
        return port
    return next(filter(_is_free, range(default, default + _ALTERNATIVES)), 0)


def _is_free(port: int) -> bool:
    with suppress(InputError), bind_port("127.0.0.1", port):
        return True
    return False


@contextmanager
def bind_port(host: str, port: int) -> Iterator[socket.socket]:
    """Bind a port without listening on it yet, even if connections of the last run linger."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    with socket.socket(family) as bound:
        if os.name == "posix":  # elsewhere it would let others have the port as well
            bound.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if family == socket.AF_INET6:
            bound.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
        with report_port_errors(host, port):
            bound.bind((host, port))
        yield bound


@contextmanager
def report_port_errors(host: str, port: int) -> Iterator[None]:
    """Turn an OSError into an InputError about a port."""
    try:
        yield
    except OSError as error:
        raise InputError(f"{host}, port {port}: cannot be bound ({reason(error)}); choose another") from error
