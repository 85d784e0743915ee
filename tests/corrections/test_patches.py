"""What holds for every correction, whatever it is taken to mean: seeded ones on maps, IDs and the alpha of outputs."""

from dataclasses import replace
from itertools import islice

import cv2
import numpy as np
import pytest
from drawn_objects import HEIGHT, WIDTH
from flawed_results import BODY, COUNT, FRAMES, IMAGES, LABELS, NEIGHBOR, PAW, SHADOW, TRUTH, store_labels
from flawed_results import open_flawed_session as open_session

from isomer import Session
from isomer.media.annotations.rle import encode_rle
from isomer.objects.corrections import Correction, Stroke
from isomer.options import VideoOptions
from isomer.pipeline.outputs import read_results
from isomer.storage import Results

SEEDS = [0, 1, *(pytest.param(seed, marks=pytest.mark.heavy) for seed in range(2, 6))]
KINDS = "click", "stroke"

pytestmark = [pytest.mark.usefixtures("color_sam"), pytest.mark.filterwarnings("ignore:.*changes nothing")]


def draw_correction(random, kind, adds, thing=None, frame=None):
    """Return a click or a stroke somewhere on a thing; by default on a flaw, an object or the background."""
    frame = int(random.integers(3, 6)) if frame is None else frame  # these have both flaws
    if thing is None:
        thing = random.choice([PAW, PAW, SHADOW, 0] if adds else [SHADOW, SHADOW, BODY, NEIGHBOR])
    row, column = random.choice(np.argwhere(measure_distance(TRUTH[frame] != thing) > 3))
    point = (column + 0.5) / WIDTH, (row + 0.5) / HEIGHT
    if kind == "click":
        return Correction(frame, **{"add" if adds else "remove": (point,)})
    end = tuple(np.clip(point + random.uniform(-0.08, 0.08, 2), 0, 1).tolist())
    return Correction(frame, brush=Stroke((point, end), random.uniform(0.03, 0.06), erase=not adds))


def measure_distance(mask):
    """Return the distance of each pixel from a mask."""
    return cv2.distanceTransform(np.uint8(~mask), cv2.DIST_L2, cv2.DIST_MASK_PRECISE)


def measure_depth(stroke):
    """Return how many pixels each one lies within a stroke; it is negative outside."""
    start, end = np.multiply(stroke.points, (WIDTH, HEIGHT))
    offsets = np.dstack(np.mgrid[:HEIGHT, :WIDTH][::-1]) + 0.5 - start
    along = np.clip(offsets @ (end - start) / np.sum((end - start) ** 2), 0, 1)
    return stroke.radius * HEIGHT - np.linalg.norm(offsets - along[..., None] * (end - start), axis=2)


def correct(session, *corrections):
    for correction in corrections:
        session.add(correction)
        session.finish()
    return session


def read_maps(session):
    return np.array(session.results.maps)


def read_objects(session):
    """Return the masks of the objects that the clip begins with."""
    return np.array([list(session.masks(object_id)) for object_id in (BODY, NEIGHBOR)])


def read_alpha(session, **options):
    frames = read_results(FRAMES, session.results, VideoOptions(**options))
    return np.array([frame.alpha_values() for frame in frames])


def read_state(session):
    results = session.results
    return read_maps(session).tobytes(), np.array(results.labels).tobytes(), results.objects.objects


@pytest.fixture(scope="module")
def automatic_alpha():
    return read_alpha(open_session(), edges="matte")


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("adds", [True, False])
def test_adding_removes_nothing_and_removing_adds_nothing(adds, seed, automatic_alpha):
    random, session = np.random.default_rng(seed), open_session()
    is_in_order = np.less_equal if adds else np.greater_equal
    for kind in random.permutation(KINDS):
        maps, objects = read_maps(session), read_objects(session)
        correct(session, draw_correction(random, kind, adds))
        assert is_in_order(maps, read_maps(session)).all()
        assert is_in_order(objects, read_objects(session)).all()
    alpha = read_alpha(session, edges="matte")
    assert is_in_order(automatic_alpha, alpha).all()
    assert (automatic_alpha != alpha).any()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", KINDS)
def test_adding_to_one_object_takes_no_pixel_of_another(kind, seed):
    session = open_session()
    before = read_objects(session)
    correction = draw_correction(np.random.default_rng(seed), kind, True, thing=[PAW, BODY][seed % 2])
    correct(session, replace(correction, object_id=NEIGHBOR))
    assert read_objects(session)[before].all()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(("adds", "thing"), [(True, PAW), (False, SHADOW)])
def test_maps_ids_and_alpha_keep_their_bytes_away_from_a_flaw_and_outside_the_range(adds, thing, seed, automatic_alpha):
    random, session = np.random.default_rng(seed), open_session()
    correction = draw_correction(random, KINDS[seed % 2], adds, thing)
    start, end = correction.frame - int(random.integers(3)), correction.frame + int(random.integers(2))
    correct(session, replace(correction, start=start, end=end))

    marked = (thing == TRUTH) | (correction.brush is not None and measure_depth(correction.brush) > 0)
    is_far = np.array([measure_distance(mask) > 28 for mask in marked])
    is_far[:start] = is_far[end + 1 :] = True
    for before, after in (
        (255 * (LABELS > 0), read_maps(session)),
        (LABELS, np.array(session.results.labels)),
        (automatic_alpha, read_alpha(session, edges="matte")),
    ):
        np.testing.assert_array_equal(after[is_far], before[is_far])
        assert (after != before)[correction.frame].any()
    np.testing.assert_array_equal(session.results.at_step(0).maps, 255 * (LABELS > 0))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("adds", [True, False])
