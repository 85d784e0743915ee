"""docs/formats.md: --invert, --behind, --outline, the new backgrounds, mattes, pipes; live; --keep in predict."""
import shutil, subprocess
from pathlib import Path

import av
import numpy as np
from PIL import Image

shutil.copy(Path(__file__).resolve().parents[1] / "stored/r4/cars.mp4", ".")
Image.new("RGBA", (320, 180), (0, 0, 255, 255)).save("title.png")
car, sky = (138, 100), (10, 10)

def run(line, **options):
    return subprocess.run(["isomer", *line.split(), "-q"], check=True, stdout=subprocess.PIPE, **options).stdout

def first(path):
    if Path(path).is_dir():
        return np.array(Image.open(min(Path(path).glob("*.png")))).astype(int)
    with av.open(path) as video:
        return next(video.decode(video=0)).to_ndarray(format="rgb24").astype(int)

run("cars.mp4 --end 2 --quality fast --format matte mattes masks -o .")
assert first("cars_mattes")[car] > 240 > 15 > first("cars_mattes")[sky] and first("cars_matte.mp4")[car].min() > 230
run("cars.mp4 --end 2 --quality fast --invert --format mattes -o inverted")
assert (first("inverted") == 255 - first("cars_mattes")).all()
run("cars.mp4 --end 2 --quality fast --behind title.png --outline red:6 -o layers.mp4")
layers = first("layers.mp4")
assert abs(layers[sky] - (0, 0, 255)).max() < 20 and (abs(layers - (255, 0, 0)).max(2) < 40).sum() > 500
for background in "pixelate:8", "original", "grayscale":
    run(f"cars.mp4 --end 2 --quality fast --background {background} -o over.mp4 --overwrite")
assert np.ptp(first("over.mp4")[sky]) < 5 < np.ptp(first("cars.mp4")[sky])
Path("piped.mkv").write_bytes(run("- --end 2 --quality fast --format matte -o -", input=Path("cars.mp4").read_bytes()))
assert first("piped.mkv")[car].min() > 230
run("live cars.mp4 --quality fast --invert --background black --show --no-browser --port 0 -o live.mp4")
assert first("live.mp4")[car].max() < 20

Path("data/cars").mkdir(parents=True)
for index in range(2):
    Image.fromarray(first("cars.mp4").astype(np.uint8)).save(f"data/cars/{index:05}.png")
run("predict data -o maps --quality fast --keep 0.85,0.795@0")
assert first("maps/cars")[143, 272] > 127 > first("maps/cars")[car]
