import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from itertools import count, islice

import pytest
from hypothesis import given
from hypothesis import strategies as st
from stand_ins.machines import press_ctrl_c_while_a_thread_starts, refuse_threads
from waiting import wait_until

from isomer.errors import ArgumentError
from isomer.system.prefetch import Stages, check_stop, prefetch

UNCLOSED = """
import time
from isomer.errors import ArgumentError
from isomer.system.prefetch import check_stop, prefetch

def numbers():
    try:
        for number in range(1000):
            time.sleep(0.01)
            yield number
    finally:
        print("closed")

def doubled(items):
    for item in items:
        yield 2 * item

stream = prefetch(doubled(prefetch(doubled(prefetch(numbers())))))
print(next(stream), next(stream))
"""


def workers() -> list[threading.Thread]:
    return [thread for thread in threading.enumerate() if thread.name == "isomer-prefetch"]


@given(st.lists(st.integers()), st.integers(0, 3))
def test_items_come_in_order_and_no_thread_stays(items: list[int], ahead: int) -> None:
    assert list(prefetch(items, ahead)) == items
    assert workers() == []


@pytest.mark.parametrize("ahead", [0, 1, 3])
def test_prefetch_reads_exactly_the_requested_number_ahead(ahead: int) -> None:
    read_items = []

    def source() -> Iterator[int]:
        for number in count():
            read_items.append(number)
            yield number

    stream = prefetch(source(), ahead)
    assert [next(stream) for _ in range(5)] == list(range(5))
    wait_until(lambda: len(read_items) >= 5 + ahead, pause=0.001)
    time.sleep(0.05)  # a chance to read too many
    stream.close()
    assert len(read_items) == 5 + ahead


@pytest.mark.parametrize("ahead", [0, 2])
def test_exception_is_raised_unchanged_after_the_earlier_items(ahead: int) -> None:
    failure = LookupError("the source's own")

    def source() -> Iterator[int]:
        yield 1
        yield 2
        raise failure

    stream = prefetch(prefetch(source(), ahead), ahead)
    assert list(islice(stream, 2)) == [1, 2]
    with pytest.raises(LookupError) as caught:
        next(stream)
    assert caught.value is failure
    assert workers() == []


def test_a_signal_while_the_thread_starts_ends_it() -> None:

    def source() -> Iterator[int]:
        for number in count():
            time.sleep(0.05)
            yield number

    press_ctrl_c_while_a_thread_starts()
    numbers = source()
    with pytest.raises(KeyboardInterrupt):
        next(prefetch(numbers))
    assert workers() == []
    numbers.close()  # an error while a thread uses it


@pytest.mark.parametrize("ahead", [0, 2])
def test_closing_early_ends_the_threads_and_closes_the_source(ahead: int) -> None:
    closed = []

    def source() -> Iterator[int]:
        try:
            yield from count()
        finally:
            closed.append(True)

    stream = prefetch(source(), ahead)
    next(stream)
    stream.close()
    assert closed == [True]
    assert workers() == []


def test_stages_overlap() -> None:
    """The two stages wait for each other, so they finish only if they run at the same time."""
    barrier = threading.Barrier(2)

    def source() -> Iterator[int]:
        for number in range(5):
            if number:
                barrier.wait()
            yield number

    stream = prefetch(source(), 1)
    next(stream)
    for _ in range(4):
        barrier.wait()
        next(stream)
    assert list(stream) == []


@pytest.mark.parametrize("last_line", ["", "[1 / 0 for item in stream]"])
def test_a_stream_that_nobody_closes_ends_with_the_interpreter(last_line: str) -> None:
    """The traceback of a failed comprehension holds the stream until the interpreter exits."""
    process = subprocess.run([sys.executable, "-c", UNCLOSED + last_line], capture_output=True, text=True)
    assert process.returncode == (1 if last_line else 0)
    assert process.stdout.split() == ["0", "4", "closed"]
    assert process.stderr.splitlines()[-1:] == (["ZeroDivisionError: division by zero"] if last_line else [])


def test_failure_to_start_a_thread_is_reported() -> None:

    refuse_threads()
    with pytest.raises(ArgumentError, match="ahead=2: cannot start more threads"):
        list(prefetch(range(3)))


def test_closing_a_pipeline_interrupts_a_long_item_of_an_earlier_stage():
    is_working, turns = threading.Event(), []

    def work():
        yield "first"
        is_working.set()
        for turn in range(3000):
            check_stop()
            turns.append(turn)
            time.sleep(0.01)
        yield "second"

    stream = prefetch(prefetch(work()))
    assert next(stream) == "first"
    is_working.wait()
    stream.close()
    assert len(turns) < 3000
    check_stop()  # other threads go on


def test_a_map_works_on_several_items_at_once_and_keeps_their_order():
    together = threading.Barrier(3)

    def square(number):
        if number == 6:
            raise ValueError(number)
        together.wait()
        return number**2

    results = []
    with pytest.raises(ValueError, match="6"), Stages(ahead=1) as stages:
        results.extend(stages.map(square, range(7), workers=3))
    assert results == [0, 1, 4, 9, 16, 25]


def test_leaving_a_map_stops_its_workers():
    def work(number):
        while number:
            check_stop()

    before = threading.active_count()
    with Stages(ahead=1) as stages:
        next(stages.map(work, range(100), workers=2))
    assert threading.active_count() == before
