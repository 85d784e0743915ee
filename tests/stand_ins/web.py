"""Name servers, certificates, the browser and the Hugging Face Hub. Nothing here leaves this machine."""

import socket
import ssl
from collections.abc import Callable, Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from stand_ins._patches import answer, fail, forbid, replace, replace_in_place, replace_item, wrap

_HUB_SETTINGS = "huggingface_hub.constants"  # the client reads the environment only when it is imported


def forbid_connections() -> None:
    forbid("socket.socket.connect")


def go_offline() -> None:
    fail("socket.getaddrinfo", socket.gaierror(-2, "Name or service not known"))


def resolve_only(*hosts: str) -> None:
    """Let these names mean this machine, and let no other name exist."""

    def resolve(resolve_really: Callable[..., Any], host: str, *arguments: object, **options: object) -> object:
        if host not in hosts:
            raise socket.gaierror
        return resolve_really("127.0.0.1", *arguments, **options)

    wrap("socket.getaddrinfo", resolve)


def allow_only_local_port(allowed_port: int) -> None:
    """Fail the test at a request to anything but one port of this machine."""

    def resolve(resolve_really: Callable[..., Any], host: str, port: int, *arguments: object, **options: object) -> Any:
        if host not in ("127.0.0.1", "localhost") or port != allowed_port:
            pytest.fail(f"a request to {host}:{port}")
        return resolve_really("127.0.0.1", port, *arguments, **options)

    wrap("socket.getaddrinfo", resolve)


def resolve_every_name_to(addresses: Sequence[str]) -> None:
    """Answer look-ups with addresses, in a form to which no socket can connect."""
    answer("socket.getaddrinfo", [(0, 0, 0, "", (address, 0)) for address in addresses])


def use_certificate_store_of_python() -> None:
    """Load certificates into Python's own store, which can count them, instead of that of the system."""
    replace("truststore.SSLContext", ssl.SSLContext)


def verify_certificates_like_python_313() -> None:
    """Refuse, by default, an authority that states no key usage."""

    def create_strict(create: Callable[..., ssl.SSLContext], *arguments: object, **options: object) -> ssl.SSLContext:
        context = create(*arguments, **options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        return context

    wrap("ssl.create_default_context", create_strict)


def open_pages_with(open_url: Callable[[str], object]) -> None:
    replace("webbrowser.open", open_url)


def use_hub_home(folder: Path) -> None:
    """Pretend a user who has set none of the Hub's variables, and whose cache `hub` and `token` are in a folder."""
    replace_in_place(f"{_HUB_SETTINGS}.HF_HUB_CACHE", str(folder / "hub"))
    replace_in_place(f"{_HUB_SETTINGS}.HF_TOKEN_PATH", str(folder / "token"))
    for name in "HF_HUB_OFFLINE", "HF_HUB_DISABLE_TELEMETRY", "HF_HUB_DISABLE_IMPLICIT_TOKEN":
        replace_in_place(f"{_HUB_SETTINGS}.{name}", False)


def set_hub_endpoint(url: str) -> None:
    replace_in_place(f"{_HUB_SETTINGS}.ENDPOINT", url)
    replace_in_place(f"{_HUB_SETTINGS}.HUGGINGFACE_CO_URL_TEMPLATE", url + "/{repo_id}/resolve/{revision}/{filename}")


def set_hub_offline(is_offline: bool) -> None:
    replace_in_place(f"{_HUB_SETTINGS}.HF_HUB_OFFLINE", is_offline)


def set_hub_timeouts(seconds: int) -> None:
    for name in "HF_HUB_ETAG_TIMEOUT", "HF_HUB_DOWNLOAD_TIMEOUT":
        replace_in_place(f"{_HUB_SETTINGS}.{name}", seconds)


def publish_network(name: str, weights: object, *graphs: Path) -> None:
    """Pretend that the package has a network whose weights are a file on the Hub."""
    from isomer.weights import NETWORKS, NetworkSpec

    replace_item(NETWORKS, name, NetworkSpec(name, "", "Apache-2.0", tuple(map(str, graphs)), 0, hub=weights))


def record_hub_uploads() -> dict[str, dict[str, bytes]]:
    """Return a dictionary that gets the files of each repository, instead of the Hub."""
    repositories = {}

    def upload(_: object, *, repo_id: str, folder_path: Path, **__: object) -> str:
        repositories[repo_id] = {file.name: file.read_bytes() for file in Path(folder_path).iterdir()}
        return "url"

    replace("huggingface_hub.HfApi.create_repo", lambda _, repo_id, **__: SimpleNamespace(repo_id=repo_id))
    replace("huggingface_hub.HfApi.upload_folder", upload)
    return repositories
