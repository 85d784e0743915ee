"""RAFT-small in PyTorch, and its conversion to the ONNX file that `isomer.flow.RAFTFlow` runs.

    python -m recipes.raft raft_small.safetensors raft_small.onnx

RAFT (Teed & Deng, ECCV 2020) refines optical flow iteratively, from the correlations of all pairs of cells. Layers have
the names of the published weights, except those of the recurrent unit; see `_ConvGRU`.
"""

import math
from pathlib import Path
from typing import NamedTuple

import torch
import torch.nn.functional as F
from safetensors.torch import load_file
from torch import Tensor, nn
from torch.export import Dim

from isomer.errors import InputError
from isomer.model.onnx_tensors import read_onnx_tensors
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.exporting.conversion import export_onnx, remove_debug_info, write_onnx
from isomer.weights import BUNDLED_WEIGHTS

STRIDE = 8
"""Height and width of a cell in pixels; features and flow are computed on a grid of cells."""

_HIDDEN, _CONTEXT, _FEATURES, _MOTION = 96, 64, 128, 82  # channels
_LEVELS, _RADIUS = 4, 3  # of the correlation pyramid, and of the window in it, in cells


class PairFeatures(NamedTuple):
    """Features of two images, computed once and used in every iteration."""

    # correlations of each cell of the source with all cells of the target, [B, h w, N]; see `_correlate`
    correlations: Tensor
    context: Tensor  # contribution of the source to the recurrent unit, [B, 288, h, w]


class RAFTSmall(nn.Module):
    """Optical flow from one image to another, both RGB [B, 3, H, W] in [0, 255], of any real type.

    H and W are multiples of 8 and at least 64; the grid of cells is [h, w] = [H / 8, W / 8].
    """

    def __init__(self) -> None:
        super().__init__()
        self.fnet = _Encoder(_FEATURES, norm=True)
        self.cnet = _Encoder(_HIDDEN + _CONTEXT, norm=False)
        self.update_block = _UpdateBlock()

    def forward(self, source: Tensor, target: Tensor, iterations: int = 12) -> Tensor:
        """Return the flow [B, 2, H, W], (x, y) in pixels: pixel p of `source` moves to p + flow(p) in `target`."""
        pair, flow, hidden = self.begin(source, target)
        for _ in range(iterations):
            flow, hidden = self.step(pair, flow, hidden)
        return upsample_flow(flow)

    def begin(self, source: Tensor, target: Tensor) -> tuple[PairFeatures, Tensor, Tensor]:
        """Return the features, the initial flow of 0 [B, 2, h, w] and the initial hidden state [B, 96, h, w]."""
        source, target = (2 * (image / 255) - 1 for image in (source, target))
        hidden, context = torch.split(self.cnet(source), [_HIDDEN, _CONTEXT], 1)
        correlations = _correlate(self.fnet(source), self.fnet(target))
        pair = PairFeatures(correlations, self.update_block.gru.context(context.relu()))
        return pair, torch.zeros_like(hidden[:, :2]), hidden.tanh()

    def step(self, pair: PairFeatures, flow: Tensor, hidden: Tensor) -> tuple[Tensor, Tensor]:
        """Run one iteration; return the refined flow, in cells, and the next hidden state."""
        change, hidden = self.update_block(hidden, pair.context, _look_up(pair.correlations, flow), flow)
        return flow + change, hidden


def upsample_flow(flow: Tensor) -> Tensor:
    """Convert a flow in cells, [B, 2, h, w], to pixels, [B, 2, 8 h, 8 w]."""
    size = STRIDE * flow.shape[2], STRIDE * flow.shape[3]
    return STRIDE * F.interpolate(flow, size=size, mode="bilinear", align_corners=True)


def load_raft(path: str | Path = BUNDLED_WEIGHTS / "raft_small.onnx") -> RAFTSmall:
    """Read the network, in evaluation mode, from the published `.safetensors` or the `.onnx` file in the package."""
    path = Path(path)
    network = RAFTSmall()
    try:
        if path.suffix == ".onnx":
            stored = {name: torch.tensor(values) for name, values in read_onnx_tensors(path).items()}
        else:
            stored = _merge_gates(load_file(path))
        network.load_state_dict({name: stored[name] for name in network.state_dict()})
    except Exception as error:  # a damaged file may raise anything
        raise InputError(f"{path}: no readable weights of RAFT-small; check the path") from error
    return network.eval()


def _merge_gates(published: dict[str, Tensor]) -> dict[str, Tensor]:
    """Convert the published layers of the recurrent unit, one per gate, to those of `_ConvGRU`, one per input."""
    others = {name: tensor for name, tensor in published.items() if ".gru." not in name}
    layers = [f"update_block.gru.conv{gate}" for gate in "zrq"]
    weight = torch.cat([published[f"{layer}.weight"] for layer in layers])
    hidden, context, motion = torch.split(weight, [_HIDDEN, _CONTEXT, _MOTION], 1)
    gates, candidate = torch.split(torch.cat((hidden, motion), 1), [2 * _HIDDEN, _HIDDEN])
    return others | {
        "update_block.gru.context.weight": context,
        "update_block.gru.context.bias": torch.cat([published[f"{layer}.bias"] for layer in layers]),
        "update_block.gru.gates.weight": gates,
        "update_block.gru.candidate.weight": candidate,
    }


