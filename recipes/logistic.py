"""Logistic regression, by which one linear layer reads something from the features of a frozen network."""

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray

Values = NDArray[np.float32]


def fit(features: Values, targets: Values, steps: int, penalty: float) -> Values:
    """Return a weight for each channel of features [n, c], then the bias, for targets [n] in [0, 1].

    `penalty` weighs the squared weights of the standardized features.
    """
    mean, deviation = features.mean(0), features.std(0) + 1e-6
    inputs, truth = torch.from_numpy((features - mean) / deviation), torch.from_numpy(targets)
    weights = torch.zeros(len(mean) + 1, requires_grad=True)
    optimizer = torch.optim.LBFGS([weights], max_iter=steps, line_search_fn="strong_wolfe")

    def compute_loss() -> torch.Tensor:
        optimizer.zero_grad()
        loss = F.binary_cross_entropy_with_logits(inputs @ weights[:-1] + weights[-1], truth)
        loss = loss + penalty * weights[:-1].square().sum()
        loss.backward()  # type: ignore[no-untyped-call]
        return loss

    optimizer.step(compute_loss)  # type: ignore[no-untyped-call]
    slopes, bias = weights.detach().numpy()[:-1] / deviation, weights[-1].item()
    return np.append(slopes, bias - slopes @ mean).astype(np.float32)
