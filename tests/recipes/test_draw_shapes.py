"""Drawn shapes for training stand out from their background exactly where their masks say."""

import sys

import numpy as np

from isomer.media.images.files import read_gray, read_image, write_image
from recipes import draw_shapes


def test_a_mask_covers_what_was_drawn_over_the_photograph(tmp_path, monkeypatch):
    write_image(tmp_path / "wall.png", np.full((32, 48, 3), 7, np.uint8))
    monkeypatch.setattr(sys, "argv", ["draw_shapes", str(tmp_path), str(tmp_path / "out"), "--count", "12"])
    draw_shapes.main()
    pairs = [
        (read_image(path), read_gray(tmp_path / "out/masks" / path.name) > 0)
        for path in (tmp_path / "out/images").iterdir()
    ]
    on_the_wall = [(image, mask) for image, mask in pairs if (image[0, 0] == 7).all()]
    assert len(pairs) == 12 > len(on_the_wall) > 0
    for image, mask in on_the_wall:
        assert (image[~mask] == 7).all()
        assert (image[mask] != 7).any(axis=1).mean() > 0.95
