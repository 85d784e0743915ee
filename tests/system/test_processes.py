"""Worker processes exit with their parent."""

import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from itertools import product
from pathlib import Path

import pytest

POOL_SCRIPT = """
import os, time
from isomer.system.processes import process_pool

def work(number):
    print("at work", flush=True)
    time.sleep(3600)

if __name__ == "__main__":
    with process_pool(1, "--workers") as pool:
        pool.submit(work, 0).result()
"""

LOADER_SCRIPT = """
import time
from isomer.training.build import MicroBatches, build_loader
from isomer.training.config import OptimizerConfig

class Samples:
    def __getitem__(self, index):
        print("at work", flush=True)
        time.sleep(3600)

if __name__ == "__main__":
    next(iter(build_loader(Samples(), MicroBatches(OptimizerConfig(steps=1, batch=1), 0, 0, 1), 1, pin=False)))
"""


TRANSACTION_SCRIPT = """
import signal
import time
from pathlib import Path
from isomer.system.files import FileTransaction
from isomer.system.processes import process_pool

signal.signal(signal.SIGHUP, signal.SIG_DFL)  # nohup ignores it
signal.signal(signal.SIGINT, signal.default_int_handler)  # as background jobs do this one

def work(folder):
    with FileTransaction() as stage:
        stage.file(folder / "file.png")
        stage.folder(folder / "masks")
        print("at work", flush=True)
        while True:  # one long sleep would miss a signal that comes just before it
            time.sleep(0.1)

if __name__ == "__main__":
    with process_pool(1, "--workers") as pool:
        pool.submit(work, Path("out").absolute()).result()
"""


def interrupt(folder: Path, kill: str, name: str) -> None:
    """Run the script in a new folder, and send it a signal with a function of `os`."""
    folder.mkdir()
    command = [sys.executable, "../script.py"]
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, text=True, cwd=folder, start_new_session=True, stderr=subprocess.DEVNULL
    ) as parent:
        assert parent.stdout is not None
        assert parent.stdout.readline() == "at work\n"
        assert any(folder.iterdir())
        getattr(os, kill)(parent.pid, getattr(signal, name))
        assert parent.communicate() == ("", None)


@pytest.mark.heavy
@pytest.mark.skipif(not hasattr(os, "killpg"), reason="no process groups here")
def test_workers_remove_partial_files_after_a_signal(tmp_path: Path) -> None:
    (tmp_path / "script.py").write_text(TRANSACTION_SCRIPT)
    cases = product(["killpg", "kill"], ["SIGINT", "SIGTERM", "SIGHUP"])
    with ThreadPoolExecutor(6) as pool:  # they mostly wait
        list(pool.map(lambda case: interrupt(tmp_path / "-".join(case), *case), cases))
    assert list(tmp_path.glob("*/*")) == []


@pytest.mark.parametrize(
    "script", [POOL_SCRIPT, pytest.param(LOADER_SCRIPT, marks=pytest.mark.slow)], ids=["pool", "training"]
)
def test_workers_exit_when_the_parent_is_killed(tmp_path: Path, script: str) -> None:
    """The output is closed when the last worker has exited."""
    (tmp_path / "script.py").write_text(script)
    with subprocess.Popen([sys.executable, tmp_path / "script.py"], stdout=subprocess.PIPE, text=True) as parent:
        assert parent.stdout is not None
        assert parent.stdout.readline() == "at work\n"
        parent.kill()
        assert parent.communicate() == ("", None)


@pytest.mark.slow
def test_python_exits_without_waiting_for_training_workers(tmp_path: Path) -> None:
    """After an unexpected error, the traceback still refers to the loader."""
    script = (
        LOADER_SCRIPT.replace("    next(", "    batches = (").replace(" 1, pin", " 2, pin") + "    raise RuntimeError\n"
    )
    (tmp_path / "script.py").write_text(script)
    process = subprocess.run([sys.executable, tmp_path / "script.py"], capture_output=True, text=True)
    assert process.returncode == 1
    assert "\nRuntimeError\n" in process.stderr
