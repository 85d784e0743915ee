import numpy as np
import pytest

from isomer.media.images.tiles import find_tiles, max_pool

SHAPES = [(1, 1), (3, 40), (64, 64), (203, 317)]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("dtype", [np.uint8, np.float32])
def test_tiles_copy_the_pixels_of_a_mask_and_few_others(shape: tuple[int, int], dtype: type) -> None:
    rng = np.random.default_rng(0)
    image = rng.integers(1, 256, (*shape, 3)).astype(dtype)
    mask = (rng.random(shape) < 0.01).view(np.uint8)
    mask[-1, -1] = 1
    copy = np.zeros_like(image)
    for tiles in find_tiles(mask, 8):
        tiles.put(copy, tiles.take(image))
    is_copied = copy.any(2)
    assert is_copied[mask > 0].all()
    assert is_copied.sum() <= 64 * mask.sum()
    assert np.array_equal(copy[is_copied], image[is_copied])


def test_a_grid_is_sampled_at_the_positions_of_the_pixels() -> None:
    """A grid that holds the coordinates of its cells' centers gives those of the pixels."""
    rows, columns = np.indices((18, 26), np.float32)
    grid = np.dstack([50 + 10 * columns + 4.5, 30 + 10 * rows + 4.5])
    mask = np.zeros((240, 320), np.uint8)
    mask[45:195, 65:295] = 1
    batches = list(find_tiles(mask, 7))
    assert len(batches) > 1
    for tiles in batches:
        positions = [tiles.take(np.ascontiguousarray(axis)) for axis in np.indices(mask.shape, np.float32)[::-1]]
        np.testing.assert_allclose(tiles.sample(grid, np.s_[30:210, 50:310]), positions, atol=0.2)


@pytest.mark.parametrize("shape", SHAPES)
def test_pooling_returns_the_largest_value_of_each_tile(shape: tuple[int, int]) -> None:
    values = np.random.default_rng(0).integers(0, 256, shape, dtype=np.uint8)
    expected = [[np.max(values[y : y + 5, x : x + 5]) for x in range(0, shape[1], 5)] for y in range(0, shape[0], 5)]
    assert max_pool(values, 5).tolist() == expected
