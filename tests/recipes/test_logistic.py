"""The fit of one linear layer."""

import numpy as np

from isomer.masks import to_probability
from recipes.logistic import fit


def test_the_fit_finds_a_known_linear_rule_whatever_the_scale_of_the_features():
    features = np.float32(np.random.default_rng(0).normal((5, -1, 0), (10, 0.5, 1), (2000, 3)))
    rule = np.float32([0.1, -2, 0, 0.5])
    np.testing.assert_allclose(fit(features, to_probability(features @ rule[:3] + rule[3]), 60, 0), rule, atol=0.02)
