"""Make the figures of the documentation from the shipped weights, examples/clip.mp4 and drawn scenes.

    python docs/figures.py [--model NAME_OR_FILE]

They go to docs/images and are committed: run it again when the default weights change. Needs the
extra plots.
"""

import argparse
import sys
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

import cv2
import numpy as np
import torch
from matplotlib import pyplot as plt
from matplotlib.axes import Axes
from numpy.typing import NDArray
from PIL import Image

from isomer import Segmenter, create_model, segment_video
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.motion import Motion
from isomer.datasets.synthetic.scene import Layer, Scene
from isomer.flow import DISFlow, Flow, flow_to_image, frames_with_flow
from isomer.media import Frame, RenderOptions, open_frames
from isomer.media.drawing import rendering
from isomer.media.drawing.overlay import draw_rgb, tint_mask
from isomer.media.images.files import read_gray, read_image, write_image
from isomer.media.images.resize import network_size
from isomer.model.fusion import SGST, ContextSharing
from isomer.model.network import Isomer
from isomer.objects.corrections import Correction
from isomer.options import EDGES, QualityPreset, VideoOptions
from isomer.pipeline import add_corrections, find_objects
from isomer.runtime.uint8_network import Uint8Network

sys.path.append(str(Path(__file__).parents[1] / "benchmarks"))
from edge_scene import draw_edge_scene

_CLIP = Path(__file__).parents[1] / "examples" / "clip.mp4"
_IMAGES = Path(__file__).parent / "images"
_SMALL, _LARGE = (427, 240), (640, 360)
_GIF_SIZE, _GIF_STRIDE = (352, 198), 2  # of each half of the animation; they keep it below 1 MB
_INDEX = 40  # of the example's frame that most figures show
_CAR = slice(240, 480), slice(86, 513)  # rows and columns around the car in that frame

type _Image = NDArray[np.uint8]
type _Map = NDArray[np.float32]


class Inside(NamedTuple):
    """A frame with what the network made of it.

    Attributes:
        frame, flow: what it saw, uint8 RGB [H, W, 3].
        contexts: attention of each CST, 1 on average, float32 [H / s, W / s].
        heat_maps: of the last SGST of each stage, float32 [H / s, W / s] in [0, 1].
        probability: float32 [H, W] in [0, 1].
    """

    frame: _Image
    flow: _Image
    contexts: list[_Map]
    heat_maps: list[_Map]
    probability: _Map


def look_inside(network: Isomer, frame: _Image, flow: _Image) -> Inside:
    """Run the network on a frame and its flow image, uint8 RGB, and keep what it makes on the way."""
    size = network_size(frame.shape[1], frame.shape[0], 384, network.stride)
    frame, flow = _resized(frame, size), _resized(flow, size)
    contexts, heat_maps = list[_Map](), list[_Map]()

    def keep_context(module: Any, inputs: Any, _: object) -> None:
        scores = module.conv_mask(inputs[0])[0, 0]
        contexts.append((scores.flatten().softmax(0) * scores.numel()).reshape(scores.shape).numpy())

    def keep_heat_map(_: object, __: object, output: Any) -> None:
        heat_maps.append(output[1][0, 0].sigmoid().numpy())

    keepers = {ContextSharing: keep_context, SGST: keep_heat_map}
    hooks = [
        module.register_forward_hook(keepers[type(module)]) for module in network.modules() if type(module) in keepers
    ]
    with torch.inference_mode():
        probability = Uint8Network(network)(torch.from_numpy(frame[None]), torch.from_numpy(flow[None]))
    for hook in hooks:
        hook.remove()
    last_maps = {heat_map.shape: heat_map for heat_map in heat_maps}  # a stage may have several SGSTs
    return Inside(frame, flow, contexts, list(last_maps.values()), probability[0].numpy())


def frames_of(scene: Scene, times: Iterable[float]) -> Iterator[Frame]:
    """Render a scene at the given times."""
    for index, time in enumerate(times):
        yield Frame(index, scene.render(time)[0], float(index), f"{index:05d}")


def frame_and_flow(frames: Iterable[Frame], index: int) -> tuple[_Image, Flow]:
    """Return a frame and the flow that the segmenter would take for it."""
    frame, flow = next(islice(frames_with_flow(frames, DISFlow()), index, None))
    return frame.image, flow


