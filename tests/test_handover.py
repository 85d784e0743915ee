"""The examples of docs/handover.md with their libraries and random weights."""

import json
import re
from pathlib import Path

import numpy as np
import pytest
from stand_ins.packages import use_sam2_of_transformers

from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.media import OUTPUT_FORMATS, SegmentedFrame, open_frames, open_output
from isomer.media.images.files import read_gray, read_image

PAGE = Path(__file__).resolve().parents[1] / "docs" / "handover.md"


def read_example(name: str) -> str:
    (block,) = re.findall(rf"<!-- {name} -->\n```python\n(.*?)^```$", PAGE.read_text("utf-8"), re.MULTILINE | re.DOTALL)
    assert sum(bool(line) for line in block.splitlines()) <= 15
    return block


def render_mask(scene: Scene, index: int) -> np.ndarray:
    return scene.render(index)[1] > 0


@pytest.fixture
def folder(tmp_path: Path, scene: Scene, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the working directory, with a clip of six frames and prompts from its true masks."""
    monkeypatch.chdir(tmp_path)
    write_clip(SceneSource(scene, 6), Path("clip.mp4"), None)
    source = open_frames("clip.mp4")
    with open_output(OUTPUT_FORMATS["prompts"], "clip_prompts.json", source) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, render_mask(scene, frame.index).astype(np.float32)))
    return tmp_path


def test_sam_2_accepts_the_prompts(folder: Path, scene: Scene) -> None:
    pytest.importorskip("torch", reason="needs PyTorch")
    transformers = pytest.importorskip("transformers", reason="needs transformers")
    try:
        import torchvision  # noqa: F401
    except ImportError, RuntimeError:  # RuntimeError: built for another PyTorch
        pytest.skip("needs a torchvision for this PyTorch")
    side = 128
    backbone = transformers.Sam2HieraDetConfig(
        hidden_size=8,
        image_size=[side, side],
        blocks_per_stage=[1, 1, 2, 1],
        embed_dim_per_stage=[8, 16, 32, 64],
        num_attention_heads_per_stage=[1, 1, 1, 1],
        global_attention_blocks=[3],
        window_size_per_stage=[4, 4, 4, 4],
    )
    vision = transformers.Sam2VisionConfig(
        backbone_config=backbone,
        backbone_channel_list=[64, 32, 16, 8],
        backbone_feature_sizes=[[side // 4] * 2, [side // 8] * 2, [side // 16] * 2],
    )
    config = transformers.Sam2VideoConfig(
        vision_config=vision,
        image_size=side,
        memory_attention_num_layers=1,
        memory_attention_rope_feat_sizes=[side // 16] * 2,
        prompt_encoder_config={"image_size": side},
    )
    size = {"height": side, "width": side}
    processor = transformers.Sam2VideoProcessor(
        transformers.Sam2ImageProcessor(size=size), transformers.Sam2VideoVideoProcessor(size=size)
    )
    use_sam2_of_transformers(transformers.Sam2VideoModel(config).eval(), processor)
    variables: dict = {}
    exec(read_example("sam2"), variables)
    prompt, session = variables["prompt"], variables["session"]
    assert session.obj_ids == [1]
    assert variables["masks"].shape == (1, 1, *render_mask(scene, 0).shape)
    inputs = session.point_inputs_per_obj[0][prompt["frame"]]
    # The corners of the box come before the points; all are in pixels of the network's input.
    height, width = render_mask(scene, 0).shape
    corners = np.reshape(prompt["box"], (2, 2)).tolist()
    assert inputs["point_coords"].reshape(-1, 2).numpy() * (width / side, height / side) == pytest.approx(
        np.array([*corners, *prompt["points"]]), abs=0.01
    )
    assert inputs["point_labels"].flatten().tolist() == [2, 3, *prompt["point_labels"]]


def test_matting_example_writes_the_first_mask_and_its_frames(folder: Path, scene: Scene) -> None:
    exec(read_example("first-mask"), {})
    (first,) = (
        prompt for prompt in json.loads((folder / "clip_prompts.json").read_text())["prompts"] if prompt["is_clearest"]
    )
    assert np.array_equal(read_gray(folder / "first_mask.png"), 255 * render_mask(scene, first["frame"]))
    frames = {frame.name: frame.image for frame in open_frames("clip.mp4") if frame.index >= first["frame"]}
    written_frames = {file.stem: read_image(file) for file in (folder / "matting").iterdir()}
    assert written_frames.keys() == frames.keys()
    assert all(np.array_equal(written_frames[name], image) for name, image in frames.items())


def test_supervision_draws_the_results(folder: Path) -> None:
    pytest.importorskip("supervision", reason="it brings an OpenCV of its own")
    variables: dict = {}
    exec(read_example("supervision"), variables)
    assert variables["picture"].shape == variables["result"].image.shape
