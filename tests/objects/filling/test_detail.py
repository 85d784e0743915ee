"""The detail network in the package, and the close-ups that it reads."""

import cv2
import numpy as np
import pytest
from optional_packages import needs_onnxruntime

from isomer import Segmenter
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.flow.correspondence import Correspondence
from isomer.objects.filling.close_ups import find_close_ups
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.filling.detail_inputs import KnownMap, read_motion
from isomer.runtime import Runtime


def iou(one, other):
    return (one & other).sum() / (one | other).sum()


def draw_figures(*columns):
    """Return an image of figures with thin limbs, their mask, and a map that has little more than their bodies."""
    mask = np.zeros((240, 640), np.uint8)
    for x in columns:
        cv2.ellipse(mask, (x, 110), (26, 50), 0, 0, 360, 1, -1)
        for end in (x - 40, 165), (x + 40, 165), (x - 42, 70), (x + 42, 70):
            cv2.line(mask, (x, 110), end, 1, 8)
    noise = cv2.blur(np.random.default_rng(0).normal(0, 30, (240, 640, 3)), (5, 5))
    image = (np.where(mask[..., None], (190, 60, 50), (90, 140, 100)) + noise).astype(np.uint8)
    return image, mask > 0, cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 7)


@pytest.fixture(scope="module")
def refiner():
    return DetailRefiner(224)


@pytest.mark.parametrize(
    ("precision", "backend"),
    [("int8", "auto"), ("float", "openvino"), pytest.param("float", "onnx", marks=needs_onnxruntime)],
)
def test_limbs_of_each_object_return(precision, backend):
    image, mask, rough = draw_figures(100, 500)
    refined = DetailRefiner(224, Runtime(backend, precision=precision))(image, rough)
    for half in np.s_[:, :320], np.s_[:, 320:]:
        assert iou(rough[half] > 0.5, mask[half]) < 0.85
        assert iou(refined[half] > 0.5, mask[half]) > 0.92


def test_an_object_that_the_map_lacks_is_not_added(refiner):
    image, rough = draw_figures(100, 500)[0], draw_figures(100)[2] * np.float32(0.9) + np.float32(0.1)
    before = rough.copy()
    assert np.array_equal(refiner(image, rough)[:, 200:], before[:, 200:])
    assert np.array_equal(rough, before)  # the next frames are interpolated from it


def test_the_rough_map_keeps_its_weight(refiner):
    image, _, rough = draw_figures(100)
    mixed = DetailRefiner(224, rough_weight=0.25)(image, rough)
    np.testing.assert_allclose(mixed, 0.25 * rough + 0.75 * refiner(image, rough), atol=1e-5)


def test_outlines_stay_in_place_in_a_large_frame(refiner):
    image, mask, rough = draw_figures(500)
    refined = refiner(cv2.resize(image, (3201, 1199)), cv2.resize(rough, (341, 128)))
    assert refined.size == pytest.approx(448**2, rel=0.01)
    assert iou(cv2.resize(refined, (640, 240)) > 0.5, mask) > 0.92


def test_the_last_result_is_read_along_the_flow_where_that_is_reliable(refiner):
    image, mask, rough = draw_figures(300)
    image = cv2.addWeighted(image, 0.15, draw_figures()[0], 0.85, 0)  # the limbs hardly show
    last, flow = draw_figures(340)[1].astype(np.float32), np.full((120, 320, 2), (20, 0), np.float32)

    def refine(flow, confidence):
        return refiner(
            image, rough, known=[KnownMap(last, Correspondence(flow, np.full((120, 320), confidence, np.float32)))]
        )

    alone = refiner(image, rough)
    assert np.array_equal(refine(flow, 0), alone)
    assert iou(refine(flow, 1) > 0.5, mask) > iou(alone > 0.5, mask) + 0.01 > iou(refine(0 * flow, 1) > 0.5, mask)


def test_the_colors_of_the_key_frames_tell_whose_a_limb_is_wherever_the_flow_leads():
    image, mask, rough = draw_figures(300)
    picture, key, _ = draw_figures(360)
    no_flow = Correspondence(np.zeros((120, 320, 2), np.float32), np.zeros((120, 320), np.float32))
    known, box = [KnownMap(key.astype(np.float32), no_flow, picture)] * 2, np.array([(0, 200 / 640), (1, 440 / 640)])
    ownership = read_motion(image[:, 200:440], rough, box, (), known)["keys"][-1]
    assert iou(ownership > 0, mask[::2, 200:440:2]) > 0.85


def test_a_badge_in_the_color_of_the_background_is_no_hole(refiner):
    image, mask = draw_figures()[0], np.zeros((240, 640), np.uint8)
    cv2.ellipse(cv2.circle(mask, (320, 60), 45, 1, -1), (320, 240), (130, 145), 0, 0, 360, 1, -1)
    badge = cv2.rectangle(cv2.line(np.zeros_like(mask), (300, 115), (320, 170), 1, 5), (300, 170), (340, 205), 1, -1)
    image[mask > badge] = 190, 60, 50
    assert refiner(image, cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 3))[badge > 0].min() > 0.9


@pytest.mark.parametrize("shape", [(1, 1), (2, 900), (900, 3), (17, 19)])
@pytest.mark.parametrize("window", [np.s_[:0], np.s_[:], np.s_[:1, :1], np.s_[-1:, -1:]])
def test_any_frame_and_map_give_probabilities(refiner, shape, window):
    rough = np.zeros((64, 96), np.float32)
    rough[window] = 1
    refined = refiner(np.zeros((*shape, 3), np.uint8), rough)
    assert (refined.shape, refined.dtype) == (shape, np.float32)
    assert 0 <= refined.min() <= refined.max() <= 1


@pytest.mark.parametrize(("columns", "count"), [((), 0), ((100, 200), 1), ((100, 500), 2), ((70, 230, 390, 550), 3)])
def test_neighbors_share_a_close_up_and_a_crowd_gets_three(columns, count):
    assert len(find_close_ups(draw_figures(*columns)[1])) == count


def test_a_row_of_dancers_is_divided_and_none_is_left_out():
    mask, covered = draw_figures(110, 210, 310, 410, 510)[1], np.zeros((240, 640), bool)
    for box in find_close_ups(mask):
        (top, left), (bottom, right) = np.rint(box * mask.shape).astype(int)
        covered[top:bottom, left:right] = True
        assert right - left < 250  # two dancers
    assert covered[mask].all()


def test_crumbs_near_an_object_cost_no_close_ups():
    mask = draw_figures(300)[1]
    mask[100:103, 215:218] = mask[20:23, 300:303] = True
    assert len(find_close_ups(mask)) == 1


@pytest.mark.heavy
def test_masks_of_a_video_become_more_exact():
    scene = draw_scene(np.random.default_rng(0), (428, 240))
    images, masks = zip(*map(scene.render, range(4)), strict=True)
    without, detailed = (
        iou(np.stack([frame.mask() for frame in segmenter(images)]), np.stack(masks) > 127)
        for segmenter in (Segmenter(size=192, tracking=0, detail=size) for size in (0, 224))
    )
    assert detailed > without + 0.01
