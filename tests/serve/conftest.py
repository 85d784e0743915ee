from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from stand_ins import temporarily
from stand_ins.servers import fork_workers
from stand_ins.workers import Selector, open_color_session, segment_bright

from isomer.options import VideoOptions
from isomer.serve.options import Limits
from isomer.serve.workers.tasks import segment

if TYPE_CHECKING:
    from serving import Start, TestClient


@pytest.fixture(scope="session")
def clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    from serving import encode

    return encode(tmp_path_factory.mktemp("clip") / "square.mp4")


@pytest.fixture(scope="module", autouse=True)
def quick_workers(pytestconfig: pytest.Config) -> Iterator[None]:
    """Fork workers from a process that has imported what they need; the programs in `tests/compat` spawn them."""
    with temporarily(), pytest.MonkeyPatch.context() as patch:
        patch.chdir(pytestconfig.rootpath)  # elsewhere, the module would silently not be found
        fork_workers("tests.serve.preloaded")
        yield


@pytest.fixture(scope="session")
def chromium(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    from browsing import open_browser

    with open_browser(tmp_path_factory.mktemp("profile")) as browser:
        yield browser


@pytest.fixture
def browser(request: pytest.FixtureRequest, chromium: Any, tmp_path: Path) -> Iterator[Any]:
    """Chromium with the folder `downloads`; an indirect parameter chooses the screen."""
    from browsing import use_browser

    with use_browser(chromium, getattr(request, "param", "laptop"), tmp_path / "downloads"):
        yield chromium


@pytest.fixture(scope="module")
def client(tmp_path_factory: pytest.TempPathFactory) -> Iterator[TestClient]:
    """A server with stand-ins, shared by the tests of a file that do not mind other jobs."""
    from serving import JobQueue, TestClient, create_app

    folder = tmp_path_factory.mktemp("server") / "jobs"
    queue = JobQueue(folder, Limits(queue=100), VideoOptions(), segment_bright, Selector)
    with TestClient(create_app(queue), base_url="http://localhost") as client:
        yield client


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Start]:
    """Start servers; every one stops at the test's end."""
    from serving import JobQueue, TestClient, create_app

    clients: list[TestClient] = []

    def start_server(
        segment: Callable[..., Any] = segment,
        *,
        folder: Path = tmp_path / "jobs",
        token: str | None = None,
        session: Callable[..., Any] = open_color_session,
        **limits: int,
    ) -> TestClient:
        queue = JobQueue(folder, Limits(**limits), VideoOptions(size=256), segment, session)
        client = TestClient(create_app(queue, token=token), base_url="http://localhost")
        clients.append(client)
        return client.__enter__()

    yield start_server
    for client in clients:
        client.__exit__(None, None, None)
