"""The errors of the edge network's alpha, weighted by how much people see them."""

import torch
import torch.nn.functional as F
from torch import Tensor

from isomer.runtime.networks.edges import SLOPE_UNIT
from recipes.edges.samples import Tiles, to_luma

_ROPE_WEIGHT = 8  # of a rope's pixels, beside that of all: they are so few that erasing them would cost nothing
_HOLE_WEIGHT = 3  # of alpha that is missing well inside an object, where people see it at once
_STRAY_MARGIN = 0.03  # by which alpha shall be below 0 far from the object, so that stronger colors do not lift it


def enlarge(outputs: Tensor, colors: Tensor) -> Tensor:
    """Return alpha at twice the size of the network's outputs, [B, 1, n, n]: it follows the detail of RGB's luma."""
    luma = to_luma(colors)
    detail = luma - F.interpolate(F.avg_pool2d(luma, 2), scale_factor=2, mode="bilinear")
    alpha, slope = F.interpolate(outputs.contiguous(), scale_factor=2, mode="bilinear").chunk(2, 1)
    enlarged: Tensor = alpha + SLOPE_UNIT * slope * detail
    return enlarged


def compute_errors(alpha: Tensor, tiles: Tiles, tile_weights: Tensor) -> Tensor:
    """Return the error of each alpha [B, 1, n, n] before clipping, and of its gradient, as [B]."""
    truth = tiles.alpha
    # Beyond 0 and 1 it is right where the truth is pure, and costs less where not: so hard edges can be steep.
    clipped = alpha.clamp(0, 1)
    excess = (alpha - clipped) * ~(((alpha < 0) & (truth < 0.01)) | ((alpha > 1) & (truth > 0.99)))
    error = clipped - truth
    weights = F.interpolate(tile_weights[None, None], size=alpha.shape[2:])
    area, weights = weights.sum(), weights * tiles.known
    is_soft = (truth > 0.03) & (truth < 0.97)  # these count twice, or the rare hair would lose against the plain sides
    # The square makes a doubtful pixel half transparent, which looks right in hair and like smoke anywhere else.
    total = ((error.abs() + tiles.hair * error.square() + 0.5 * excess.abs()) * (1 + is_soft) * weights).sum((1, 2, 3))
    total = total + 0.5 * (error.diff(dim=2).abs() * weights[:, :, 1:]).sum((1, 2, 3))
    total = total + 0.5 * (error.diff(dim=3).abs() * weights[..., 1:]).sum((1, 2, 3))
    return total / area


def measure_missing(alpha: Tensor, tiles: Tiles) -> Tensor:
    """Return the weighted alpha that each sample lacks in ropes and well inside of its object, as [B]."""
    emphasis = _ROPE_WEIGHT * tiles.ropes + _HOLE_WEIGHT * _find_far(tiles.alpha < 0.98)
    return ((tiles.alpha - alpha).relu() * emphasis * tiles.known).mean((1, 2, 3))


def measure_stray(alpha: Tensor, tiles: Tiles) -> Tensor:
    """Return the alpha of each sample where neither the object nor its map accounts for any, as [B]: streaks."""
    is_empty = _find_far(tiles.alpha > 0.02) * (F.interpolate(tiles.rough, scale_factor=2) < 0.5) * tiles.known
    return ((alpha + _STRAY_MARGIN).relu() * is_empty).mean((1, 2, 3))


def _find_far(is_marked: Tensor) -> Tensor:
    """Return 1 where no pixel within about two cells is marked."""
    far: Tensor = F.interpolate(1 - F.max_pool2d(F.max_pool2d(is_marked.to(torch.float32), 4), 3, 1, 1), scale_factor=4)
    return far
