"""Which hosts are trusted over TLS: those with a valid certificate, and those whose own is in `SSL_CERT_FILE`.

Python makes all such connections. FFmpeg verifies no segment of a playlist, cannot trust a single certificate, and has
other root certificates in each of its builds.
"""

import os
import re
import ssl
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

from isomer.system.connections import InsecureConnectionError, create_tls_context, find_cause

_PEM = re.compile(r"-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----")


class CertificatePolicy:
    """Connects to trusted hosts only; others get nothing but a handshake."""

    def __init__(self) -> None:
        self._verifying = create_tls_context()
        self._pinning = _PinningContext(ssl.PROTOCOL_TLS_CLIENT)
        self._pinning.check_hostname = False
        self._pinning.verify_mode = ssl.CERT_NONE
        self._pinning.minimum_version = ssl.TLSVersion.MINIMUM_SUPPORTED  # cameras stay in use for many years
        self._pinning.options |= ssl.OP_LEGACY_SERVER_CONNECT
        self._pinning.set_ciphers("DEFAULT:@SECLEVEL=0")

    def connect[T](self, host: str, port: int, attempt: Callable[[ssl.SSLContext], T]) -> T:
        """Return the result of a function that connects to a host with the given context.

        Raises:
            InsecureConnectionError: The host is not trusted.
        """
        try:
            return attempt(self._verifying)
        except Exception as error:
            if not (failure := find_cause(error, ssl.SSLError)):
                raise
        try:
            return attempt(self._pinning)
        except Exception as error:
            if not find_cause(error, ssl.SSLError):
                raise
        reason = getattr(failure, "verify_message", "no secure handshake").rstrip(".")
        address = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        raise InsecureConnectionError(
            f"{host}: its certificate cannot be verified ({reason}); if you trust it, save it as a PEM file "
            f"(openssl s_client -connect {address} shows it) and set SSL_CERT_FILE to that file"
        )


class _PinningContext(ssl.SSLContext):
    """Accepts the very certificates of `SSL_CERT_FILE`: that of a camera seldom has the right name or date."""

    def wrap_socket(self, *arguments: Any, **options: Any) -> ssl.SSLSocket:
        connection = super().wrap_socket(*arguments, **options)
        if connection.getpeercert(binary_form=True) not in _read_pinned_certificates():
            connection.close()
            raise ssl.SSLError("unknown certificate")
        return connection

    def wrap_bio(self, *_arguments: Any, **_options: Any) -> NoReturn:
        """Refuse TLS within the TLS of a proxy, which would get around `wrap_socket`."""
        raise ssl.SSLError("unknown certificate")


def _read_pinned_certificates() -> list[bytes]:
    with suppress(KeyError, OSError, ValueError):
        text = Path(os.environ["SSL_CERT_FILE"]).read_text("ascii", "replace")
        return [ssl.PEM_cert_to_DER_cert(certificate) for certificate in _PEM.findall(text)]
    return []
