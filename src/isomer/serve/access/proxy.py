"""Headers of reverse proxies, trusted only if they come from known proxies.

The `ProxyHeadersMiddleware` of uvicorn does not read X-Forwarded-Host, which the check of a request's origin needs, and
accepts invalid addresses without an error.
"""

import ipaddress
from collections.abc import Sequence

from starlette.datastructures import Headers, MutableHeaders
from starlette.types import ASGIApp, Receive, Scope, Send


class ProxyMiddleware:
    """Sets client, scheme and host of a request to those that a proxy forwards, and its path to that of the server.

    Args:
        app: Application to wrap.
        root_path: Path below which a proxy publishes the server, such as `/isomer`, or nothing. The proxy may remove it
            from the paths of requests.
        proxies: Addresses or networks whose X-Forwarded-For, X-Forwarded-Proto and X-Forwarded-Host are trusted.
    """

    def __init__(self, app: ASGIApp, root_path: str, proxies: Sequence[str]) -> None:
        self._app = app
        self._root_path = root_path
        self._proxies = [ipaddress.ip_network(text) for text in proxies]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request."""
        if scope["type"] == "http":
            path = scope["path"]
            is_below = path == self._root_path or path.startswith(f"{self._root_path}/")
            scope = {**scope, "root_path": self._root_path, "path": path if is_below else self._root_path + path}
            if scope["client"] is not None and self._is_proxy(scope["client"][0]):
                self._apply_headers(scope)
        await self._app(scope, receive, send)

    def _apply_headers(self, scope: Scope) -> None:
        """Use the last value of each header, which the proxy has added: the others may be made up by the client."""
        headers = Headers(scope=scope)
        clients, schemes, hosts = (_read_list(headers, f"x-forwarded-{name}") for name in ("for", "proto", "host"))
        if clients:
            known = [client for client in clients if not self._is_proxy(client)]
            scope["client"] = (known[-1] if known else clients[0], 0)
        if schemes and schemes[-1] in ("http", "https"):
            scope["scheme"] = schemes[-1]
        if hosts:
            scope["headers"] = list(scope["headers"])
            MutableHeaders(scope=scope)["host"] = hosts[-1]

    def _is_proxy(self, address: str) -> bool:
        try:
            parsed = ipaddress.ip_address(address)
        except ValueError:
            return False
        mapped = getattr(parsed, "ipv4_mapped", None)  # an IPv4 address on an IPv6 socket
        return any((mapped or parsed) in network for network in self._proxies)


def _read_list(headers: Headers, name: str) -> list[str]:
    return [value for line in headers.getlist(name) for part in line.split(",") if (value := part.strip())]
