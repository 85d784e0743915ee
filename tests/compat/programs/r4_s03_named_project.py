"""docs/objects.md, docs/licenses.md: a commercial project with names keeps both; only a new video needs the detector."""
import json, os, shutil, subprocess
from pathlib import Path

os.environ.update(ISOMER_DETECTOR=os.getcwd(), HF_HUB_OFFLINE="1")

import isomer
import numpy as np
from isomer.errors import InputError
from PIL import Image

stored = Path(__file__).resolve().parents[1] / "stored"
shutil.copy(stored / "r3/cars.mp4", ".")
shutil.copytree(stored / "r4/named_project", ".", dirs_exist_ok=True)
subprocess.run("isomer cars.isomer.json --commercial --keep car --objects --edges map --format palette coco -o out".split(), check=True)
labels = np.vstack([Image.open(path) for path in sorted(Path("out/cars_palette").glob("*.png"))])
expected = np.array(Image.open(stored / "r4/masks/named_project.png"))
assert (labels != expected).sum() < 0.01 * (expected > 0).sum()
coco = json.loads(Path("out/cars_coco.json").read_text())
assert [(category["id"], category["name"]) for category in coco["categories"]] == [(3, "car")]
assert [annotation["category_id"] for annotation in coco["annotations"]] == [3] * 6

listed = json.loads(subprocess.check_output("isomer objects cars.isomer.json --json".split()))["objects"]
assert [(entry["number"], entry["category"]) for entry in listed] == [(1, "car"), (2, "car")]

for options in ({"names": True}, {"keep": ["car"]}):
    try:
        isomer.segment_video("cars.mp4", "cutout.mov", **options)
    except InputError as error:
        assert "ISOMER_DETECTOR" in str(error), error
    else:
        raise AssertionError(f"{options} ran without the detector")
assert not Path("cutout.mov").exists()
