"""Tiny datasets in the layout of the paper's authors."""

from pathlib import Path

import numpy as np
from PIL import Image

WIDTH, HEIGHT = 90, 52


def write_published_sequence(folder: Path, frames: int = 3, size: tuple[int, int] = (WIDTH, HEIGHT)) -> None:
    """Write a box that moves in the left half. The flow images have other names, and the last frame has none."""
    rng, (width, height) = np.random.default_rng(list(folder.name.encode())), size
    for name in "Frame", "Flow", "GT":
        (folder / name).mkdir(parents=True)
    for number in range(frames):
        mask = np.zeros((height, width), np.uint8)
        mask[height // 4 : 3 * height // 4, 5 + 3 * number : width // 3 + 3 * number] = 255
        frame = rng.integers(0, 120, (height, width, 3), np.uint8) + mask[..., None] // np.uint8([2, 4, 8])
        Image.fromarray(frame).save(folder / "Frame" / f"{number:05}.jpg")
        Image.fromarray(mask).save(folder / "GT" / f"{number:05}.png")
        if number < frames - 1:
            flow = 255 - (mask[..., None] > 0) * rng.integers(50, 255, 3, np.uint8)
            Image.fromarray(flow).save(folder / "Flow" / f"flow_{number + 1:03}.png")


def write_published_dataset(root: Path, frames: int = 3) -> Path:
    """Write the folder `dataset` of the authors' download."""
    for name in "TrainSet/YoutubeVOS/0a", "TrainSet/YoutubeVOS/1b", "TrainSet/DAVIS_FBMS/bear", "TestSet/DAVIS/goat":
        write_published_sequence(root / name, frames)
    return root


def write_published_checkpoint(path: Path, encoder: str, seed: int = 0) -> Path:
    """Write random weights as the authors' training saves them."""
    import torch

    from isomer import create_model

    torch.manual_seed(seed)
    state = create_model(f"isomer_{encoder}", pretrained=False, fusion="published").state_dict()
    torch.save({"epoch": 1, "network": {f"module.{name}": tensor for name, tensor in state.items()}}, path)
    return path
