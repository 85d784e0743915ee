"""Time the large networks on one core, in 8-bit integers and in float32.

    python benchmarks/precisions.py

Each figure is the processor time of the fastest of three runs, at the default's size for a video of 16:9.
"""

from __future__ import annotations

import time
import timeit
from functools import partial

import numpy as np

from isomer.runtime import Runtime
from isomer.runtime.network import load_network

INPUTS = {
    ("dinov2", ""): {"image": np.zeros((1, 252, 448, 3), np.uint8)},
    ("sam2", "encoder"): {"image": np.zeros((448, 448, 3), np.uint8)},
    ("sam2", "memory_attention"): {
        "coarse": np.zeros((1, 256, 28, 28), np.float32),
        "memories": np.zeros((2, 784, 64), np.float32),
        "pointers": np.zeros((2, 256), np.float32),
        "ages": np.arange(2, dtype=np.int64),
    },
}


def main() -> None:
    print("| network | int8, ms | float, ms |\n| --- | --- | --- |")
    for (name, part), inputs in INPUTS.items():
        runs = (load_network(name, Runtime(device="cpu", precision=p), part, threads=1) for p in ("int8", "float"))
        times = (
            min(timeit.repeat(partial(run, inputs), timer=time.process_time, number=1, repeat=4)[1:]) for run in runs
        )
        print(f"| {name} {part} | {' | '.join(f'{1000 * seconds:.0f}' for seconds in times)} |", flush=True)


if __name__ == "__main__":
    main()
