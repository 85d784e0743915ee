"""Options of the server: its address, and its limits."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from ipaddress import ip_network

from isomer.options.option_group import OptionGroup, option

LOOPBACK = ("127.0.0.1", "::1", "localhost")

_MAX_SECONDS = 2_000_000  # the system cannot wait longer than 2**31 ms


def _parse_network(text: str) -> None:
    try:
        ip_network(text)
    except ValueError as error:
        raise ValueError(f"{error}; use 10.0.0.5 or 10.0.0.0/8") from None


def _parse_root_path(text: str) -> None:
    if not re.fullmatch(r"(/[\w.~-]+)*/?", text):
        raise ValueError("must be a path such as /isomer")


@dataclass(frozen=True)
class ServerOptions(OptionGroup):
    """Address of the server, and the proxies before it."""

    host: str = option("127.0.0.1", "address to listen on", metavar="ADDRESS")
    port: int = option(8000, "TCP port; 0 chooses a free one", minimum=0, maximum=65535)
    name: Sequence[str] = option(
        (), "further host names under which clients may reach the server", kind=tuple, metavar="HOST"
    )
    root_path: str = option("", "URL path behind a proxy, such as /isomer", metavar="PATH", parse=_parse_root_path)
    forwarded_allow_ips: Sequence[str] = option(
        (), "addresses or networks of the proxies to trust", kind=tuple, metavar="ADDRESS", parse=_parse_network
    )

    @property
    def is_shared(self) -> bool:
        """Whether an option says that other machines can reach the server, directly or through a proxy."""
        has_proxy = self.root_path.strip("/") or self.forwarded_allow_ips
        return bool(has_proxy) or not {self.host, *self.name} <= set(LOOPBACK)


@dataclass(frozen=True)
class Limits(OptionGroup):
    """Limits of the server; each is an option of `isomer serve` and `isomer demo`."""

    queue: int = option(8, "maximum number of waiting jobs", minimum=1, maximum=10**6)
    upload_mib: int = option(512, "maximum upload size in MiB", minimum=1, maximum=2**30)
    upload_seconds: int = option(300, "maximum upload time in seconds", minimum=1, maximum=_MAX_SECONDS)
    frames: int = option(3000, "maximum number of frames per video", minimum=1, maximum=10**9)
    pixels: int = option(4096 * 2304, "maximum number of pixels per frame", minimum=1, maximum=2**30)
    job_seconds: int = option(3600, "maximum time per job in seconds", minimum=1, maximum=_MAX_SECONDS)
    retention_seconds: int = option(
        3600, "seconds to keep a finished job after its last change; 0 is forever", minimum=0, maximum=10**10
    )
    storage_mib: int = option(20_480, "maximum disk space in MiB", minimum=1, maximum=2**40)
    connections: int = option(128, "maximum number of connections", minimum=1, maximum=10**6)
    requests_per_minute: int = option(
        12_000, "maximum number of requests of a client per minute", minimum=1, maximum=10**9
    )
