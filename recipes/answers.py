"""Stores the answers that the networks have to reproduce in their self-test; see `isomer.runtime.probes`.

    python -m recipes.answers

ONNX Runtime computes them in float32, so that they do not depend on OpenVINO. It needs the extra `onnx`, and downloads
the detector.
"""

from typing import Any

import numpy as np

from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.network import prepare_graph
from isomer.runtime.probes import ANSWERS, PROBES, take_samples
from isomer.runtime.ways import Way, list_graphs
from isomer.system.files import atomic_path


def main() -> None:
    """Run all graphs on their probes, and replace the answers. The image of the probes stays."""
    create_path_parser(__doc__).parse_args()
    with np.load(ANSWERS) as file:
        arrays: dict[str, Any] = {name: file[name] for name in ("image", "mask")}
    for graph in list_graphs():
        probe = PROBES[str(graph)]()
        outputs = prepare_graph(graph)(Way("onnx", "cpu", "float32"))(probe)
        arrays |= {f"{graph}.{number}": values for number, values in enumerate(take_samples(outputs))}
    with atomic_path(ANSWERS) as temporary, temporary.open("wb") as stream:
        np.savez_compressed(stream, **arrays)


if __name__ == "__main__":
    run_recipe(main)
