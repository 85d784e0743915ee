"""docs/formats.md, docs/performance.md: --no-bars, --untouched, --no-reuse and ISOMER_REUSE."""
import os, shlex, shutil, subprocess, tempfile
from pathlib import Path

import numpy as np
from PIL import Image

os.chdir(tempfile.mkdtemp())
shutil.copy(Path(__file__).resolve().parents[1] / "stored" / "r8" / "bars.mp4", ".")

def run(name, words="", reuse="1"):
    """Return the frames over white."""
    line = f"isomer bars.mp4 --quality fast --format composites --background white -o {name} {words}"
    subprocess.run(shlex.split(line), env={**os.environ, "ISOMER_REUSE": reuse, "XDG_CACHE_HOME": os.getcwd()}, check=True)
    return np.stack([Image.open(path) for path in sorted(Path(name).iterdir())])

first = run("flag", "--no-reuse")
assert first[:, :28].max() < 30 and first[:, 32:50].min() > 225
assert run("whole", "--no-bars", reuse="0")[:, :28].min() > 225
assert not list(Path("isomer").glob("maps/*"))

assert np.array_equal(run("stored"), first) and list(Path("isomer").glob("maps/*"))
assert run("boxed", "--untouched 0,30,320,20")[:, 32:48, :, 0].mean() < 200  # the blue sky
