"""The list of the warnings of a run."""

import logging
import warnings
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest

from isomer.system.recorded_warnings import capture_warnings, record_warnings


def warn(text: str) -> None:
    warnings.warn(text, stacklevel=1)


def test_warnings_are_recorded_once_and_still_shown(caplog):
    with pytest.warns(Warning) as shown, record_warnings() as recorded:  # noqa: PT030, PT031 (several kinds)
        warn("a")
        warnings.warn("for programmers", DeprecationWarning, stacklevel=1)
        logging.getLogger("isomer.runtime").warning("%s", "b")
        with ThreadPoolExecutor(1) as pool:
            pool.submit(warn, "c")
        warn("a")
    assert list(map(str, recorded)) == ["a", "b", "c"]
    assert (len(shown), caplog.messages) == (4, ["b"])


def test_a_second_run_gets_the_warning_that_python_shows_only_once():
    with warnings.catch_warnings(record=True):
        warnings.resetwarnings()
        for _ in range(2):
            with record_warnings() as recorded:
                warn("a")
            assert list(map(str, recorded)) == ["a"]


def test_runs_in_two_threads_get_their_own_warnings():
    both = Barrier(2)

    def run(text: str) -> list[str]:
        with record_warnings() as recorded:
            both.wait()
            warn(text)
            both.wait()
        return list(map(str, recorded))

    with pytest.warns(UserWarning, match="a|b"), ThreadPoolExecutor(2) as pool:
        assert list(pool.map(run, "ab")) == [["a"], ["b"]]


def test_captured_warnings_go_to_the_caller_alone():
    with record_warnings() as recorded, capture_warnings() as captured:
        warn("a")  # if it were shown, the filters of the tests would raise it
    assert (recorded, list(map(str, captured))) == ([], ["a"])
