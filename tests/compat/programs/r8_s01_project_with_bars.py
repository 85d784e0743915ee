"""docs/formats.md: a project with bars, a map of hair and a click keeps its alpha, and its bars stay as they are."""
import os, shutil, subprocess, tempfile
from pathlib import Path

import numpy as np
from PIL import Image

os.chdir(tempfile.mkdtemp())
shutil.copytree(Path(__file__).resolve().parents[1] / "stored" / "r8", ".", dirs_exist_ok=True)

def written(kind, *words):
    subprocess.run(["isomer", "bars.isomer.json", "--format", kind, "-o", kind, *words], check=True)
    return np.stack([Image.open(path) for path in sorted(Path(kind).iterdir())]).astype(int)

expected = np.array(Image.open("alpha.png")).reshape(-1, 240, 320)  # its frames are below each other
error = (abs(written("mattes") - expected).sum((1, 2)) / expected.sum((1, 2))).max()
assert error <= 0.04, error

composites = written("composites", "--background", "white")  # the picture has the rows 30 to 209
assert composites[:, :28].max() < 30 and composites[:, 212:].max() < 30 and composites[:, 32:50].min() > 225
