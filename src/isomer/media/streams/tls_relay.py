"""FFmpeg's own protocols over TLS, such as `rtsps://`: FFmpeg speaks the plain protocol to a relay that encrypts it.

`certificates` says why. A check of the host before FFmpeg connects would not do, because another may answer then.
"""

import select
import socket
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from socketserver import ThreadingTCPServer
from threading import Thread
from typing import Any
from urllib.parse import urlsplit

from isomer.media.streams.certificates import CertificatePolicy
from isomer.system.connections import InsecureConnectionError

TLS_PROTOCOLS = {"rtsps": ("rtsp", 322), "rtmps": ("rtmp", 443), "rtmpts": ("rtmpt", 443), "tls": ("tcp", 443)}
"""The plain protocol and the default port of each."""
_CHUNK = 2**16  # bytes that are read at once; more than a record of TLS, so that none waits unseen by `select`
_POLL_SECONDS = 0.05  # longest delay of the relay's end
_RTSP_REDIRECTION = b"RTSP/1.0 3"


@contextmanager
def open_relay(url: str, timeout: float, on_error: Callable[[Exception], None]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the address and the options with which FFmpeg reads a stream through a relay on this machine.

    Args:
        url: Address with one of `TLS_PROTOCOLS`.
        timeout: Seconds to wait for the host to connect.
        on_error: Receives the error if the host cannot be reached or is refused, before FFmpeg's connection ends.
    """
    parts, policy = urlsplit(url), CertificatePolicy()
    plain_scheme, default_port = TLS_PROTOCOLS[parts.scheme]
    host, port = parts.hostname or "", parts.port or default_port

    def connect(context: ssl.SSLContext) -> ssl.SSLSocket:
        with socket.create_connection((host, port), timeout) as connection:
            return context.wrap_socket(connection, server_hostname=host)

    def relay(ffmpeg: socket.socket, *_: Any) -> Any:
        try:
            with policy.connect(host, port, connect) as server, suppress(OSError):
                _copy_both_ways(ffmpeg, server)
        except (OSError, ValueError, InsecureConnectionError) as error:
            on_error(error)

    login, at, address = parts.netloc.rpartition("@")
    application = parts.path.rpartition("/")[0]
    # A server of RTMP selects its site by this address.
    options = {"rtmp_tcurl": f"{parts.scheme}://{address}{application}"} if plain_scheme.startswith("rtmp") else {}
    with ThreadingTCPServer(("127.0.0.1", 0), relay) as listener:
        listener.daemon_threads = True
        Thread(target=listener.serve_forever, args=(_POLL_SECONDS,), name="isomer-relay", daemon=True).start()
        try:
            netloc = f"{login}{at}127.0.0.1:{listener.server_address[1]}"
            yield parts._replace(scheme=plain_scheme, netloc=netloc).geturl(), options
        finally:
            listener.shutdown()


def _copy_both_ways(ffmpeg: socket.socket, server: ssl.SSLSocket) -> None:
    """Pass on what each side sends, until one of them ends."""
    while True:
        sender = select.select([ffmpeg, server], [], [])[0][0]
        server.setblocking(sender is ffmpeg)  # a record of TLS may have no data, so reading must not wait
        try:
            data = sender.recv(_CHUNK)
        except ssl.SSLWantReadError:
            continue
        if not data:
            return
        if sender is ffmpeg:
            server.sendall(data)
        elif data.startswith(_RTSP_REDIRECTION):  # FFmpeg would take the password to that address, without TLS
            raise InsecureConnectionError(
                f"{server.server_hostname}: redirects to another address, which cannot be verified; give that address"
            )
        else:
            ffmpeg.sendall(data)
