import os
import signal

import pytest

from isomer.system.processes import STOP_SIGNALS
from isomer.training.interrupt import StopRequest


@pytest.mark.parametrize("signal_number", STOP_SIGNALS)
def test_first_signal_is_recorded_and_the_next_reaches_the_old_handler(signal_number: int) -> None:
    received_signals: list[int] = []
    previous_handler = signal.signal(signal_number, lambda signal_number, frame: received_signals.append(signal_number))
    try:
        with StopRequest() as stop:
            assert not stop.is_set
            os.kill(os.getpid(), signal_number)
            assert (stop.is_set, received_signals) == (True, [])
            os.kill(os.getpid(), signal_number)
            assert received_signals == [signal_number]
    finally:
        signal.signal(signal_number, previous_handler)


@pytest.mark.skipif(not hasattr(signal, "SIGHUP"), reason="this system has no SIGHUP")
def test_ignored_signals_stay_ignored() -> None:
    previous_handler = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    try:
        with StopRequest() as stop:
            os.kill(os.getpid(), signal.SIGHUP)
            assert not stop.is_set
    finally:
        signal.signal(signal.SIGHUP, previous_handler)
