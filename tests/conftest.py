import gc
import math
import os
import signal
from collections.abc import Generator, Iterator
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import pytest
from drawn_objects import ColorBackend
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers
from stand_ins import temporarily
from stand_ins.color_sam import ColorSam
from stand_ins.limits import set_limits
from stand_ins.networks import keep_every_region, keep_maps_unrounded, use_main_network, use_tracker
from stand_ins.shortcuts import encode_images_once, load_networks_once

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.system.process_settings import let_idle_threads_sleep

if TYPE_CHECKING:
    from xdist.remote import Producer
    from xdist.scheduler import LoadScopeScheduling

    from isomer.model.network import Isomer

# Property tests try the same examples in every run; the campaign tries new ones, with `--hypothesis-profile random`.
settings.register_profile(
    "random", derandomize=False, database=None, deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.register_profile("seeded", settings.get_profile("random"), derandomize=True)
settings.load_profile("seeded")
# Hypothesis also draws the constants of all imported modules, so that examples would depend on the order of the tests.
providers._get_local_constants = lambda: providers._local_constants

# One thread of PyTorch per process: tests run in parallel, and waiting threads would take their cores. The conftest of
# a folder that is named on the command line can import PyTorch before `pytest_configure`.
os.environ.setdefault("OMP_NUM_THREADS", "1")
os.environ.setdefault("OMP_WAIT_POLICY", "PASSIVE")


def pytest_configure() -> None:
    """Set up threads, telemetry and signals for this process and those that it starts."""
    let_idle_threads_sleep()  # for the processes that start from here, among them the workers of xdist
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # or hundreds of processes would each compile the package
    # Some tests import the runtimes themselves, whose telemetry is on by default.
    os.environ.update(ORT_DISABLE_TELEMETRY="1", NNCF_CI="1")
    os.environ["ISOMER_REUSE"] = "0"  # many tests run the same video with other stand-ins for the networks
    os.environ["RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"] = "0"  # loopback only, also where a test imports Ray itself
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background jobs ignore it, and tests send it
    with suppress(ImportError):
        import isomer.runtime.backends.openvino_core  # noqa: F401


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Spare the garbage collector the millions of objects of the imported libraries."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.fixture(scope="module", autouse=True)
def frozen_survivors() -> Iterator[None]:
    """Spare the garbage collector what the tests of a file leave in caches and imports."""
    yield
    gc.collect()
    gc.freeze()


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> LoadScopeScheduling:
    """Run the tests that share fixtures in one process: those of a file, and all of `tests/runtime`."""
    from xdist.scheduler import LoadScopeScheduling

    class Scheduling(LoadScopeScheduling):
        def _split_scope(self, nodeid: str) -> str:
            if nodeid.startswith("tests/compat/test_programs.py"):  # too long for one process, and they fill the end
                return nodeid
            return "runtime" if nodeid.startswith("tests/runtime/") else nodeid.partition("::")[0]

    return Scheduling(config, log)


@pytest.fixture(scope="session")
def shared() -> Path:
    """Return the folder of development data beside the checkout; without it the test is skipped."""
    folder = Path(__file__).resolve().parents[2] / "shared"
    if not folder.is_dir():
        pytest.skip(f"no development data at {folder.name}/ beside the checkout")
    return folder


@pytest.fixture(scope="session", autouse=True)
def shared_cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Use one cache folder for all tests and workers instead of that of the user: a network is compiled once."""
    base = tmp_path_factory.getbasetemp()
    folder = (base.parent if "PYTEST_XDIST_WORKER" in os.environ else base) / "cache"
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_CACHE_HOME", str(folder))
        patch.setenv("XDG_DATA_HOME", str(base / "data"))  # nor do pages keep their data and tokens with the user
        yield folder / "isomer"


@pytest.fixture(scope="session", autouse=True)
def load_once() -> Iterator[None]:
    """Load each network of the package once per process."""
    with temporarily():
        if find_spec("openvino"):
            load_networks_once()
        yield


@pytest.fixture(scope="module", autouse=True)
def no_download() -> Iterator[None]:
    """Name a folder without the detector, so that no test downloads it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ISOMER_DETECTOR", str(Path(__file__).parent))
        yield


@pytest.fixture(autouse=True)
def _stand_ins() -> Iterator[None]:
    """Take back the stand-ins of a test at its end. By its name, pytest sets it up before the test's other fixtures."""
    with temporarily():
        set_limits(progress_line_seconds=math.inf)  # a command on a slow machine would add such lines to its messages
        yield


@pytest.fixture(scope="session")
def network() -> Isomer:
    """Return a random network whose probabilities are on both sides of 0.5."""
    torch = pytest.importorskip("torch", reason="needs PyTorch")
    from isomer.model.network import Isomer

    torch.manual_seed(0)
    network = Isomer()
    for module in network.modules():  # so that features neither vanish nor explode, as in trained networks
        if isinstance(module, torch.nn.BatchNorm2d):
            module.momentum = None
    with torch.inference_mode():
        network.train()(*torch.randn(2, 4, 3, 96, 96))
        network.eval()
        logits = network(*torch.randn(2, 4, 3, 96, 96))
        network.decode_head.linear_saliency_pred.weight *= 4 / logits.std()
        network.decode_head.linear_saliency_pred.bias -= 4 * logits.mean() / logits.std()
    return network


@pytest.fixture(scope="session")
def weights(network: Isomer, tmp_path_factory: pytest.TempPathFactory) -> Path:
    from isomer.model.checkpoint import save_model

    path = tmp_path_factory.mktemp("weights") / "random.safetensors"
    save_model(network, path)
    return path


@pytest.fixture(scope="session")
def scene() -> Scene:
    return draw_scene(np.random.default_rng(0), (256, 128))


@pytest.fixture(scope="session")
def images(scene: Scene) -> list[np.ndarray]:
    return [scene.render(index)[0] for index in range(12)]


@pytest.fixture(scope="session")
def car_clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a video of three frames of 256 x 144 pixels in which the default network finds the object."""
    path = tmp_path_factory.mktemp("car") / "clip.mp4"
    write_clip(SceneSource(draw_scene(np.random.default_rng(0), (256, 144)), 3), path)
    return path


@pytest.fixture
def color_network(color_sam: ColorSam) -> None:
    """Let commands and batches, which take no backend object, segment and track what is not gray."""
    use_main_network(ColorBackend())


@pytest.fixture
def color_sam() -> ColorSam:
    """Track by colors instead of with SAM 2, which takes a second for each frame."""
    sam = ColorSam()
    use_tracker(sam)
    return sam


@pytest.fixture(scope="module")
def shared_features() -> Iterator[None]:
    """Let SAM 2 encode each image once, for tests that repeat a few close-ups."""
    with temporarily():
        encode_images_once()
        yield


@pytest.fixture
def every_region() -> None:
    """Keep the regions outside the main object, because random networks find regions everywhere."""
    keep_every_region()


@pytest.fixture
def unrounded() -> None:
    """Let segmenters yield their maps without rounding to 8 bits, for comparisons that are finer than that."""
    keep_maps_unrounded()
