"""A corrected project of format 2 gives the masks that it gave, and after undoing those from before; no network runs."""
import shutil
from pathlib import Path

import isomer
import numpy as np
from isomer.pipeline import add_corrections
from PIL import Image

stored = Path(__file__).resolve().parents[1] / "stored"
shutil.copy(stored / "r3/cars.mp4", ".")
shutil.copytree(stored / "r4/project", ".", dirs_exist_ok=True)
for name in ("corrected", "undone"):
    isomer.segment_video("cars.isomer.json", name, formats=["palette"], objects=True, edges="map")
    labels = np.vstack([Image.open(path) for path in sorted(Path(name).glob("*.png"))])
    expected = np.array(Image.open(stored / f"r4/masks/project_{name}.png"))
    assert (labels != expected).sum() < 0.01 * (expected > 0).sum(), name
    add_corrections("cars.isomer.json", [], undo=True)