def with_second_car(scene: Scene, other: Scene, *, drives: bool) -> Scene:
    """Put the car of another scene on the far side of a scene's road; it drives there, or is parked."""
    width, height = scene.size
    body = next(number for number, layer in enumerate(scene.layers) if layer.primary)
    shadow = body - 1
    farther = np.array([[0.6, 0, 0.66 * width], [0, 0.6, 0.225 * height], [0, 0, 1]])
    second = [
        replace(layer, placement=farther @ layer.placement, motions=layer.motions[:1] if drives else ())
        for layer in other.layers[shadow : body + 3]  # with its two wheels
    ]
    return replace(scene, layers=[*scene.layers[:shadow], *second, *scene.layers[shadow:]])


def draw_outputs(model: str) -> None:
    """Show every output of one frame of the example, and what the threshold does."""
    with tempfile.TemporaryDirectory() as folder:
        kinds = ("overlay", "masks", "probabilities", "cutouts", "palette")
        summary = segment_video(_CLIP, folder, formats=kinds, model=model)
        video, masks, probabilities, cutouts, palette = summary.outputs
        frames = [_resized(frame.image) for frame in open_frames(_CLIP)]
        overlays = [_resized(frame.image) for frame in open_frames(video)]
        name = f"{_INDEX:05d}.png"
        mask, probability = read_gray(masks / name), read_gray(probabilities / name)
        cutout = cv2.imread(str(cutouts / name), cv2.IMREAD_UNCHANGED)
        objects = read_image(palette / name)
    _save("output_input.jpg", frames[_INDEX])
    _save("output_overlay.jpg", overlays[_INDEX])
    _save("output_masks.png", _resized(mask))
    _save("output_probabilities.png", _resized(probability))
    _save("output_cutouts.png", _resized(cv2.cvtColor(cutout, cv2.COLOR_BGRA2RGBA)))
    _save("output_palette.png", cv2.resize(objects, _SMALL, interpolation=cv2.INTER_NEAREST))
    thresholds = (0.1, 0.5, 0.9)
    masks_at = [np.where(_resized(probability) >= 255 * t, np.uint8(255), np.uint8(0)) for t in thresholds]
    rendering = [draw_rgb(frames[_INDEX], tint_mask(mask)) for mask in masks_at]
    _grid("thresholds.jpg", [rendering], [f"--threshold {threshold}" for threshold in thresholds])


def draw_before_and_after(model: str) -> None:
    """Animate the example beside its result, with a new background and a title."""
    clip = open_frames(_CLIP)
    with tempfile.TemporaryDirectory() as folder:
        sunset = Path(folder, "sunset.png")
        write_image(sunset, _draw_sunset(*clip.size))
        look: dict[str, Any] = {"background": sunset, "title": "ROAD TRIP", "title_color": "white"}
        [composites] = segment_video(_CLIP, Path(folder, "after"), formats=["composites"], model=model, **look).outputs
        # The moving scenery takes nearly all bytes, so it gets few of a GIF's 256 colors, far apart.
        before = _reduce_for_gif(clip, 56, Image.Quantize.MAXCOVERAGE)
        after = _reduce_for_gif(open_frames(composites), 192, Image.Quantize.MEDIANCUT)
    gap = np.full((_GIF_SIZE[1], 6, 3), 255, np.uint8)
    first, *others = (Image.fromarray(np.hstack([left, gap, right])) for left, right in zip(before, after, strict=True))
    path = _IMAGES / "before_and_after.gif"
    first.save(path, save_all=True, append_images=others, duration=round(1000 * _GIF_STRIDE / clip.fps), loop=0)
    _report(path)


