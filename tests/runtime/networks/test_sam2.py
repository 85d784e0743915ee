"""SAM 2 as it is converted, against the library that it comes from, and in both runtimes."""

from concurrent.futures import ThreadPoolExecutor

import cv2
import numpy as np
import pytest
from drawn_objects import BOXES, HEIGHT, WIDTH, render_boxes
from optional_packages import needs_onnxruntime

from isomer.masks import iou
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import MASK_SIDE, SIDE, PointKind, Sam2, load_sam2

FRAMES = list(render_boxes(BOXES, 20))


@pytest.mark.parametrize("runtime", ["openvino", pytest.param("onnx", marks=[pytest.mark.heavy, needs_onnxruntime])])
def test_the_object_of_one_frame_is_found_in_another(runtime):
    sam = Sam2(Runtime(runtime))
    (first, labels), (last, truth) = FRAMES[0], FRAMES[-1]
    memory = sam.memorize(sam.encode(first.image), (labels == 2) - np.float32(0.5))
    best_proposal = max(sam.decode(sam.attend(sam.encode(last.image), [memory])), key=lambda proposal: proposal.quality)
    assert best_proposal.is_visible
    assert iou(cv2.resize(best_proposal.logits, (WIDTH, HEIGHT)) > 0, truth == 2) > 0.9


@pytest.mark.heavy
def test_objects_in_a_batch_get_the_masks_that_they_get_alone():
    sam = load_sam2()
    (first, labels), (last, _) = FRAMES[0], FRAMES[-1]
    known, features = sam.encode(first.image), sam.encode(last.image)
    objects = [sam.attend(features, [sam.memorize(known, (labels == n) - np.float32(0.5))]) for n in (1, 2)]
    together, alone = sam.decode_batch(objects, [(), ()]), list(map(sam.decode, objects))
    assert iou(alone[0][1].logits > 0, alone[1][1].logits > 0) < 0.1
    for actual, expected in zip(together, alone, strict=True):
        np.testing.assert_allclose([p.logits for p in actual], [p.logits for p in expected], atol=1e-3)


def test_threads_can_share_a_network():
    sam = load_sam2()
    features = sam.encode(FRAMES[0][0].image)

    def decode(x):
        return sam.decode(features, [(x, 0.5, PointKind.INSIDE)])[0].logits

    positions = np.linspace(0.1, 0.9, 12)
    with ThreadPoolExecutor(4) as pool:
        np.testing.assert_array_equal(list(pool.map(decode, positions)), list(map(decode, positions)))


@pytest.mark.slow
def test_converted_modules_track_like_transformers():
    torch, transformers = pytest.importorskip("torch"), pytest.importorskip("transformers")
    from isomer.recipes import sam2_parts as parts

    torch.manual_seed(0)
    sam = transformers.Sam2VideoModel(parts.resize_config(transformers.Sam2VideoConfig())).eval().requires_grad_(False)
    for parameter in sam.parameters():
        parameter += 0.05 * torch.randn_like(parameter)  # many begin as 0
    sam.mask_decoder.pred_obj_score_head.proj_out.bias += 100  # the object is visible
    images = torch.tensor(np.stack([cv2.resize(FRAMES[n][0].image, (SIDE, SIDE)) for n in (0, 19)]))
    mask = torch.tensor(cv2.resize(FRAMES[0][1], (SIDE, SIDE)) == 2).float()

    video = (images / 255 - torch.tensor([0.485, 0.456, 0.406])) / torch.tensor([0.229, 0.224, 0.225])
    session = transformers.Sam2VideoInferenceSession(video.permute(0, 3, 1, 2), SIDE, SIDE, dtype=torch.float32)
    session.add_mask_inputs(session.obj_id_to_idx(1), 0, mask[None, None])
    session.obj_with_new_inputs = [1]
    sam(session, frame_idx=0)
    expected = sam(session, frame_idx=1).pred_masks[0, 0]

    first, (fine, middle, coarse) = map(parts.ImageEncoder(sam), images)
    memory, pointer = parts.MemoryEncoder(sam)(first[2], mask), session.get_output(0, 0, "object_pointer")
    coarse = parts.MemoryAttention(sam)(coarse, memory[None], pointer.view(1, -1), torch.tensor([0]))
    no_prompt = torch.zeros(MASK_SIDE, MASK_SIDE), torch.tensor([[[0.0, 0.0, PointKind.NOTHING]]])
    [logits], [qualities], _, _ = parts.Decoder(sam)(fine, middle, coarse, *no_prompt)
    assert (logits[1 + qualities[1:].argmax()] - expected).std() < 0.005 * expected.std()  # its memories are bfloat16


def test_a_memory_that_keeps_doubt_hardly_depends_on_the_side_to_which_a_doubtful_part_falls():
    sam, (frame, labels) = load_sam2(), FRAMES[0]
    features = sam.encode(frame.image)
    masks = [np.float32(np.select([labels == 1, labels == 2], [10, doubt], -10)) for doubt in (-0.1, 0.1)]

    def measure_change(keeps_doubt):
        without, with_part = (sam.memorize(features, mask, keeps_doubt=keeps_doubt).cells for mask in masks)
        return np.abs(without - with_part).mean()

    assert measure_change(True) < measure_change(False) / 5
