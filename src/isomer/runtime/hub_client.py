"""Download one public file with the client of the Hugging Face Hub, and put its errors into one line."""

import logging
import ssl
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from threading import Lock
from typing import Any

import httpx2
from huggingface_hub import constants, get_session, hf_hub_download, hf_hub_url, set_client_factory
from huggingface_hub.errors import HfHubHTTPError, OfflineModeIsEnabled

from isomer.errors import reason
from isomer.system.connections import InsecureConnectionError, create_tls_context, find_cause, refuse_downgrade
from isomer.system.hub_timeouts import limit_hub_timeouts
from isomer.system.progress import show_progress
from isomer.system.steps import DOWNLOADING, advance
from isomer.weights import HubFile

_MEGABYTE = 10**6
_SETTINGS = {
    "HF_HUB_DISABLE_TELEMETRY": True,
    "HF_HUB_DISABLE_XET": True,  # which has its own connections, certificates and reports
    "DOWNLOAD_CHUNK_SIZE": 2**16,  # bytes that are lost at most if the line drops
}
_PROXY_REMEDY = "check the proxy and its login in HTTPS_PROXY"
_STATUS_REMEDIES = {401: "use an HF_ENDPOINT that needs no token", 407: _PROXY_REMEDY}

_lock = Lock()  # the client's settings are those of the whole process
_log = logging.getLogger(__name__)


class DownloadError(Exception):
    """A download has failed; the text is `(PROBLEM); REMEDY`."""


def download(file: HubFile) -> Path:
    """Download a file into the Hub's cache, once for all processes, and return its path.

    Raises:
        DownloadError: The server cannot be reached or refuses, or the cache cannot be written.
    """
    try:
        with _lock, _configure_client(), show_progress(_log.isEnabledFor(logging.INFO)):
            # On a machine that is offline this fails at once, whereas the download would try for 23 seconds.
            url = hf_hub_url(file.repository, file.name, revision=file.revision)
            get_session().head(url, timeout=constants.HF_HUB_ETAG_TIMEOUT, follow_redirects=False)
            _log.info("downloading %s from the Hugging Face Hub, once (%d MB)", file.repository, round(file.size / 1e6))
            progress: Any = _Progress
            # The file is public, so the user's token stays at home.
            path = hf_hub_download(file.repository, file.name, revision=file.revision, token=False, tqdm_class=progress)
            return Path(path)
    except (httpx2.HTTPError, httpx2.InvalidURL, InsecureConnectionError, OSError, ValueError, ImportError) as error:
        raise DownloadError(_explain(error)) from None


@contextmanager
def _configure_client() -> Iterator[None]:
    """Turn off the client's telemetry and its own messages for a while, and give it Isomer's rules for TLS.

    These rules stay, because the client has no call that returns to the earlier ones.
    """
    hooks = {"request": get_session().event_hooks["request"], "response": [_check_redirection]}
    set_client_factory(
        lambda: httpx2.Client(verify=create_tls_context(), event_hooks=hooks, follow_redirects=True, timeout=None)
    )
    logger = logging.getLogger("huggingface_hub")
    limit_hub_timeouts()
    with ExitStack() as restore:
        restore.callback(logger.setLevel, logger.level)
        logger.setLevel(logging.CRITICAL)
        for name, value in _SETTINGS.items():
            restore.callback(setattr, constants, name, getattr(constants, name))
            setattr(constants, name, value)
        yield


def _check_redirection(response: httpx2.Response) -> None:
    if response.has_redirect_location:
        refuse_downgrade(response.url, response.url.join(response.headers["Location"]))


class _Progress:
    """Stands in for the client's bar, and reports to the current job."""

    def __init__(self, *, total: int, initial: int, **_: object) -> None:
        self._total, self._done = total, initial

    def update(self, count: int) -> None:
        self._done += count
        advance(DOWNLOADING, self._done // _MEGABYTE, -(-self._total // _MEGABYTE))

    def __enter__(self) -> _Progress:
        return self

    def __exit__(self, *_: object) -> None:
        advance(DOWNLOADING, 0, 0)  # a job may go on after a failed download


def _explain(error: Exception) -> str:
    """Return `(PROBLEM); REMEDY`. The client's own messages are long, and may quote a password."""
    if isinstance(error, OfflineModeIsEnabled):
        return "(HF_HUB_OFFLINE is set); unset it"
    if isinstance(error, InsecureConnectionError):
        return "(a redirection leads from https to http); check HF_ENDPOINT"
    if refusal := find_cause(error, HfHubHTTPError):
        status = refusal.response.status_code
        return f"(HTTP status {status}); {_STATUS_REMEDIES.get(status, 'try again later')}"
    if certificate := find_cause(error, ssl.SSLCertVerificationError):
        problem = f"a certificate cannot be verified: {certificate.verify_message.rstrip('.')}"
        return f"({problem}); behind a company's proxy, set SSL_CERT_FILE to its certificate"
    if isinstance(error, httpx2.ProxyError | ImportError):  # the latter for a proxy of the kind SOCKS
        return f"({reason(error)}); {_PROXY_REMEDY}"
    if failure := find_cause(error, httpx2.TransportError):
        if isinstance(failure, httpx2.NetworkError | httpx2.TimeoutException | httpx2.RemoteProtocolError):
            return f"({reason(find_cause(failure, OSError) or failure)}); check the network and try again"
    elif isinstance(error, OSError) and error.errno:
        return f"({constants.HF_HUB_CACHE}: {reason(error)}); set HF_HUB_CACHE to a folder that can be written"
    return "(an invalid setting or answer); check HF_ENDPOINT"