def _reduce_for_gif(frames: Iterable[Frame], colors: int, method: Image.Quantize) -> list[_Image]:
    """Return fewer and smaller frames. They share one palette, so that nothing at rest flickers."""
    images = [Image.fromarray(_resized(frame.image, _GIF_SIZE)) for frame in islice(frames, 0, None, _GIF_STRIDE)]
    palette = images[len(images) // 2].quantize(colors, method, kmeans=1)
    return [np.array(image.quantize(palette=palette, dither=Image.Dither.NONE).convert("RGB")) for image in images]


def draw_tutorial(model: str) -> None:
    """Show a frame after each step of the tutorial."""
    with tempfile.TemporaryDirectory() as folder:
        project, sheet = Path(folder, "car.isomer.json"), Path(folder, "sheet.png")
        find_objects(_CLIP, VideoOptions(model=model), project, sheet=sheet)
        _save("tutorial_objects.jpg", read_image(sheet))
        steps: dict[str, dict[str, Any]] = {
            "title": {"title": "ROAD TRIP", "title_size": 27, "title_place": "0.5,0.6"},
            "sticker": {"sticker_side": 512, "background": "transparent"},
            "hidden": {"invert": True, "background": "pixelate"},
        }
        for name, options in steps.items():
            [written] = segment_video(project, Path(folder, name), formats=["composites"], **options).outputs
            image = _on_checkerboard(np.array(Image.open(written / f"{_INDEX:05d}.png")))
            _save(f"tutorial_{name}.jpg", image if name == "sticker" else _resized(image, _LARGE))
        [overlay] = segment_video(project, Path(folder, "overlay.mp4")).outputs
        _save("tutorial_overlay.jpg", _resized(next(islice(open_frames(overlay), _INDEX, None)).image, _LARGE))


def draw_background(model: str) -> None:
    """Show the car before a town at sunset: as it is, and blended in."""
    with tempfile.TemporaryDirectory() as folder:
        town, images = Path(folder, "town.png"), []
        write_image(town, _add_town(_draw_sunset(*open_frames(_CLIP).size)))
        options: dict[str, Any] = {"model": model, "formats": ["composites"], "start": _INDEX, "end": _INDEX + 4}
        for look in dict[str, Any](), {"defocus": 6, "blend": 80}:
            summary = segment_video(_CLIP, Path(folder, "car"), background=town, object_size=140, **options, **look)
            images.append(_resized(read_image(min(summary.outputs[0].glob("*.png"))), _LARGE))
    _save("tutorial_background.jpg", np.hstack(images))


def _add_town(image: _Image) -> _Image:
    rng, horizon = np.random.default_rng(0), len(image) * 2 // 3
    for left in range(0, image.shape[1] * 5 // 8, 36):
        top = horizon - int(rng.integers(40, 170))
        image[top:horizon, left : left + 32] = 70, 45, 75
        for x, y in rng.integers((left + 3, top + 4), (left + 27, horizon - 6), (3, 2)):
            image[y : y + 4, x : x + 3] = 255, 235, 170  # a lit window
    return image


def draw_correction(model: str) -> None:
    """Show a later frame before and after the correction that the README and the tutorial make in the first one."""
    with tempfile.TemporaryDirectory() as folder:
        project, sunset = Path(folder, "car.isomer.json"), Path(folder, "sunset.png")
        find_objects(_CLIP, VideoOptions(model=model), project)
        write_image(sunset, _draw_sunset(*open_frames(_CLIP).size))

        def compose(name: str) -> _Image:
            options: dict[str, Any] = {"background": sunset, "start": _INDEX - 1, "end": _INDEX}
            [written] = segment_video(project, Path(folder, name), formats=["composites"], **options).outputs
            return read_image(max(written.glob("*.png")))[_CAR]

        before = compose("before")
        add_corrections(project, [Correction(frame=0, remove=((0.34, 0.69),))])
        after = compose("after")
    _grid("tutorial_correction.jpg", [[before, after]], [f"frame {_INDEX}", "after one click in frame 0"])


def _draw_sunset(width: int, height: int) -> _Image:
    stops = {0: (50, 40, 110), 0.45: (235, 110, 110), 0.66: (255, 205, 120), 0.665: (190, 120, 90), 1: (90, 55, 60)}
    rows = [np.interp(np.linspace(0, 1, height), list(stops), channel) for channel in zip(*stops.values(), strict=True)]
    image = np.ascontiguousarray(np.stack(rows, 1)[:, None].repeat(width, 1), np.uint8)
    return cv2.circle(image, (width * 3 // 4, height // 2), height // 9, (255, 240, 190), -1, cv2.LINE_AA)


def _on_checkerboard(image: NDArray[Any]) -> NDArray[Any]:
    if image.shape[2] == 3:
        return image
    squares = 150 + 40 * ((np.indices(image.shape[:2]) // 24).sum(axis=0) % 2)[..., None]
    return np.asarray(squares + image[..., 3:] / 255 * (image[..., :3] - squares), np.uint8)


def draw_objects(model: str) -> None:
    """Show the contact sheet of two cars that drive."""
    scene = with_second_car(_scene(5), _scene(3), drives=True)
    with tempfile.TemporaryDirectory() as folder:
        frames = Path(folder) / "frames"
        for frame in frames_of(scene, range(10, 22)):
            write_image(frames / f"{frame.name}.png", frame.image)
        sheet = Path(folder) / "sheet.png"
        find_objects(frames, VideoOptions(model=model), sheet=sheet)
        _save("objects_sheet.jpg", read_image(sheet))


def draw_edges(model: str) -> None:
    """Show the cut-outs of a furry creature with each kind of edges, from near, on green and on white."""
    scene = draw_edge_scene(np.random.default_rng(3), "hair")
    images = [scene.expose(t).image for t in range(9)]
    cutouts = []
    for edges in EDGES:
        segmenter = Segmenter(model, edges=edges)
        cutouts.append(rendering.render_cutout(list(segmenter(images))[4], RenderOptions()))
    left, top, _, height = cv2.boundingRect(cutouts[-1][..., 3])
    near = slice(top, top + height // 2), slice(left, left + round(height / 2 * _SMALL[0] / _SMALL[1]))
    rows = []
    for color in ((0, 177, 64), (255, 255, 255)):
        shares = [cutout[..., 3:] / 255 for cutout in cutouts]
        shown = [c[..., :3] * share + np.array(color) * (1 - share) for c, share in zip(cutouts, shares, strict=True)]
        rows.append([np.ascontiguousarray(picture[near].astype(np.uint8)) for picture in (images[4], *shown)])
    _grid("edges.jpg", rows, ["frame", *(f"--edges {edges}" for edges in EDGES)])


def draw_failures(model: str) -> None:
    """Show the cutouts of scenes that the default quality gets wrong."""
    scene = _scene(5)
    width, height = scene.size
    bars = np.tile(np.where(np.arange(width) % 40 < 4, np.uint8(255), np.uint8(0)), (height, 1))
    fence = Layer(np.full((height, width, 3), 225, np.uint8), bars, np.eye(3), parallax=0.3)
    renderings = [scene.render(time) for time in range(10, 22)]
    videos = {
        "behind bars": frames_of(replace(scene, layers=[*scene.layers, fence]), range(10, 22)),
        "a balloon on a rope": [_add_balloon(image, mask) for image, mask, *_ in renderings],
    }
    results = [list(Segmenter(model)(frames))[6] for frames in videos.values()]
    cutouts = [np.where(result.mask()[..., None], result.image, np.uint8([0, 177, 64])) for result in results]
    _grid("failures.jpg", [[result.image for result in results], cutouts], list(videos))


def _add_balloon(image: _Image, mask: NDArray[Any]) -> _Image:
    rows, columns = np.nonzero(mask)
    x, y, size = int(columns.mean()), int(rows.min()), len(image) // 16
    image = cv2.line(image.copy(), (x, y + size // 2), (x - 4 * size, 2 * size), (40, 40, 40), 1, cv2.LINE_AA)
    return cv2.circle(image, (x - 4 * size, 2 * size), size // 2, (220, 40, 40), -1, cv2.LINE_AA)


def draw_flow_images() -> None:
    """Show the flow image and its colors, what a still scene gives, and what the temporal step does."""
    image, flow = frame_and_flow(open_frames(_CLIP), _INDEX)
    rows, columns = np.mgrid[-120:120, -213:214].astype(np.float32) / 120
    wheel = flow_to_image(np.dstack([columns, rows]), 1.0)
    wheel[np.hypot(columns, rows) > 1] = 255
    titles = ["frame", "its flow image", "colors: what moves right is red"]
    _grid("flow.jpg", [[image, flow_to_image(flow), wheel]], titles)

    rng = np.random.default_rng(0)
    part = image[180:, :534]  # without the sky, where nothing holds the flow
    still = [np.clip(part + rng.normal(0, 2, part.shape), 0, 255).astype(np.uint8) for _ in range(2)]
    noise = DISFlow().estimate(*still)
    largest = float(np.linalg.norm(noise, axis=-1).max())
    titles = ["nothing moves, but there is noise", "scaled by its own maximum", "with the floor, as here"]
    _grid("flow_floor.jpg", [[still[0], flow_to_image(noise, largest), flow_to_image(noise)]], titles)

    slow = list(frames_of(_scene(7), np.arange(40, 42, 0.125)))
    neighbors = DISFlow()(slow[8], slow[9])
    chosen = frame_and_flow(slow, 8)[1]
    titles = ["a frame of a slow motion", "flow to the next frame", "flow with the step chosen"]
    _grid("temporal_step.jpg", [[slow[8].image, flow_to_image(neighbors), flow_to_image(chosen)]], titles)


def draw_network(network: Isomer) -> None:
    """Show the attention of the CSTs, the heat maps of the SGSTs, and what each of the two inputs tells."""
    parked = with_second_car(_scene(5), _scene(3), drives=False)
    still = replace(_scene(7), camera=Motion((0.0, 0.0)))
    scenes = [
        frame_and_flow(open_frames(_CLIP), _INDEX),
        frame_and_flow(frames_of(parked, range(10, 18)), 4),
        frame_and_flow(frames_of(still, range(10, 18)), 4),
    ]
    insides = [look_inside(network, image, flow_to_image(flow)) for image, flow in scenes]
    titles = ["frame", "flow image", "stage 3: heat map", "stage 4: heat map", "probability"]
    rows = [[i.frame, i.flow, *i.heat_maps, i.probability] for i in insides]
    _grid("heat_maps.jpg", rows, titles)

    titles = ["frame", "stage 1: attention", "stage 2: attention"]
    shown = [np.log10(np.maximum(c, 1e-3)) / 5 + 0.6 for c in insides[0].contexts]  # 0.001 to 100 times
    _grid("contexts.jpg", [[insides[0].frame, *shown]], titles)

    image, flow = scenes[1]
    none, gray = np.full_like(image, 255), np.full_like(image, 128)
    pairs = [(image, flow_to_image(flow)), (image, none), (gray, flow_to_image(flow))]
    insides = [look_inside(network, *pair) for pair in pairs]
    titles = ["frame", "flow image", "probability"]
    rows = [[i.frame, i.flow, i.probability] for i in insides]
    _grid("evidence.jpg", rows, titles, ["both", "no motion", "no appearance"])


def _scene(seed: int) -> Scene:
    return draw_scene(np.random.default_rng(seed))


def _resized(image: NDArray[Any], size: tuple[int, int] = _SMALL) -> NDArray[Any]:
    return cv2.resize(image, size, interpolation=cv2.INTER_AREA)


def _grid(name: str, rows: Sequence[Sequence[NDArray[Any]]], titles: Sequence[str], labels: Sequence[str] = ()) -> None:
    """Save pictures, uint8 RGB or float maps in [0, 1], under the titles of their columns."""
    width, height, gap = 2.6, 2.6 * _SMALL[1] / _SMALL[0], 0.04  # inches
    top, left = 0.25, 0.25 if labels else 0.0
    size = (left + len(titles) * (width + gap), top + len(rows) * (height + gap))
    figure, axes = plt.subplots(len(rows), len(titles), figsize=size, squeeze=False, dpi=115)
    figure.subplots_adjust(left / size[0], 0, 1, 1 - top / size[1], gap / width, gap / height)
    for axis, picture in zip(axes.flat, (picture for row in rows for picture in row), strict=True):
        _show(axis, picture)
    for axis, title in zip(axes[0], titles, strict=True):
        axis.set_title(title, fontsize=9)
    for axis, label in zip(axes[:, 0], labels, strict=False):
        axis.set_ylabel(label, fontsize=9)
    figure.canvas.draw()
    picture = np.asarray(figure.canvas.buffer_rgba())[..., :3]
    plt.close(figure)
    _save(name, np.ascontiguousarray(picture))


def _show(axis: Axes, picture: NDArray[Any]) -> None:
    if picture.ndim == 3:
        axis.imshow(_resized(picture), interpolation="none", aspect="auto")
    else:
        axis.imshow(picture, cmap="magma", vmin=0, vmax=1, interpolation="none", aspect="auto")
    axis.set_xticks([])
    axis.set_yticks([])
    for spine in axis.spines.values():
        spine.set_visible(False)


def _save(name: str, picture: NDArray[Any]) -> None:
    write_image(_IMAGES / name, picture, overwrite=True)
    _report(_IMAGES / name)


def _report(path: Path) -> None:
    with Image.open(path) as image:
        print(f"{path.name}: {image.width}x{image.height}, {path.stat().st_size / 1000:.0f} kB")


def main() -> None:
    """Make all figures."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--model", default=QualityPreset.model)
    arguments = parser.parse_args()
    plt.switch_backend("agg")
    cv2.setNumThreads(1)
    draw_before_and_after(arguments.model)
    draw_outputs(arguments.model)
    draw_tutorial(arguments.model)
    draw_background(arguments.model)
    draw_correction(arguments.model)
    draw_objects(arguments.model)
    draw_edges(arguments.model)
    draw_failures(arguments.model)
    draw_flow_images()
    draw_network(create_model(arguments.model))


if __name__ == "__main__":
    main()