def test_a_correction_leaves_the_same_flaw_in_another_place(adds, seed):
    """The clip is there twice, side by side."""
    thing = PAW if adds else SHADOW
    correction = draw_correction(np.random.default_rng(seed), "click", adds, thing)
    [(x, y)] = correction.add + correction.remove
    labels = np.tile(LABELS, 2)
    session = Session(list(np.tile(IMAGES, (1, 1, 2, 1))), store_labels(labels), detail=0)
    correct(session, Correction(correction.frame, **{"add" if adds else "remove": ((x / 2, y),)}))
    is_changed = (read_maps(session) > 127) != (labels > 0)
    assert is_changed[3:6, :, :WIDTH][TRUTH[3:6] == thing].mean() > 0.8
    assert not is_changed[..., WIDTH:].any()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("adds", [True, False])
def test_a_mark_stays_until_it_is_marked_otherwise(adds, seed):
    random, session, thing = np.random.default_rng(seed), open_session(), PAW if adds else SHADOW
    # The mark confirms the flaw in one frame, which a click in the next one then mends everywhere else.
    mark = draw_correction(random, "stroke", not adds, thing, frame=4)
    correct(session, replace(mark, start=4, end=4), draw_correction(random, "click", adds, thing, frame=3))
    marked, masks = measure_depth(mark.brush) > 1.5, read_maps(session) > 127
    assert (masks[5][TRUTH[5] == thing] == adds).mean() > 0.8
    assert (masks[4][marked] != adds).all()
    assert ((read_alpha(session)[4][marked] > 127) != adds).all()

    correct(session, replace(mark, brush=mark.brush._replace(erase=not adds)))
    assert (session.mask(4)[marked] == adds).all()


@pytest.mark.parametrize("seed", SEEDS)
def test_a_clicked_point_stays_when_the_opposite_is_followed_into_its_frame(seed):
    random, session = np.random.default_rng(seed), open_session()
    click = draw_correction(random, "click", True, PAW, frame=4)
    correct(session, click, Correction(3, brush=Stroke(((0.26, 0.8),), 0.16, erase=True)))
    [(x, y)] = click.add
    assert not session.mask(3)[TRUTH[3] == PAW].any()
    assert session.mask(4)[int(y * HEIGHT), int(x * WIDTH)]
    assert read_alpha(session)[4, int(y * HEIGHT), int(x * WIDTH)] > 127


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("adds", [True, False])
def test_a_stroke_changes_exactly_what_it_covers_in_its_frame(adds, seed, automatic_alpha):
    session, correction = open_session(), draw_correction(np.random.default_rng(seed), "stroke", adds)
    correct(session, correction)
    depth, frame = measure_depth(correction.brush), correction.frame
    for before, after in (
        (255 * (LABELS[frame] > 0), read_maps(session)[frame]),
        (automatic_alpha[frame], read_alpha(session, edges="matte")[frame]),
    ):
        assert (abs(after[depth > 1.5].astype(int) - 255 * adds) <= 1).all()
        np.testing.assert_array_equal(after[depth < -2.5], before[depth < -2.5])


@pytest.mark.parametrize("seed", SEEDS)
def test_a_mask_is_what_its_frame_shows_of_its_object(seed):
    random, session, frame = np.random.default_rng(seed), open_session(), 4
    painted = np.isin(TRUTH[frame], (BODY, PAW))
    for adds in True, False:
        stroke = draw_correction(random, "stroke", adds, BODY, frame).brush
        painted[(measure_depth(stroke) > 0) & (TRUTH[frame] != NEIGHBOR)] = adds
    correct(session, Correction(frame, mask=dict(encode_rle(painted.view(np.uint8)))))
    neighbor = TRUTH[frame] == NEIGHBOR
    np.testing.assert_array_equal(session.mask(frame, BODY), painted)
    np.testing.assert_array_equal(session.mask(frame, NEIGHBOR), neighbor)
    is_apart = measure_distance(neighbor) > 10
    np.testing.assert_array_equal((read_alpha(session)[frame] > 127)[is_apart], painted[is_apart])


@pytest.mark.parametrize("seed", SEEDS)
def test_deleting_a_correction_gives_what_there_would_be_without_it(seed, automatic_alpha):
    random = np.random.default_rng(seed)
    first = draw_correction(random, KINDS[seed % 2], True, PAW)
    if first.brush:  # the close-up of a wide stroke would show the shadow, and so depend on its removal
        first = replace(first, brush=first.brush._replace(radius=0.03))
    second = draw_correction(random, random.choice(KINDS), False, SHADOW)
    first, second = (first, second) if random.random() < 0.5 else (second, first)
    session, without = correct(open_session(), first, second), correct(open_session(), second)
    assert read_state(session) != read_state(without)
    session.delete(1)
    assert read_state(session) == read_state(without)
    np.testing.assert_array_equal(read_alpha(session), read_alpha(without))
    session.delete(1)
    assert read_state(session) == read_state(open_session())
    np.testing.assert_array_equal(read_alpha(session, edges="matte"), automatic_alpha)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(("adds", "thing"), [(True, PAW), (False, SHADOW), (False, NEIGHBOR)])
def test_an_interrupted_correction_ends_as_an_unbroken_one(adds, thing, seed, tmp_path):
    random = np.random.default_rng(seed)
    correction = draw_correction(random, KINDS[seed % 2], adds, thing)
    session = open_session(folder=tmp_path)
    session.add(correction)
    for count in random.integers(1, COUNT // 2, 2):
        assert len(list(islice(session.track(), count))) == count
        session = Session(IMAGES, Results.open(tmp_path), detail=0)  # as after a crash
    session.finish()
    assert read_state(session) == read_state(correct(open_session(), correction))
