"""Converts SAM 2 to the four ONNX files behind `isomer.runtime.networks.sam2`.

    python -m recipes.sam2 facebook/sam2.1-hiera-tiny src/isomer/weights --images FOLDER

It needs the extras `export` and `int8` and the package `transformers`, whose layers these modules connect.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.export import Dim
from transformers import Sam2VideoModel

from isomer.media.images.resize import resize_image
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.recipes.sam2_parts import CELLS, Decoder, ImageEncoder, MemoryAttention, MemoryEncoder, load_published
from isomer.runtime.exporting.conversion import export_onnx, name_nodes, store_as_int8, write_onnx
from isomer.runtime.exporting.quantization import quantize
from isomer.runtime.network import Inputs
from isomer.runtime.networks.sam2 import MASK_SIDE, SIDE, SIDE_STEP, PointKind
from recipes.data_options import read_calibration_images

NOTICE = (
    "SAM 2.1 (facebook/sam2.1-hiera-tiny), Copyright Meta Platforms, Inc. and affiliates, Apache License 2.0. "
    "Changed by the Isomer developers: converted to ONNX in four parts, for any multiple of 224 x 224 pixels, "
    "with weights rounded to 8 bits."
)
"""Stored in the converted files, as section 4b of the license demands."""

_FLOAT = {"encoder": [r"(?!.*blocks\.).*"], "memory_attention": []}  # nodes that take little time


def _simulate_memories(sam: Sam2VideoModel, images: Sequence[Inputs]) -> Iterator[Inputs]:
    """Yield calibration inputs of the memory attention; the object of each image is whatever lies at its center."""
    encode = ImageEncoder(sam)
    memories, pointers, center = [], [], torch.tensor([(0.5, 0.5, PointKind.INSIDE), (0, 0, PointKind.NOTHING)])
    for inputs in images:
        fine, middle, coarse = encode(torch.from_numpy(inputs["image"]))
        logits, _, pointer, _ = Decoder(sam)(fine, middle, coarse, torch.zeros(MASK_SIDE, MASK_SIDE), center[None])
        mask = F.interpolate(logits, (SIDE, SIDE), mode="bilinear")[0, -1].sigmoid()
        memories.append(MemoryEncoder(sam)(coarse, mask))
        pointers.append(pointer[0, -1])
        recent = {"coarse": coarse, "memories": torch.stack(memories[-2:]), "pointers": torch.stack(pointers[-2:])}
        yield {name: values.numpy() for name, values in recent.items()} | {"ages": np.arange(len(memories[-2:]))}


@torch.no_grad()
def export_sam2(sam: Sam2VideoModel, folder: Path, images: Sequence[NDArray[np.uint8]] = ()) -> None:
    """Write the four ONNX files with 8-bit weights; with RGB images to calibrate on, two compute with them."""
    encoder_samples = [{"image": resize_image(image, (SIDE, SIDE))} for image in images]
    samples = {"encoder": encoder_samples, "memory_attention": list(_simulate_memories(sam, encoder_samples))}
    steps = Dim("steps", min=2, max=8)

    def write(name: str, part: nn.Module, outputs: str, grids: dict[str, Tensor], **lists: Tensor) -> None:
        sizes: list[dict[int, Any]] = [
            {n: side * SIDE_STEP // SIDE * steps for n, side in enumerate(grid.shape) if side % CELLS == 0}
            for grid in grids.values()
        ]
        sizes += [{0: Dim.DYNAMIC} | ({1: Dim.DYNAMIC} if values.ndim == 3 else {}) for values in lists.values()]
        if name == "decoder":
            sizes[2][0] = sizes[-1][0] = Dim("objects", min=1)
        model = export_onnx(part.eval(), grids | lists, sizes, *outputs.split()).model_proto
        if samples.get(name):
            name_nodes(model.graph)
            model = quantize(model, samples[name], _FLOAT[name], is_transformer=True)
        store_as_int8(model)
        model.doc_string = NOTICE
        write_onnx(model, folder / f"sam2_{name}.onnx")

    image = torch.zeros(SIDE, SIDE, 3, dtype=torch.uint8)
    fine, middle, coarse = (features.contiguous() for features in ImageEncoder(sam)(image))
    write("encoder", ImageEncoder(sam), "fine middle coarse", {"image": image})
    objects = coarse.repeat(2, 1, 1, 1)
    prompt = {"fine": fine, "middle": middle, "coarse": objects, "mask": torch.zeros(MASK_SIDE, MASK_SIDE)}
    write("decoder", Decoder(sam), "logits qualities pointers visibility", prompt, points=torch.zeros(2, 3, 3))
    write("memory_encoder", MemoryEncoder(sam), "memory", {"coarse": coarse, "mask": torch.zeros(SIDE, SIDE)})
    memories = {"memories": torch.zeros(3, CELLS**2, 64), "pointers": torch.zeros(3, 256), "ages": torch.arange(3)}
    write("memory_attention", MemoryAttention(sam), "features", {"coarse": coarse}, **memories)


def main() -> None:
    """Convert the weights."""
    parser = create_path_parser(__doc__)
    parser.add_argument("model", help="name on the Hugging Face Hub, or a folder with its files")
    parser.add_argument("out", type=Path, help="output folder")
    parser.add_argument("--images", type=Path, help="folder with images and masks, to compute in 8-bit integers")
    arguments = parser.parse_args()
    images = read_calibration_images(arguments.images)
    export_sam2(load_published(arguments.model), arguments.out, images)


if __name__ == "__main__":
    run_recipe(main)
