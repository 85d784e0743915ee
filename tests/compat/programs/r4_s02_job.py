"""docs/server.md: a corrected job of format 2 keeps its masks and settings; undo, redo, timeline, thumbnails, cutout."""
import io, json, shutil, signal, socket, subprocess, time, urllib.request, zipfile
from pathlib import Path

import numpy as np
from PIL import Image

stored = Path(__file__).resolve().parents[1] / "stored" / "r4"
(folder,) = Path(shutil.copytree(stored / "jobs", "jobs")).iterdir()
with socket.socket() as probe:
    probe.bind(("127.0.0.1", 0))
    port = probe.getsockname()[1]
server = subprocess.Popen(["isomer", "serve", "--port", str(port), "--data", "jobs", "--retention-seconds", "0", "-q"])
job = f"v1/jobs/{folder.name}"

def call(path, method="GET", body=None):
    data = None if body is None else json.dumps(body).encode()
    return urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{port}/{path}", data, method=method)).read()

def check(name):
    archive = zipfile.ZipFile(io.BytesIO(call(f"{job}/results/masks?edges=map")))
    masks = np.vstack([Image.open(archive.open(member)) for member in sorted(archive.namelist())])
    expected = np.array(Image.open(stored / f"masks/job_{name}.png"))
    assert (masks != expected).sum() < 0.01 * (expected > 0).sum(), name

try:
    while server.poll() is None:
        try:
            assert json.loads(call("v1/server"))["version"]
            break
        except OSError:
            time.sleep(0.2)
    assert json.loads(call(job))["settings"] == {"view": "cutout"}
    check("corrected")
    call(f"{job}/corrections/last", "DELETE")
    check("undone")
    call(f"{job}/corrections/redo", "POST")
    check("corrected")
    assert "reached" in json.loads(call(f"{job}/corrections/progress"))
    assert {"cuts", "doubt", "doubtful"} <= json.loads(call(f"{job}/timeline")).keys()
    assert len(json.loads(call(f"{job}/thumbnails?count=2"))["thumbnails"]) == 2
    assert Image.open(io.BytesIO(call(f"{job}/cutout/1"))).mode == "RGBA"
    call(f"{job}/corrections/prepare?frame=1", "POST")
    stroke = {"frame": 1, "brush": {"points": [[0.1, 0.1], [0.2, 0.1]], "radius": 0.05, "erase": False}}
    assert "mask" in json.loads(call(f"{job}/corrections", "POST", stroke))["corrections"][-1]
finally:
    server.send_signal(signal.SIGINT)
    server.wait()
