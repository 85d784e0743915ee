"""A draft of packed results stores only its changes, and is saved as a full copy would be."""

import zipfile

import numpy as np
import pytest
from flawed_results import LABELS, store_labels

from isomer.corrections.history import add_patch, begin_step, commit_steps, delete_step
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import objects_in
from isomer.storage import Results
from isomer.storage.patch import Patch


def add_random_step(results, random):
    begin_step(results, Correction(0)).is_complete = True
    for position in random.choice(len(results), 3, replace=False):
        planes = np.zeros((3, *LABELS[0].shape), np.uint8)
        top, left = random.integers(150, size=2)
        planes[:, top : top + 80, left : left + 120] = np.reshape(random.choice([(0, 254, 0), (254, 0, 3)]), (3, 1, 1))
        add_patch(results, len(results.corrections), position, Patch(*planes))
    commit_steps(results)


@pytest.fixture
def packed(tmp_path):
    results, random = store_labels(LABELS), np.random.default_rng(0)
    for _ in range(4):
        add_random_step(results, random)
    results.save(tmp_path / "packed.zip")
    return tmp_path / "packed.zip"


@pytest.mark.parametrize("deleted", [1, 3, 5])
def test_a_changed_draft_gives_the_bytes_of_a_changed_copy(packed, deleted):
    stored, saved = packed.read_bytes(), []
    with Results.open(packed) as source:
        for results in source.draft(), source.copy():
            add_random_step(results, np.random.default_rng(1))
            delete_step(results, deleted)
            results.save(packed.with_name("changed.zip"))
            results.close()
            saved.append(packed.with_name("changed.zip").read_bytes())
        assert len(source.corrections) == 4
    assert saved[0] == saved[1]
    assert packed.read_bytes() == stored


def test_a_zip_that_another_program_has_packed_again_loses_nothing(packed):
    with zipfile.ZipFile(packed) as old, zipfile.ZipFile(other := packed.with_name("other.zip"), "w", 8) as new:
        for name in "maps/00000.png", *sorted(set(old.namelist()) - {"maps/00000.png"}):
            new.writestr(name, old.read(name))
    with Results.open(other) as source, source.draft() as draft:
        draft.save(saved := packed.with_name("saved.zip"))
    with Results.open(saved) as results, Results.open(packed) as expected:
        np.testing.assert_array_equal(results.maps, expected.maps)


def test_after_a_deletion_each_step_describes_the_objects_of_its_labels(packed):
    with Results.open(packed) as source, source.draft() as results:
        delete_step(results, 1)
        for number, step in enumerate(results.steps):
            expected = objects_in(results.at_step(number).labels, results.frame_times)
            assert [(obj.id, obj.spans) for obj in step.objects] == [(obj.id, obj.spans) for obj in expected]
            assert [obj.area for obj in step.objects] == pytest.approx([obj.area for obj in expected])
