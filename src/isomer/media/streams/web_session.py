"""Requests by HTTPX, with what its client lacks for cameras.

That client sends a password before it is asked for it, reads one challenge only, takes the proxy for the local network
too, and logs whole addresses, whose queries may have keys.
"""

import ipaddress
import re
import socket
import ssl
from contextlib import suppress
from functools import cache
from urllib.request import getproxies, proxy_bypass

import httpx2

from isomer.media.streams.certificates import CertificatePolicy
from isomer.system.connections import refuse_downgrade

_MAX_REDIRECTIONS = 10
# One header may have several challenges. Each is a scheme, and goes on as long as parameters follow.
_PARAMETER = r'([\w-]+)\s*=\s*("(?:\\.|[^"\\])*"|[^\s,]*)'
_CHALLENGE = re.compile(rf"([\w-]+)((?:[\s,]+{_PARAMETER})*)")


class WebSession:
    """Sends requests with the cookies and logins that it has met. A login goes only to the host in its address.

    Args:
        timeout: Seconds after which a silent server counts as gone.

    Attributes:
        used_proxy: Whether the last request went to a proxy.
    """

    def __init__(self, timeout: float) -> None:
        self.used_proxy = False
        self._extensions = {"timeout": httpx2.Timeout(timeout).as_dict()}
        self._policy = CertificatePolicy()
        self._cookies = httpx2.Cookies()
        self._logins: dict[tuple[str, bytes], tuple[str, str]] = {}  # by scheme, host and port
        self._transports: dict[tuple[ssl.SSLContext, str | None], httpx2.HTTPTransport] = {}  # by context and proxy
        self._is_local = cache(is_local)

    def get(self, url: httpx2.URL, headers: dict[str, str]) -> httpx2.Response:
        """Return the successful response after all redirections; its body is still to be read.

        Raises:
            InsecureConnectionError: A host is not trusted, or redirects from HTTPS to HTTP.
            httpx2.HTTPError: The request fails.
        """
        response = self._get_with_login(url, headers)
        for _ in range(_MAX_REDIRECTIONS):
            if not response.has_redirect_location:
                break
            response.close()
            target = response.url.join(response.headers["Location"])
            refuse_downgrade(response.url, target)
            response = self._get_with_login(target, headers)
        if not response.is_success:
            response.close()
        return response.raise_for_status()

    def close(self) -> None:
        """End all connections."""
        for transport in self._transports.values():
            transport.close()

    def _get_with_login(self, url: httpx2.URL, headers: dict[str, str]) -> httpx2.Response:
        origin = (url.scheme, url.netloc)
        if url.userinfo:
            self._logins[origin] = (url.username, url.password)
            url = url.copy_with(userinfo=b"")
        response = self._send(url, headers)
        if response.status_code == httpx2.codes.UNAUTHORIZED and origin in self._logins:
            response.close()
            if authorization := _answer_challenges(response, *self._logins[origin]):
                return self._send(url, headers | {"Authorization": authorization})
        return response

    def _send(self, url: httpx2.URL, headers: dict[str, str]) -> httpx2.Response:
        request = httpx2.Request("GET", url, headers=headers, cookies=self._cookies, extensions=self._extensions)
        proxy = self._find_proxy(url)
        self.used_proxy = proxy is not None

        def send(context: ssl.SSLContext) -> httpx2.Response:
            if (context, proxy) not in self._transports:
                self._transports[context, proxy] = httpx2.HTTPTransport(verify=context, proxy=proxy)
            return self._transports[context, proxy].handle_request(request)

        response = self._policy.connect(url.host, url.port or 443, send)
        response.request = request
        self._cookies.extract_cookies(response)
        return response

    def _find_proxy(self, url: httpx2.URL) -> str | None:
        """Return the proxy of the system or of the environment; None for the local network, which it cannot reach."""
        proxy = getproxies().get(url.scheme)
        if not proxy or proxy_bypass(url.netloc.decode()) or self._is_local(url.host):
            return None
        return proxy if "://" in proxy else f"http://{proxy}"


def is_local(host: str) -> bool:
    """Return whether a name or an IP address is in a private network; a name that does not resolve is not."""
    try:
        return not any(ipaddress.ip_address(address[0]).is_global for *_, address in socket.getaddrinfo(host, None))
    except OSError, ValueError:
        return False


def _answer_challenges(response: httpx2.Response, user: str, password: str) -> str | None:
    """Return the header Authorization, by Digest or else by Basic; None if the server offers neither."""
    request = response.request
    header = response.headers.get("WWW-Authenticate", "")
    challenges = [(match[1].lower(), match[2]) for match in _CHALLENGE.finditer(header)]
    schemes = [scheme for scheme, _ in challenges]
    for scheme, parameters in challenges:
        if scheme == "digest":
            # Some versions of HTTPX take the names in lower case only.
            fields = ", ".join(f"{name.lower()}={value}" for name, value in re.findall(_PARAMETER, parameters))
            flow = httpx2.DigestAuth(user, password).auth_flow(request)
            challenge = httpx2.Response(401, headers={"WWW-Authenticate": f"Digest {fields}"}, request=next(flow))
            with suppress(httpx2.ProtocolError, KeyError, NotImplementedError, StopIteration, ValueError):
                return flow.send(challenge).headers["Authorization"]  # fails for an unknown kind of digest
    # Without TLS, Basic shows the password to the network, which a server that offers a digest does not need.
    if "basic" in schemes and (request.url.scheme == "https" or "digest" not in schemes):
        return next(httpx2.BasicAuth(user, password).auth_flow(request)).headers["Authorization"]
    return None
