"""The table of all weights. Their files and cards lie beside it, and are found only by `NetworkSpec.locate`."""

from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

BUNDLED_WEIGHTS = Path(__file__).parent
"""Folder of the weights in the package."""
HUB = "https://huggingface.co"
DEFAULT_MODEL = "isomer_dinov2"
"""The main network, unless a user names another."""
REMOVED_MODELS = ("isomer_efficientnet_lite0", "isomer_mobilenet_v2")
"""Main networks whose weights came with version 0.7.0. Their checkpoints still load from a file."""
FREE_LICENSES = ("Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "CC-BY-4.0", "CC0-1.0", "MIT")
"""Licenses of a model that are known to allow paid work."""

_APACHE = "Apache-2.0"


class HubFile(NamedTuple):
    """A file on the Hugging Face Hub that cannot change."""

    repository: str
    revision: str  # hash of the commit
    name: str
    size: int  # in bytes
    sha256: str

    @property
    def url(self) -> str:
        """Address for a browser."""
        return f"{HUB}/{self.repository}/resolve/{self.revision}/{self.name}"


@dataclass(frozen=True)
class NetworkSpec:
    """One set of weights.

    Attributes:
        name: Name of the weights and of their card.
        purpose: What the network does, for lists and messages.
        license: Terms of use, as an SPDX expression.
        files: Files in the package: an `.onnx` graph for each part; for PyTorch a `.safetensors` checkpoint, in which
            the graph then finds its weights; for OpenVINO an `_int8.xml` with its `.bin`.
        size: The network is made for inputs of about `size` x `size` pixels.
        precisions: Number formats in which it is accurate enough.
        quantized: Those of its ONNX files that can compute in 8-bit integers.
        float32_only: Those that are not accurate enough in any other format.
        open_shapes: Those whose inputs have so many shapes that one compiled network serves all.
        hub: Where the weights of its graph come from, if they are not in the package.
        caveat: What may limit commercial use although the license does not.
    """

    name: str
    purpose: str
    license: str
    files: tuple[str, ...]
    size: int
    precisions: tuple[str, ...] = ("float32",)
    quantized: tuple[str, ...] = ()
    float32_only: tuple[str, ...] = ()
    open_shapes: tuple[str, ...] = ()
    hub: HubFile | None = None
    caveat: str = ""

    @property
    def card(self) -> Path:
        """Description in Markdown: data, terms, recipe and limits."""
        return BUNDLED_WEIGHTS / f"{self.name}.md"

    def locate(self, ending: str) -> Path | None:
        """Return the path of the first file whose name has this ending, or None if there is none."""
        return next((BUNDLED_WEIGHTS / file for file in self.files if file.endswith(ending)), None)


def _name_files(prefix: str, *endings: str) -> tuple[str, ...]:
    return tuple(prefix + ending for ending in endings)


NETWORKS = {
    spec.name: spec
    for spec in (
        NetworkSpec(
            "isomer_dinov2",
            "finds the main object",
            _APACHE,
            _name_files("isomer_dinov2", "_fusion.onnx", ".safetensors"),
            384,
        ),
        NetworkSpec(
            "free_detail",
            "adds limbs and outlines",
            _APACHE,
            _name_files("free_detail", ".onnx", "_int8.xml", "_int8.bin"),
            256,
            ("float32", "int8"),
        ),
        NetworkSpec("edges", "draws hair and edges", _APACHE, ("edges.onnx",), 384),
        NetworkSpec(
            "dinov2",
            "describes what is seen",
            _APACHE,
            ("dinov2.onnx", "dinov2_salience.npy", "dinov2_hair.npy", "dinov2_heads.npy"),
            256,
            ("float32", "bfloat16", "int8"),
            quantized=("dinov2.onnx",),
        ),
        NetworkSpec(
            "sam2",
            "tracks a given object",
            _APACHE,
            _name_files(
                "sam2_", "encoder.onnx", "memory_encoder.onnx", "memory_attention.onnx", "decoder.onnx", "hair.npy"
            ),
            448,
            ("float32", "bfloat16", "int8"),
            quantized=("sam2_encoder.onnx", "sam2_memory_attention.onnx"),
            float32_only=("sam2_memory_encoder.onnx", "sam2_decoder.onnx"),
            # For the others, fixed shapes are faster.
            open_shapes=("sam2_decoder.onnx",),
        ),
        NetworkSpec(
            "detr",
            "finds and names objects",
            _APACHE,
            ("detr.onnx",),
            480,
            hub=HubFile(
                "facebook/detr-resnet-50",
                "1d5f47bd3bdd2c4bbfa585418ffe6da5028b4c0b",
                "model.safetensors",
                166_587_896,
                "830f5e2eeaada8c8c8281779dcc8ab12833972eb8514ed0a35be6c1d4420ad81",
            ),
        ),
        # In bfloat16 its flow would differ by 0.1 pixels.
        NetworkSpec(
            "raft_small",
            "estimates optical flow",
            "BSD-3-Clause",
            ("raft_small.onnx",),
            300,
            caveat="its training data is for research only",
        ),
    )
}
"""All weights by name."""
