"""Large frames wait for their maps outside the memory."""

import math
import tempfile
import tracemalloc
from contextlib import closing, contextmanager
from pathlib import Path

import cv2
import numpy as np
import pytest
from stand_ins.disks import fill_disk, record_temporary_files
from stand_ins.limits import set_limits
from stand_ins.work import record_parked_sizes

from isomer import Segmenter
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.media import Frame
from isomer.media.images.decoded import YUVImage
from isomer.media.images.yuv import Coding, to_planes
from isomer.pipeline.frames.parking import FrameParking

IMAGE, MASK = draw_scene(np.random.default_rng(0), (428, 240)).render(0)


def enlarge(image, index):
    return np.roll(cv2.resize(image, (2800, 1570)), index, 1)


@pytest.mark.heavy
def test_large_frames_come_back_unchanged_and_few_stay_in_memory():
    segmenter = Segmenter(quality="fast", edges="map")
    tracemalloc.start()
    for frame in segmenter(enlarge(IMAGE, index) for index in range(20)):
        assert np.array_equal(frame.image, enlarge(IMAGE, frame.index))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert np.mean(frame.mask() == (enlarge(MASK, 19) > 127)) > 0.97
    assert peak < 16 * frame.image.nbytes  # 19 frames wait


def test_a_full_disk_changes_no_result():

    segmenter, images = Segmenter(quality="fast", edges="map"), [enlarge(IMAGE, index) for index in range(2)]
    expected = [frame.probability for frame in segmenter(images)]
    fill_disk("temporary files")
    assert np.array_equal([frame.probability for frame in segmenter(images)], expected)


@contextmanager
def limit(name, value):
    resource = pytest.importorskip("resource")
    before = resource.getrlimit(getattr(resource, name))
    resource.setrlimit(getattr(resource, name), (value, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(getattr(resource, name), before)


@pytest.fixture
def small_parking():
    set_limits(parked_frame_side=8)
    with closing(FrameParking(8)) as parking:
        yield parking


def test_hundreds_of_frames_wait_under_the_limit_of_macos_on_open_files(small_parking):

    images = np.random.default_rng(0).integers(0, 256, (400, 32, 32, 3), np.uint8)
    files = record_temporary_files()
    with limit("RLIMIT_NOFILE", 256 + len(list(Path("/dev/fd").glob("*")))):  # earlier tests may have left some open
        parked = [small_parking.park(Frame(0, image, 0, "")) for image in images]
        tempfile.TemporaryFile().close()  # outputs can still be opened
    assert np.array_equal([small_parking.fetch(frame).image for frame in parked[:-1]], images[:-1])
    assert sum(not file.closed for file in files) == 1
    small_parking.close()
    assert all(file.closed for file in files)


def test_a_disk_that_fills_up_within_a_file_loses_no_frame(small_parking):
    images = np.random.default_rng(0).integers(0, 256, (6, 32, 32, 3), np.uint8)
    with limit("RLIMIT_FSIZE", 8000):
        parked = [small_parking.park(Frame(0, image, 0, "")) for image in images]
        fetched = [small_parking.fetch(frame).image for frame in parked]
    assert np.array_equal(fetched, images)


@pytest.mark.parametrize(
    ("size", "in_planes"),
    [((3840, 2160), True), ((2160, 4096), True), ((2704, 1560), True), ((2801, 1571), False)],
)
def test_the_tracker_gets_the_pixels_of_1080p_in_as_many_bytes(size, in_planes):
    stripes = np.uint8([(200, 160, 140), (80, 40, 20)])[np.arange(size[0]) // 4 % 2]
    image = np.tile(stripes, (size[1], 1, 1))
    frame = Frame(0, YUVImage(to_planes(image), Coding()) if in_planes else image, 0, "")
    with closing(FrameParking(384, is_tracked=True)) as parking:
        small = parking.park(frame)
        assert np.array_equal(parking.fetch(small).image, frame.image)
    assert math.prod(small.size) >= 1920 * 1080
    assert sum(plane.nbytes for plane in small.decoded.planes) < 1.01 * 1920 * 1080 * 1.5
    assert small.size[0] / small.size[1] == pytest.approx(size[0] / size[1], rel=0.002)
    expected = cv2.resize(image[:2], (small.size[0], 1), interpolation=cv2.INTER_AREA)
    assert np.abs(small.image[500].astype(int) - expected).mean() < 8  # flat gray would be off by 40 or more


@pytest.mark.heavy
@pytest.mark.parametrize(("quality", "size"), [("default", (1920, 1080)), ("fast", (960, 540))])
def test_only_the_tracker_reads_4k_at_1080p(color_network, quality, size):

    sizes = record_parked_sizes()
    image = np.full((2160, 3840, 3), 128, np.uint8)
    image[600:1500, 1000:2200] = 220, 30, 30
    for frame in Segmenter(quality=quality, edges="map")([image, np.roll(image, 16, 1)]):
        assert frame.size == (3840, 2160)
        assert frame.mask()[700:1400, 1100:2100].all()
    assert sizes == {size}
