"""The commands that serve: when they need a token, and who can read their files. All of them listen on loopback."""

import html
import os
import queue
import re
import stat
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
from serving import TestClient, submit, wait
from stand_ins import temporarily
from stand_ins.servers import serve_without_network
from stand_ins.web import open_pages_with

from isomer.cli.main import main
from isomer.serve.access.browser import open_in_browser

type Run = Callable[..., tuple[str, Any]]
needs_permissions = pytest.mark.skipif(os.name != "posix", reason="Windows has no such permissions")


@pytest.fixture(autouse=True)
def home(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", str(tmp_path_factory.mktemp("home")))
    monkeypatch.delenv("WSL_DISTRO_NAME", raising=False)


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command whose server ends after `use(client, token)`; return the printed address and what that returns."""

    def run_command(*words: str, use: Callable[[TestClient, str | None], Any] = fetch_statuses) -> tuple[str, Any]:
        def connect(app: Any) -> None:
            address = re.search(r"serving on (\S+)", capsys.readouterr().out)[1]
            with TestClient(app, base_url="http://localhost") as client:
                results.append((address, use(client, find_token(address))))

        results: list[tuple[str, Any]] = []
        with temporarily():
            serve_without_network(connect)
            assert main([*words, "--port", "0", "--data", str(tmp_path / "jobs"), "--verbose"]) == 0
        return results[0]

    monkeypatch.delenv("ISOMER_TOKEN", raising=False)
    return run_command


def find_token(address: str) -> str | None:
    return parse_qs(urlsplit(address).query).get("token", [None])[0]


def fetch_statuses(client: TestClient, token: str | None) -> list[int]:
    """Return the status of a request without a token, with the printed one, and with `sesame`."""
    headers = {}, {"authorization": f"Bearer {token}"}, {"authorization": "Bearer sesame"}
    return [client.get("/v1/server", headers=header).status_code for header in headers]


@pytest.mark.parametrize("host", ["0.0.0.0", "::", "", "192.0.2.7", "videos.example"])
def test_a_server_for_other_machines_creates_a_token(run: Run, host: str) -> None:
    address, statuses = run("serve", "--host", host)
    assert statuses == [401, 200, 401]
    assert urlsplit(address).hostname in {"127.0.0.1", "::1", host} - {"0.0.0.0", "::"}


@pytest.mark.parametrize("words", ["--name videos.example", "--root-path /isomer", "--forwarded-allow-ips 127.0.0.1"])
def test_a_server_behind_a_proxy_creates_a_token(run: Run, words: str) -> None:
    assert run("serve", *words.split())[1] == [401, 200, 401]


@pytest.mark.parametrize("words", ["", "--name localhost --root-path /"])
def test_a_server_on_loopback_needs_no_token(run: Run, words: str) -> None:
    address, statuses = run("serve", *words.split())
    assert (find_token(address), statuses) == (None, [200, 200, 200])


def read_redirection(address: str) -> str:
    """Return the page that a browser's address leads to."""
    if not address.startswith("file:"):
        return address
    return html.unescape(re.search(r'"0; url=(.*)"', Path.from_uri(address).read_text())[1])


@needs_permissions
def test_the_browser_gets_a_private_file_that_a_snap_can_read() -> None:
    opened: queue.Queue[str] = queue.Queue()
    open_pages_with(opened.put)
    page = "http://127.0.0.1:8000/?token=sesame"
    open_in_browser(page)
    address = opened.get()
    file = Path.from_uri(address)
    assert "sesame" not in address
    assert (read_redirection(address), stat.S_IMODE(file.stat().st_mode)) == (page, 0o600)
    assert file.parent == Path.home()
    assert not file.name.startswith(".")


@needs_permissions
def test_the_file_for_the_browser_goes_with_the_program(tmp_path: Path) -> None:
    program = "import os, sys; from isomer.serve.access.browser import open_in_browser as go; go('http://localhost')"
    program += "; print(*os.listdir(sys.argv[1]))"
    environment = os.environ | {"HOME": str(tmp_path), "BROWSER": "true", "WSL_DISTRO_NAME": ""}
    listed = subprocess.check_output([sys.executable, "-c", program, tmp_path], env=environment, text=True)
    assert (listed.strip().endswith(".html"), list(tmp_path.iterdir())) == (True, [])


def test_the_browser_of_windows_gets_no_file_of_wsl(monkeypatch: pytest.MonkeyPatch) -> None:
    opened: queue.Queue[str] = queue.Queue()
    open_pages_with(opened.put)
    monkeypatch.setenv("WSL_DISTRO_NAME", "Ubuntu")
    open_in_browser("http://127.0.0.1:8000/?token=sesame")
    assert opened.get() == "http://127.0.0.1:8000/?token=sesame"


def test_the_demo_opens_its_page_with_a_new_token(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    opened: queue.Queue[str] = queue.Queue()
    open_pages_with(opened.put)
    monkeypatch.setenv("ISOMER_TOKEN", " ")  # as good as none
    address, statuses = run("demo")
    assert (read_redirection(opened.get()), statuses) == (address, [401, 200, 401])
    assert find_token(run("demo", "--no-browser")[0]) not in (None, find_token(address))


@pytest.mark.parametrize("words", [["serve"], ["serve", "--host", "0.0.0.0"], ["demo", "--no-browser"]])
def test_the_token_of_the_user_is_not_printed(run: Run, monkeypatch: pytest.MonkeyPatch, words: list[str]) -> None:
    monkeypatch.setenv("ISOMER_TOKEN", "sesame\r\n")
    address, statuses = run(*words)
    assert (find_token(address), statuses) == (None, [401, 401, 200])


@needs_permissions
def test_jobs_are_private_also_those_from_before(run: Run, tmp_path: Path, clip: Path) -> None:
    _, job = run("serve", use=lambda client, _: wait(client, submit(client, clip)))
    folders = tmp_path / "jobs", tmp_path / "jobs" / job["id"]
    uploaded = *folders, folders[1] / "video", folders[1] / "job.json"
    assert not any(path.stat().st_mode & 0o077 for path in uploaded)
    for folder in folders:
        folder.chmod(0o755)
    run("serve")
    assert [stat.S_IMODE(folder.stat().st_mode) for folder in folders] == [0o700, 0o700]


@needs_permissions
def test_a_folder_with_other_files_keeps_its_permissions(run: Run, tmp_path: Path) -> None:
    folder = tmp_path / "jobs"
    folder.mkdir()
    folder.chmod(0o755)
    (folder / "notes.txt").touch()
    run("serve")
    assert stat.S_IMODE(folder.stat().st_mode) == 0o755
