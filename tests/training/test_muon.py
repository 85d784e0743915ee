"""Muon against PyTorch's own optimizers."""

import copy

import pytest
import torch

from isomer.training.muon import Muon


def descend(create, shape, steps=3):
    """Return how far some random gradients move a parameter."""
    torch.manual_seed(0)
    start = torch.randn(shape)
    parameter = torch.nn.Parameter(start.clone())
    optimizer = create([parameter], lr=0.1, weight_decay=0.05)
    for _ in range(steps):
        parameter.grad = torch.randn(shape)
        optimizer.step()
    return (parameter - start).detach().flatten()


@pytest.mark.parametrize(("shape", "flat"), [((40, 16), (40, 16)), ((16, 4, 3, 3), (16, 36))])
def test_matrices_and_kernels_move_as_with_the_muon_of_pytorch(shape, flat):
    expected = descend(lambda *given, **rates: torch.optim.Muon(*given, **rates, adjust_lr_fn="match_rms_adamw"), flat)
    assert (descend(Muon, shape) - expected).norm() < 0.03 * expected.norm()  # which computes in bfloat16


@pytest.mark.parametrize("shape", [(32,), (32, 1, 3, 3), (1, 64)])
def test_biases_and_thin_matrices_move_as_with_adamw(shape):
    assert torch.equal(descend(Muon, shape), descend(torch.optim.AdamW, shape))


def test_it_goes_on_from_its_state():
    def step(layer, optimizer):
        optimizer.zero_grad()
        layer(torch.eye(16)).sin().sum().backward()
        optimizer.step()

    layer = torch.nn.Linear(16, 16)
    step(layer, optimizer := Muon(layer.parameters()))
    twin = copy.deepcopy(layer)
    resumed = Muon(twin.parameters())
    resumed.load_state_dict(copy.deepcopy(optimizer.state_dict()))
    step(layer, optimizer)
    step(twin, resumed)
    assert all(map(torch.equal, layer.parameters(), twin.parameters(), strict=False))
