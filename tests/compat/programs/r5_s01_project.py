"""A corrected project with the edges of the network gives the alpha that it gave, and after undoing that from before."""
import shutil
from pathlib import Path

import isomer
import numpy as np
from isomer.pipeline import add_corrections
from PIL import Image

stored = Path(__file__).resolve().parents[1] / "stored"
shutil.copy(stored / "r4/cars.mp4", ".")
shutil.copytree(stored / "r5/project", ".", dirs_exist_ok=True)
for name in ("corrected", "undone"):
    if name == "undone":
        add_corrections("cars.isomer.json", [], undo=True)
    isomer.segment_video("cars.isomer.json", name, formats=["mattes"])
    alpha = np.vstack([Image.open(path) for path in sorted(Path(name).glob("*.png"))]).astype(int)
    expected = np.array(Image.open(stored / f"r5/masks/project_{name}.png"))
    assert abs(alpha - expected).sum() < 0.01 * expected.sum(), name
