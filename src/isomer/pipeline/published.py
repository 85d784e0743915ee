"""The inference of the paper's code, with nothing added."""

import warnings
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from PIL import Image
from torch import Tensor

from isomer.datasets.flow_images import (
    list_annotated_frames,
    list_flow_images,
    pair_flow_images,
    read_rgb,
    stretch,
    warn_of_flow_images,
)
from isomer.datasets.images import list_images
from isomer.errors import InputError
from isomer.flow import flow_to_image
from isomer.flow.raft import RAFTFlow
from isomer.media.images import png
from isomer.media.images.files import MAX_PIXELS, encode_image
from isomer.media.writing.own_files import is_earlier_image
from isomer.media.writing.transaction import OutputTransaction
from isomer.model.weights import find_checkpoint
from isomer.pipeline.dataset import PUBLISHED_KEY, SequencePrediction, SequenceTask, check_dataset, write_sequences
from isomer.runtime import Runtime
from isomer.runtime.backends.pytorch import TorchBackend
from isomer.runtime.machine import report_lack_of_memory
from isomer.system.files import report_write_errors
from isomer.system.fingerprint import fingerprint
from isomer.weights import DEFAULT_MODEL

SIZE = 512
"""Side in pixels of the square to which frames and flow images are stretched."""


class FrameInput(NamedTuple):
    """The files from which the saliency map of a frame is computed."""

    frame: Path
    motion: Path  # its flow image or, with RAFT, the next frame


def predict_as_published(
    dataset: Path,
    output: Path,
    model: str | Path | None,
    sequences: Sequence[str] = (),
    *,
    device: str = "auto",
    uses_raft: bool = False,
    max_pixels: int = MAX_PIXELS,
) -> Iterator[SequencePrediction]:
    """Write the saliency maps of a dataset in the authors' layout; see `predict_dataset` and `PublishedInference`.

    Raises:
        InputError: A sequence has no flow images, the model is no checkpoint, or the output has other maps.
    """
    settings: dict[str, object] = {PUBLISHED_KEY: True, "flow": "raft" if uses_raft else "images"}
    if checkpoint := find_checkpoint(model or DEFAULT_MODEL):  # without one, loading the model says what is wrong
        settings["weights"] = fingerprint(files=[checkpoint])
    folders = check_dataset(dataset, output, settings, sequences)
    inputs = {folder: _list_inputs(folder, uses_raft=uses_raft) for folder in folders.values()}
    if uses_raft:
        warn_of_flow_images(folders.values(), "to use them, leave out flow=raft")
    if model is None:
        problem = "is the default model, not the paper's; for that, use model=isomer.pth"
        warnings.warn(f"{DEFAULT_MODEL}: {problem}", stacklevel=2)
    inference = PublishedInference(model or DEFAULT_MODEL, device, uses_raft=uses_raft, max_pixels=max_pixels)

    def plan(folder: Path) -> SequenceTask:
        frames = inputs[folder]
        sizes = {files.frame.stem: read_rgb(files.frame, max_pixels).size for files in frames}
        contents = fingerprint(list(sizes), files=[path for files in frames for path in files])
        return SequenceTask(contents, sizes, partial(_write_maps, inference, frames))

    yield from write_sequences(folders, output, plan, settings, max_pixels)


def _write_maps(inference: PublishedInference, frames: Sequence[FrameInput], target: Path) -> None:
    """Write the maps of a sequence in place of all earlier ones."""
    by_name = {f"{files.frame.stem}.png": files for files in frames}
    with OutputTransaction() as transaction:
        folder = transaction.folder(target)
        for name, files in by_name.items():
            data = png.add_signature(encode_image(inference(files)))
            with report_write_errors(target):
                (folder / name).write_bytes(data)
        for path in target.glob("*.png"):
            if path.name not in by_name and is_earlier_image(path):
                transaction.remove(path)


def _list_inputs(frame_folder: Path, *, uses_raft: bool) -> list[FrameInput]:
    """List the frames of a sequence that get a saliency map: those with a mask, if there are masks, and with a flow.

    Raises:
        InputError: The sequence has no flow images or, for RAFT, no next frame.
    """
    frames = list_annotated_frames(frame_folder)
    if uses_raft:
        next_frames = dict(pairwise(list_images(frame_folder)))
        inputs = [FrameInput(frame, next_frames[frame]) for frame in frames if frame in next_frames]
        if not inputs:
            raise InputError(f"{frame_folder}: has no next frame to estimate a flow; leave the sequence out")
        return inputs
    flow_images = list_flow_images(frame_folder)
    if not flow_images:
        raise InputError(
            f"{frame_folder}: has no folder Flow with flow images beside it; use flow=raft to estimate them"
        )
    return [FrameInput(*pair) for pair in pair_flow_images(frames, flow_images)]


class PublishedInference:
    """Computes saliency maps as the authors' code does, with PyTorch in float32.

    Args:
        model: Path of a checkpoint, or the name of a model.
        device: A device of PyTorch, or `auto`.
        uses_raft: Whether RAFT-small estimates the flow, for a dataset without flow images.
        max_pixels: Maximum number of pixels per image.
    """

    def __init__(
        self, model: str | Path, device: str = "auto", *, uses_raft: bool = False, max_pixels: int = MAX_PIXELS
    ):
        backend = TorchBackend(model, device)
        self._network, self._device = backend.network, backend.device
        self._raft = RAFTFlow(runtime=Runtime(device=device, precision="float")) if uses_raft else None
        self._max_pixels = max_pixels

    @torch.inference_mode()
    def __call__(self, files: FrameInput) -> NDArray[np.uint8]:
        """Return the saliency map of a frame, uint8 [H, W]."""
        frame, motion = (read_rgb(path, self._max_pixels) for path in files)
        flow_image = motion if self._raft is None else _estimate_flow_image(self._raft, frame, motion)
        # By default, cuDNN's convolutions round to 10 bits.
        with report_lack_of_memory(), torch.backends.cudnn.flags(enabled=True, allow_tf32=False):
            logits = self._network(self._normalize(frame), self._normalize(flow_image))
        logits = F.interpolate(logits, (frame.height, frame.width), mode="bilinear", align_corners=False)
        probability = logits.sigmoid()[0, 0].cpu().numpy()
        stretched = (probability - probability.min()) / (probability.max() - probability.min() + 1e-8)
        return np.asarray(stretched * 255, np.uint8)  # cut off, not rounded

    def _normalize(self, image: Image.Image) -> Tensor:
        """Return the network's input, float32 [1, 3, SIZE, SIZE]."""
        values = torch.from_numpy(stretch(image, (SIZE, SIZE))) / 255
        values = (values - torch.tensor(self._network.mean)) / torch.tensor(self._network.std)
        return values[None].permute(0, 3, 1, 2).to(self._device)


def _estimate_flow_image(raft: RAFTFlow, frame: Image.Image, next_frame: Image.Image) -> Image.Image:
    """Return a flow image in the colors of RAFT's own code, where the fastest pixel has full saturation."""
    flow = raft.estimate(np.array(frame), np.array(next_frame))
    max_speed = float(np.hypot(flow[..., 0], flow[..., 1]).max())
    return Image.fromarray(flow_to_image(flow, max_speed))
