"""What each worker of a server would do at its start, done once in the process from which the tests fork them."""

import gc
from contextlib import suppress

import numpy as np
import pytest  # noqa: F401 (a worker imports the main module again)

import isomer.serve.job_queue
from isomer.objects.color_histogram import quantize_colors
from isomer.runtime.devices import has_gpu_driver

with suppress(ImportError):
    import isomer.runtime.backends.integer_matrices  # noqa: F401

has_gpu_driver()
quantize_colors(np.zeros((1, 1, 3), np.uint8), (1, 1))  # OpenCV builds its tables; one pixel starts no threads
gc.freeze()
