"""Network that estimates alpha in a tile on the outline of a rough probability map."""

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.media.images.yuv import LUMA
from isomer.runtime.networks.edges import TILE
from isomer.runtime.networks.hair import UNKNOWN_HAIR

_WIDTHS = (16, 24, 32, 48)  # channels at strides 2, 4, 8 and 16
_EMBEDDING = 8  # channels by which places are compared, and those that they take from similar ones
_REACH = 6  # pixels after which the weight of a side's color has fallen to 1 / e; a vote reaches twice as far
_NOISE = 0.003  # squared difference of colors in [0, 1] below which it does not tell the sides apart


class EdgeNetwork(nn.Module):
    """A U-Net with two steps of classic matting, whose products and quotients so few layers would not learn.

    Each place takes the votes of similar places of the tile (Chen et al., "KNN matting", CVPR 2012). And the network
    picks pure places of both sides, between whose colors alpha is a linear function.

    No layer has the size of the tile: blocks of 2 x 2 pixels are channels, which processors take eight at a time.
    """

    def __init__(self) -> None:
        super().__init__()
        half, quarter, eighth, sixteenth = _WIDTHS
        self.stem = _convolution(4, half, 4, 2)
        self.read_last, self.keep = nn.Conv2d(3, half, 4, 2, 1, bias=False), nn.Conv2d(half, 4, 1)
        self.read_hair, self.recall_hair = (nn.Conv2d(1, half, size, size, bias=False) for size in (2, 4))
        self.down4 = _convolution(half, quarter, 3, 2)
        self.down8 = nn.Sequential(_convolution(quarter, eighth, 3, 2), _convolution(eighth, eighth))
        self.down16 = nn.Sequential(_convolution(eighth, sixteenth, 3, 2), _convolution(sixteenth, sixteenth))
        self.context8 = _Residual(eighth)
        self.context16 = nn.Sequential(_Residual(sixteenth), _Residual(sixteenth))
        self.narrow16 = _convolution(sixteenth, eighth, 1)
        self.up8 = _convolution(eighth, quarter)
        self.embed, self.embed_color = nn.Conv2d(quarter, _EMBEDDING, 1), nn.Conv2d(4, _EMBEDDING, 1, bias=False)
        self.vote, self.vote_weight = nn.Conv2d(quarter, _EMBEDDING, 1), nn.Conv2d(quarter, 1, 1)
        self.read_votes = nn.Conv2d(_EMBEDDING, quarter, 1, bias=False)
        self.up4 = _convolution(quarter, half)
        self.purity = nn.Conv2d(half, 2, 1)
        self.read_line, self.read_stem = nn.Conv2d(8, half, 1, bias=False), nn.Conv2d(half, half, 1)
        self.output, self.gain = nn.Conv2d(half, 8, 3, padding=1), nn.Conv2d(half, 8, 1)
        self.hairy = nn.Conv2d(half, half + 8, 1)  # what changes in the features and in the gain where there is hair
        for layer in self.output, self.gain, self.read_last, self.keep, self.read_hair, self.recall_hair, self.hairy:
            nn.init.zeros_(layer.weight)
        self.hairy.bias = nn.Parameter(torch.zeros(half + 8))
        self.gain.bias = nn.Parameter(torch.full((8,), 0.4))
        self.keep.bias = nn.Parameter(torch.full((4,), -2.0))
        for name, values in _create_constants().items():
            self.register_buffer(name, values, persistent=False)

    def forward(self, tiles: Tensor, last: Tensor, hair: Tensor) -> Tensor:
        """Return alpha before it is clipped, and its slope by luma in [0, 1]: [B, 2, TILE, TILE].

        The tiles are uint8 [B, TILE, TILE, 4]: RGB and 255 times the rough probability. `last`, uint8
        [B, TILE, TILE, 2], has the alpha of the frame before along the flow, and the trust in it: 0 without one.
        `hair`, uint8 [B, TILE, TILE, 1], is 255 times the probability of hair or fur there.
        """
        inputs = (tiles.float() / 255 - 0.5).permute(0, 3, 1, 2)
        blocks = F.conv2d(inputs, self.get_buffer("to_blocks"), stride=2)
        small = F.conv2d(blocks, self.get_buffer("to_means"), stride=2)
        before, trust = torch.split((last.float() / 255).permute(0, 3, 1, 2), [1, 1], 1)
        known = torch.cat([before - 0.5, before - 0.5 - inputs[:, 3:], torch.ones_like(trust)], 1)
        hair = ((hair.float() - UNKNOWN_HAIR) / 64).permute(0, 3, 1, 2)
        x2 = self.stem(inputs) + self.read_last(known * trust) + self.read_hair(hair)
        x4 = self.down4(x2)
        x8 = self.down8(x4)
        x8 = self.up8(self.context8(x8 + _double(self.narrow16(self.context16(self.down16(x8))))))
        x4 = self.up4(x4 + _double(x8) + self.read_votes(self._collect_votes(x4, x8, small)))
        x4 = x4 + self.recall_hair(hair)
        line = self._apply_line(self._fit_line(x4, small), blocks)
        x2 = F.relu(self.read_line(line) + self.read_stem(x2) + _double(x4))
        change, more_gain = torch.split(self.hairy(x2) * F.avg_pool2d(hair, 2), [x2.shape[1], 8], 1)
        x2 = x2 + change
        rough = F.conv2d(blocks, self.get_buffer("to_rough"), self.get_buffer("half_alpha"))
        alpha, slope = torch.split(
            F.pixel_shuffle(self.output(x2) + (self.gain(x2) + more_gain) * line + rough, 2), [1, 1], 1
        )
        keep = trust * F.pixel_shuffle(torch.sigmoid(self.keep(x2)), 2)
        return torch.cat([alpha + keep * (before - alpha.clamp(0, 1)), slope], 1)

    def _collect_votes(self, x4: Tensor, x8: Tensor, small: Tensor) -> Tensor:
        """Return for each cell of stride 4 the mean vote of similar and near cells of stride 8."""
        embedding = self.embed(x4) + self.embed_color(16 * small)
        keys = F.avg_pool2d(embedding, 2).flatten(2)
        votes = (self.vote(x8) + 4 * F.avg_pool2d(small[:, 3:], 2)).flatten(2)
        # Minus half the squared distance, up to what is the same for all keys.
        weights = self.vote_weight(x8).flatten(2) - 0.5 * keys.square().sum(1, keepdim=True)
        logits = embedding.flatten(2).mT @ keys + weights + self.get_buffer("nearness")
        return torch.bmm(logits.softmax(2), votes.mT).reshape(-1, TILE // 4, TILE // 4, _EMBEDDING).permute(0, 3, 1, 2)

    def _fit_line(self, x4: Tensor, small: Tensor) -> Tensor:
        """Return alpha - 0.5 as a function of color: slopes of RGB, offset, and the slope by luma, [B, 8, ...]."""
        colors, rough = torch.split(small.flatten(2), [3, 1], 1)
        weights = torch.sigmoid(self.purity(x4).flatten(2) + 8 * torch.cat([rough, -rough], 1) - 4) + 1e-5
        sums = torch.cat([weights[:, :1] * colors, weights[:, 1:] * colors, weights], 1) @ self.get_buffer("spread")
        front, back, front_weight, back_weight = torch.split(sums, [3, 3, 1, 1], 1)
        front, back = front / front_weight, back / back_weight
        difference = front - back
        direction = difference / (difference.square().sum(1, keepdim=True) + _NOISE)
        offset = -0.5 * (direction * (front + back)).sum(1, keepdim=True)
        luma = (difference * self.get_buffer("luma")).sum(1, keepdim=True)
        slope = luma / (luma.square() + _NOISE)
        return torch.cat([direction, offset, *[slope / 4] * 4], 1).reshape(-1, 8, TILE // 4, TILE // 4)

    def _apply_line(self, line: Tensor, blocks: Tensor) -> Tensor:
        """Return its value at the four pixels of each block, then a quarter of its slope by luma four times."""
        line = _double(line)
        products = blocks * F.conv2d(line, self.get_buffer("to_directions"))
        values = F.conv2d(products, self.get_buffer("to_sums")) + F.conv2d(line, self.get_buffer("to_offsets"))
        return values.clamp(-1.5, 1.5)


class _Residual(nn.Module):
    """Two convolutions that add to their input, at first nothing. At coarse strides they cost little time."""

    def __init__(self, width: int) -> None:
        super().__init__()
        self.first, self.second = _convolution(width, width), nn.Conv2d(width, width, 3, padding=1, bias=False)
        nn.init.zeros_(self.second.weight)

    def forward(self, x: Tensor) -> Tensor:
        total: Tensor = x + self.second(self.first(x))
        return total


def _create_constants() -> dict[str, Tensor]:
    """Return fixed matrices, and kernels that rearrange channels: runtimes have no faster way for that."""
    pixels, is_color = torch.eye(4), torch.tensor([1.0, 1, 1, 0])  # a block has four pixels of four channels each
    to_offsets = torch.eye(8)
    to_offsets[:4] = to_offsets[3].clone()
    matrices = {
        "to_directions": F.pad(torch.diag(is_color).repeat(4, 1), (0, 4)),
        "to_sums": F.pad(torch.kron(pixels, is_color[None]), (0, 0, 0, 4)),
        "to_offsets": to_offsets,
        "to_rough": F.pad(torch.kron(pixels, 1 - is_color[None]), (0, 0, 0, 4)),
    }
    return {name: matrix[..., None, None] for name, matrix in matrices.items()} | {
        "to_blocks": torch.eye(16).reshape(16, 2, 2, 4).permute(0, 3, 1, 2).contiguous(),
        "to_means": torch.eye(4).repeat(1, 4)[..., None, None].repeat(1, 1, 2, 2) / 16,
        "half_alpha": torch.tensor([0.5] * 4 + [0.0] * 4),
        "luma": torch.tensor(LUMA)[:, None],
        "nearness": -_distances(TILE // 4, TILE // 8) / (2 * _REACH),
        "spread": torch.exp(-_distances(TILE // 4, TILE // 4) / _REACH),
    }


def _convolution(inputs: int, outputs: int, kernel: int = 3, stride: int = 1) -> nn.Module:
    convolution = nn.Conv2d(inputs, outputs, kernel, stride, (kernel - 1) // 2, bias=False)
    return nn.Sequential(convolution, nn.BatchNorm2d(outputs), nn.ReLU())


def _double(x: Tensor) -> Tensor:
    doubled: Tensor = F.interpolate(x, scale_factor=2, mode="bilinear")
    return doubled


def _distances(first: int, second: int) -> Tensor:
    """Return the distances in pixels between the cells of two grids over a tile, [first², second²]."""
    one, other = ((torch.arange(cells) + 0.5) * TILE / cells for cells in (first, second))
    return torch.cdist(torch.cartesian_prod(one, one), torch.cartesian_prod(other, other))
