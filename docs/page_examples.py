"""Draw the example videos of the page.

    python docs/page_examples.py

They go to src/isomer/serve/page/examples and are committed, because drawing them takes longer than segmenting them.
"""

import sys
from pathlib import Path

import numpy as np

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip

sys.path.append(str(Path(__file__).parents[1] / "benchmarks"))
from edge_scene import draw_edge_scene

FOLDER = Path(__file__).parents[1] / "src" / "isomer" / "serve" / "page" / "examples"
FRAMES = 40


def main(folder: Path = FOLDER, frames: int = FRAMES) -> None:
    """Draw all examples."""
    scenes = {
        "car": draw_scene(np.random.default_rng(0), (640, 360)),
        "fur": draw_edge_scene(np.random.default_rng(2), "hair", (640, 360)).scene,
        "portrait": draw_edge_scene(np.random.default_rng(13), "defocus", (480, 640)).scene,
    }
    for name, scene in scenes.items():
        write_clip(SceneSource(scene, frames), folder / f"{name}.mp4")


if __name__ == "__main__":
    main()
