"""Validation on sequences that are not trained on."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from isomer.datasets.flow_images import read_stretched
from isomer.datasets.sequences import VideoSequence
from isomer.errors import InputError
from isomer.flow import DISFlow, flow_to_image
from isomer.flow.warp import resize_map
from isomer.masks import probability_to_uint8
from isomer.metrics import BoundaryAccuracy, RegionSimilarity
from isomer.model.network import Isomer
from isomer.training.build import find_config_sequences
from isomer.training.config import ValidationConfig
from isomer.training.features import load_features
from isomer.training.published_samples import list_published_frames
from isomer.training.samples import read_pair

_BATCH = 16


class ValidationFrame(NamedTuple):
    """A frame with its annotation."""

    image: NDArray[np.uint8]  # RGB image at the network's input size, uint8 [H, W, 3]
    # images of the flow to the next frame, uint8 [H, W, 3], by source: `DIS` or `stored`
    flows: dict[str, NDArray[np.uint8]]
    mask: NDArray[np.uint8]  # mask at the frame's own size, uint8 [h, w], 0 or 255
    features: NDArray[np.float16] | None = None  # those of DINOv2 for `image`, once a network has needed them


class Validator:
    """Computes J and F of a network as means over the sequences.

    The flow is estimated by DIS. If all frames have stored flow, scores are the means of both. With `as_published`,
    the dataset's flow images are read instead. Frames and flow stay in memory at the network's input size.
    """

    def __init__(self, config: ValidationConfig, root: Path, *, as_published: bool = False):
        self.every = config.every
        read_frames = _read_as_published if as_published else _read_with_flow
        self.sequences: dict[str, list[ValidationFrame]] = {}
        for sequence in find_config_sequences(config, root):
            frames = list(read_frames(sequence, config))
            if not frames:
                raise InputError(f"{root / config.path}: {sequence.name} has no two consecutive frames; leave it out")
            self.sequences[sequence.name] = frames
        available = [frame.flows.keys() for frames in self.sequences.values() for frame in frames]
        self.flows = [name for name in available[0] if all(name in names for names in available)]

    def __len__(self) -> int:
        return sum(len(frames) for frames in self.sequences.values())

    def __call__(self, model: Isomer) -> dict[str, float]:
        """Return `J`, `F`, their mean `J&F`, `J/<sequence>` and, with two kinds of flow, `J&F <flow>`, in [0, 1]."""
        is_on_cpu = next(model.parameters()).device.type == "cpu"  # a GPU computes the features faster itself
        if model.config.encoder == "dinov2" and is_on_cpu:
            self._add_features(model.stride)
        regions, boundaries = (np.zeros((len(self.flows), len(self.sequences))) for _ in range(2))
        for row, flow in enumerate(self.flows):
            for column, frames in enumerate(self.sequences.values()):
                regions[row, column], boundaries[row, column] = measure(model, frames, flow)
        scores = {f"J/{name}": float(j) for name, j in zip(self.sequences, regions.mean(0), strict=True)}
        both = (regions + boundaries).mean(1) / 2
        if len(self.flows) > 1:
            scores |= {f"J&F {flow}": float(score) for flow, score in zip(self.flows, both, strict=True)}
        return scores | {"J": float(regions.mean()), "F": float(boundaries.mean()), "J&F": float(both.mean())}

    def _add_features(self, stride: int) -> None:
        """Compute DINOv2's features once, unless the network would pad the frames."""
        for frames in self.sequences.values():
            for index, frame in enumerate(frames):
                if frame.features is None and not any(side % stride for side in frame.image.shape[:2]):
                    frames[index] = frame._replace(features=load_features(frame.image))


def _read_with_flow(sequence: VideoSequence, config: ValidationConfig) -> Iterator[ValidationFrame]:
    estimator = DISFlow()
    for first, second in sequence.pairs(1)[:: config.stride]:
        image, next_image, mask = read_pair(sequence, first, second)
        vectors = {"DIS": estimator.estimate(image, next_image), "stored": sequence.stored_flow(first, 1)}
        images = {name: flow_to_image(flow) for name, flow in vectors.items() if flow is not None}
        flows = {name: _resize(flow_image, config.size) for name, flow_image in images.items()}
        yield ValidationFrame(_resize(image, config.size), flows, _drop_unknown(mask))


def _read_as_published(sequence: VideoSequence, config: ValidationConfig) -> Iterator[ValidationFrame]:
    for frame, flow in list_published_frames(sequence)[:: config.stride]:
        flows = {"stored": read_stretched(flow, config.size)}
        yield ValidationFrame(read_stretched(frame, config.size), flows, _drop_unknown(sequence.mask(frame)))


def _drop_unknown(mask: NDArray[np.uint8]) -> NDArray[np.uint8]:
    return np.asarray((mask == 255) * np.uint8(255), np.uint8)


def measure(model: Isomer, frames: Sequence[ValidationFrame], flow: str) -> tuple[float, float]:
    """Return the means of J and F over the frames of a sequence with one kind of flow, in [0, 1]."""
    j, f = RegionSimilarity(), BoundaryAccuracy()
    for start in range(0, len(frames), _BATCH):
        batch = frames[start : start + _BATCH]
        for frame, probability in zip(batch, predict(model, batch, flow), strict=True):
            prediction = probability_to_uint8(resize_map(probability, *frame.mask.shape))
            j.step(prediction, frame.mask)
            f.step(prediction, frame.mask)
    return j.result().mean, f.result().mean


def _resize(image: NDArray[np.uint8], size: tuple[int, int]) -> NDArray[np.uint8]:
    return np.asarray(cv2.resize(image, size, interpolation=cv2.INTER_AREA), np.uint8)


@torch.inference_mode()
def predict(model: Isomer, frames: Sequence[ValidationFrame], flow: str) -> NDArray[np.float32]:
    """Return the probability maps of frames with one kind of flow, float32 [B, H, W]."""
    device = next(model.parameters()).device
    images, flows = (
        torch.from_numpy(np.stack(planes)).to(device).permute(0, 3, 1, 2)
        for planes in ([frame.image for frame in frames], [frame.flows[flow] for frame in frames])
    )
    known = [frame.features for frame in frames if frame.features is not None and model.config.encoder == "dinov2"]
    features = torch.from_numpy(np.stack(known)).to(device) if known else None
    logits = model(normalize(images, model), normalize(flows, model), features)
    return np.asarray(logits.sigmoid()[:, 0].cpu(), np.float32)


def normalize(image: Tensor, model: Isomer) -> Tensor:
    """Normalize uint8 RGB images [B, 3, H, W] for the network, with channels last in memory."""
    mean, std = (torch.tensor(values, device=image.device)[:, None, None] * 255 for values in (model.mean, model.std))
    return ((image.float() - mean) / std).contiguous(memory_format=torch.channels_last)
