"""docs/server.md: the meanings of a point, `select`, empty frames in the timeline, and layers in results."""
import io, json, signal, socket, subprocess, time, urllib.request, zipfile
from pathlib import Path

import numpy as np
from PIL import Image

video = Path(__file__).resolve().parents[1] / "stored/r4/cars.mp4"
with socket.socket() as probe:
    probe.bind(("127.0.0.1", 0))
    port = probe.getsockname()[1]
server = subprocess.Popen(["isomer", "serve", "--port", str(port), "--quality", "fast", "-q"])
large, small = (138, 100), (143, 272)

def call(path, body=None, headers={}):
    data = json.dumps(body).encode() if isinstance(body, dict) else body
    answer = urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{port}/{path}", data, headers))
    return json.load(answer) if answer.headers.get_content_type() == "application/json" else answer.read()

def first(result):
    archive = zipfile.ZipFile(io.BytesIO(call(f"{job}/results/{result}")))
    return np.array(Image.open(archive.open(min(archive.namelist()))))

try:
    while server.poll() is None:
        try:
            call("v1/server")
            break
        except OSError:
            time.sleep(0.2)
    form = b'--b0undary\r\nContent-Disposition: form-data; name="video"; filename="cars.mp4"\r\n\r\n%s\r\n--b0undary--\r\n'
    job = "v1/jobs/" + call("v1/jobs?end=0.12", form % video.read_bytes(), {"Content-Type": "multipart/form-data; boundary=b0undary"})["id"]
    while call(job)["state"] in ("queued", "running"):
        time.sleep(0.2)
    assert call(f"{job}/timeline")["empty"] == []
    assert first("mattes")[large] > 240 and first("mattes?invert=true")[large] < 15
    assert (first("cutouts?outline=red:6") == (255, 0, 0, 255)).all(2).sum() > 500
    title = io.BytesIO()
    Image.new("RGBA", (320, 180), (0, 0, 255, 255)).save(title, "PNG")
    (stored,) = call(f"{job}/backgrounds", title.getvalue()).values()
    assert tuple(first(f"cutouts?behind={stored}")[10, 10]) == (0, 0, 255, 255)

    outline, *_ = call(f"{job}/corrections/meanings?frame=0&x=0.85&y=0.795")["meanings"]
    assert np.concatenate(outline).reshape(-1, 2)[:, 0].min() > 0.6
    call(f"{job}/corrections", {"frame": 0, "add": [[0.85, 0.795]], "select": True, "meaning": 0})
    number = call(f"{job}/objects/at?frame=0&x=0.85&y=0.795")["number"]
    kept = first(f"masks?keep={number}")
    assert kept[small] and not kept[large]
finally:
    server.send_signal(signal.SIGINT)
    server.wait()
