import cv2
import numpy as np

from isomer.media import Frame
from isomer.objects.frame_maps import FrameMaps
from isomer.pipeline.frames.still_frames import settle_maps

SCENE = cv2.resize(np.random.default_rng(0).integers(40, 200, (9, 16, 3), np.uint8), (160, 90))


def sources_of_maps(images: list[np.ndarray]) -> list[int]:
    """Return for each image the number, from 1, of the image whose map it gets; 0 for an empty map."""
    maps = (np.full((4, 4), index + 1, np.uint8) for index in range(len(images)))
    frames = (FrameMaps(Frame(0, image, 0, ""), one, one, None) for image, one in zip(images, maps, strict=True))
    return [int(max(result.values.max(), result.main_values.max())) for result in settle_maps(frames)]


def test_flat_frames_have_no_object_and_dim_ones_keep_theirs() -> None:
    black, white, blue = (np.full_like(SCENE, color) for color in (0, 255, (0, 0, 200)))
    assert sources_of_maps([black, SCENE, white, SCENE // 8, SCENE // 64, blue]) == [0, 2, 0, 4, 0, 0]


def test_repeated_frames_keep_their_map_until_anything_changes() -> None:
    noisy = SCENE - 2 + np.random.default_rng(0).integers(0, 5, SCENE.shape, np.uint8)
    touched = SCENE.copy()
    touched[41:44, 41:44] = 255
    assert sources_of_maps([SCENE, SCENE.copy(), noisy, touched, touched]) == [1, 1, 1, 4, 4]
    assert sources_of_maps([SCENE + np.uint8(2 * step) for step in range(5)]) == [1, 1, 3, 3, 5]