def _conv(inputs: int, outputs: int, kernel: int, stride: int = 1, bias: bool = True) -> nn.Conv2d:
    return nn.Conv2d(inputs, outputs, kernel, stride, padding=kernel // 2, bias=bias)


class _InstanceNorm(nn.Module):
    def forward(self, x: Tensor) -> Tensor:
        return F.instance_norm(x)


class _Encoder(nn.Module):
    """A residual network from [B, 3, H, W] to [B, outputs, h, w]."""

    def __init__(self, outputs: int, norm: bool):
        super().__init__()
        self.norm: nn.Module = _InstanceNorm() if norm else nn.Identity()
        self.conv1 = _conv(3, 32, 7, 2)
        self.layer1 = nn.Sequential(_Bottleneck(32, 32, 1, self.norm), _Bottleneck(32, 32, 1, self.norm))
        self.layer2 = nn.Sequential(_Bottleneck(32, 64, 2, self.norm), _Bottleneck(64, 64, 1, self.norm))
        self.layer3 = nn.Sequential(_Bottleneck(64, 96, 2, self.norm), _Bottleneck(96, 96, 1, self.norm))
        self.conv2 = _conv(96, outputs, 1)

    def forward(self, image: Tensor) -> Tensor:
        x = F.relu(self.norm(self.conv1(image)))
        features: Tensor = self.conv2(self.layer3(self.layer2(self.layer1(x))))
        return features


class _Bottleneck(nn.Module):
    def __init__(self, inputs: int, outputs: int, stride: int, norm: nn.Module):
        super().__init__()
        self.norm = norm
        self.conv1 = _conv(inputs, outputs // 4, 1)
        self.conv2 = _conv(outputs // 4, outputs // 4, 3, stride)
        self.conv3 = _conv(outputs // 4, outputs, 1)
        self.downsample = nn.Sequential(_conv(inputs, outputs, 1, stride), norm) if stride > 1 else nn.Identity()

    def forward(self, x: Tensor) -> Tensor:
        z = F.relu(self.norm(self.conv1(x)))
        z = F.relu(self.norm(self.conv2(z)))
        z = F.relu(self.norm(self.conv3(z)))
        return F.relu(self.downsample(x) + z)


class _UpdateBlock(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.encoder = _MotionEncoder()
        self.gru = _ConvGRU()
        self.flow_head = _FlowHead()

    def forward(self, hidden: Tensor, context: Tensor, correlations: Tensor, flow: Tensor) -> tuple[Tensor, Tensor]:
        """Return the change of the flow and the next hidden state."""
        hidden = self.gru(hidden, context, self.encoder(correlations, flow))
        return self.flow_head(hidden), hidden


class _MotionEncoder(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.convc1 = _conv(_LEVELS * (2 * _RADIUS + 1) ** 2, 96, 1)
        self.convf1 = _conv(2, 64, 7)
        self.convf2 = _conv(64, 32, 3)
        self.conv = _conv(96 + 32, _MOTION - 2, 3)

    def forward(self, correlations: Tensor, flow: Tensor) -> Tensor:
        matches = F.relu(self.convc1(correlations))
        motion = F.relu(self.convf2(F.relu(self.convf1(flow))))
        return torch.cat((F.relu(self.conv(torch.cat((matches, motion), 1))), flow), 1)


class _ConvGRU(nn.Module):
    """Convolutional gated recurrent unit for hidden state, context and motion.

    The context is the same in every iteration, so its contribution to the gates and the candidate has a separate layer,
    which runs once.
    """

    def __init__(self) -> None:
        super().__init__()
        self.context = _conv(_CONTEXT, 3 * _HIDDEN, 3)
        self.gates = _conv(_HIDDEN + _MOTION, 2 * _HIDDEN, 3, bias=False)
        self.candidate = _conv(_HIDDEN + _MOTION, _HIDDEN, 3, bias=False)

    def forward(self, hidden: Tensor, context: Tensor, motion: Tensor) -> Tensor:
        gate_context, candidate_context = torch.split(context, [2 * _HIDDEN, _HIDDEN], 1)
        update, reset = (self.gates(torch.cat((hidden, motion), 1)) + gate_context).sigmoid().chunk(2, 1)
        candidate = (self.candidate(torch.cat((reset * hidden, motion), 1)) + candidate_context).tanh()
        state: Tensor = hidden + update * (candidate - hidden)
        return state


class _FlowHead(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.conv1 = _conv(_HIDDEN, 128, 3)
        self.conv2 = _conv(128, 2, 3)

    def forward(self, hidden: Tensor) -> Tensor:
        change: Tensor = self.conv2(F.relu(self.conv1(hidden)))
        return change


def _correlate(source: Tensor, target: Tensor) -> Tensor:
    """Return the correlations of each cell of `source` with all cells of `target`, at four resolutions.

    Returns:
        [B, h w, N]: the correlations with single cells, then with means over 2 x 2, 4 x 4 and 8 x 8 cells. Each level
        is flattened with a border of zeros.
    """
    levels = []
    for level in range(_LEVELS):
        if level:
            target = F.avg_pool2d(target, 2)  # the mean of correlations is the correlation with the mean
        levels.append(F.pad(target, (1, 1, 1, 1)).flatten(2))
    return source.flatten(2).transpose(1, 2) / math.sqrt(_FEATURES) @ torch.cat(levels, 2)


def _look_up(correlations: Tensor, flow: Tensor) -> Tensor:
    """Return the correlations in a window of 7 x 7 points around the target of the flow, at each level.

    Values are interpolated bilinearly. The points are whole cells apart, so that all have the same weights, and the
    window needs 8 x 8 cells.

    Returns:
        [B, 196, h, w], by level, column and row of the window.
    """
    batch, _, height, width = flow.shape
    device = flow.device
    scales = 2 ** torch.arange(_LEVELS, device=device)
    heights, widths = height // scales, width // scales
    x = (flow[:, 0] + torch.arange(width, device=device)).reshape(batch, -1, 1) / scales
    y = (flow[:, 1] + torch.arange(height, device=device)[:, None]).reshape(batch, -1, 1) / scales
    left, top = x.floor(), y.floor()
    offsets = torch.arange(-_RADIUS, _RADIUS + 2, device=device)
    # Cells outside the image are those of the border, 0.
    columns = (left.long()[..., None] + offsets).clamp(min=-1).minimum(widths[:, None]) + 1
    rows = (top.long()[..., None] + offsets).clamp(min=-1).minimum(heights[:, None]) + 1

    sizes = (heights + 2) * (widths + 2)
    cells = torch.arange(batch * height * width, device=device).reshape(batch, -1, 1, 1)
    starts = cells * correlations.shape[2] + (sizes.cumsum(0) - sizes)[:, None]
    positions = (starts + columns)[..., None] + ((widths + 2)[:, None] * rows)[..., None, :]
    values = correlations.flatten().index_select(0, positions.flatten()).reshape(positions.shape)

    right, below = (x - left)[..., None, None], (y - top)[..., None, None]
    values = values[:, :, :, :-1] + right * (values[:, :, :, 1:] - values[:, :, :, :-1])
    values = values[..., :-1] + below * (values[..., 1:] - values[..., :-1])
    return values.flatten(2).transpose(1, 2).reshape(batch, -1, height, width)


class _Uint8RAFT(RAFTSmall):
    """RAFT-small for one pair of uint8 images, with the number of iterations as an input."""

    def forward(self, source: Tensor, target: Tensor, iterations: Tensor) -> Tensor:  # type: ignore[override]
        """Return the flow, float32 [1, H, W, 2], between images, uint8 [1, H, W, 3], after int64 [] iterations."""
        images = (image.permute(0, 3, 1, 2).contiguous() for image in (source, target))
        pair, flow, hidden = self.begin(*images)

        def is_unfinished(done: Tensor, flow: Tensor, hidden: Tensor) -> Tensor:
            return done < iterations

        def step(done: Tensor, flow: Tensor, hidden: Tensor) -> tuple[Tensor, Tensor, Tensor]:
            return done + 1, *self.step(pair, flow, hidden)

        start = torch.zeros((), dtype=torch.int64), flow, hidden
        _, flow, _ = torch.while_loop(is_unfinished, step, start)  # type: ignore[no-untyped-call]
        return upsample_flow(flow).permute(0, 2, 3, 1)


def export_raft(network: RAFTSmall, path: str | Path) -> None:
    """Write the network as an ONNX file for images whose sides are multiples of 8, from 64.

    Inputs are `source` and `target`, uint8 RGB [1, H, W, 3], and `iterations`, int64 []; the output is `flow`, float32
    [1, H, W, 2]. Weights are stored as float32: with float16, the flow of single pixels changes by 0.04.
    """
    from onnx_ir.passes.common import RemoveUnusedNodesPass

    module = _Uint8RAFT().eval()
    module.load_state_dict(network.state_dict())
    source, target = torch.zeros(2, 1, 10 * STRIDE, 12 * STRIDE, 3, dtype=torch.uint8)
    sides = {1 + i: STRIDE * Dim(name, min=8, max=512) for i, name in enumerate(("rows", "columns"))}
    inputs = {"source": source, "target": target, "iterations": torch.tensor(12)}
    program = export_onnx(module, inputs, (sides, sides, {}), "flow")
    RemoveUnusedNodesPass()(program.model)
    model = program.model_proto
    remove_debug_info(model.graph)
    write_onnx(model, path)


def main() -> None:
    """Convert the published weights."""
    arguments = create_path_parser(__doc__, weights="published weights, .safetensors", out="ONNX file").parse_args()
    export_raft(load_raft(arguments.weights), arguments.out)


if __name__ == "__main__":
    run_recipe(main)
