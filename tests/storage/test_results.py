import sys
import zipfile
from pathlib import Path

import numpy as np
import pytest
from stand_ins.clocks import skip_pauses

from isomer.corrections.history import add_patch, begin_step, commit_steps, redo_step, undo_step
from isomer.errors import InputError
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, LazyMaps, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.storage import Results
from isomer.storage.patch import Patch

COLUMNS = {1: slice(0, 6), 2: slice(10, 14), 3: slice(18, 22)}  # of each object


def draw(*ids: int) -> tuple[np.ndarray, np.ndarray]:
    """Return the map and the labels of a frame with these objects."""
    labels = np.zeros((8, 24), np.uint8)
    for object_id in ids:
        labels[:, COLUMNS[object_id]] = object_id
    return np.uint8(255) * (labels > 0), labels


def create(folder: Path | None = None) -> Results:
    """Return four frames in two shots with object 1 and the bystander 2."""
    results = Results(folder, 0.4)
    for position in range(4):
        results.append(FrameTime(2 * position, position / 10), draw(1, 2)[0], draw(1)[0])
    labels = LazyMaps(4, lambda _: draw(1, 2)[1])
    results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), [3])
    return results


def patch_frame(results: Results, position: int, *ids: int, drawn: tuple[int, ...] = ()) -> None:
    """Let the last step leave only some objects in a frame; it adds the missing ones, and those that are `drawn`."""
    present = set(np.unique(results.labels[position])) - {0}
    added, labels = draw(*(set(ids) - present), *drawn)
    add_patch(results, len(results.corrections), position, Patch(added, draw(*(present - set(ids)))[0], labels))


def correct(results: Results, positions: list[int], *ids: int, drawn: tuple[int, ...] = ()) -> None:
    begin_step(results, Correction(2 * positions[0], add=((0.5, 0.5),))).is_complete = True
    for position in positions:
        patch_frame(results, position, *ids, drawn=drawn)
    commit_steps(results)


def state(results: Results) -> tuple:
    arrays = [[values.tolist() for values in maps] for maps in (results.maps, results.main_maps, results.labels)]
    return arrays, results.frame_times, results.cuts, results.threshold, list(results.steps)


def test_frames_are_readable_while_later_ones_are_written(tmp_path: Path) -> None:
    results = Results(tmp_path)
    assert len(Results.open(tmp_path)) == 0
    results.append(FrameTime(0, 0.0), draw(1)[0])
    with (tmp_path / "frames.jsonl").open("a") as file:
        file.write("[1, 0.0")  # the writer is in the middle of the next line
    reader = Results.open(tmp_path)
    assert (len(reader), reader.has_objects) == (1, False)
    assert np.array_equal(reader.main_maps[0], draw(1)[0])


@pytest.mark.skipif(sys.platform != "win32", reason="other systems replace open files")
def test_a_writer_on_windows_waits_for_a_reader(tmp_path: Path) -> None:
    results = create(tmp_path)
    with (tmp_path / "results.json").open() as reader:
        skip_pauses(lambda _: reader.close())
        correct(results, [0], 3)
        assert reader.closed
    assert state(Results.open(tmp_path)) == state(results)


def test_corrections_change_their_frames_and_objects() -> None:
    with create() as results:
        correct(results, [1, 2], 1, 3)
        assert [np.unique(labels).tolist() for labels in results.labels] == [[0, 1, 2], [0, 1, 3], [0, 1, 3], [0, 1, 2]]
        assert {obj.id: obj.spans for obj in results.objects.objects} == {
            1: ((0, 6),),
            2: ((0, 0), (6, 6)),
            3: ((2, 4),),
        }
        correct(results, [0, 3], 1)
        assert [obj.id for obj in results.objects.objects] == [1, 3]
        assert results.shots == [range(3), range(3, 4)] == [results.shot_at(2), results.shot_at(3)]


def test_bystanders_stay_hidden_until_they_are_drawn() -> None:
    with create() as results:
        correct(results, [0], 1, 2, 3, drawn=(3,))
        assert np.array_equal(results.main_maps[0], draw(1, 3)[0])
        correct(results, [0], 2, 3, drawn=(2,))
        assert np.array_equal(results.main_maps[0], draw(2, 3)[0])


def test_undo_and_redo_restore_everything_also_after_reopening(tmp_path: Path) -> None:
    results = create(tmp_path)
    states = [state(results)]
    for positions, ids in (([0, 1], (1, 3)), ([1, 2], (3,))):
        correct(results, positions, *ids)
        states.append(state(results))
    for expected in (states[1], states[0]):
        undo_step(Results.open(tmp_path))
        assert state(Results.open(tmp_path)) == expected
    with pytest.raises(InputError, match="no correction to undo"):
        undo_step(Results.open(tmp_path))
    for expected in states[1:]:
        redo_step(Results.open(tmp_path))
        assert state(Results.open(tmp_path)) == expected


def test_a_new_correction_replaces_the_undone_ones() -> None:
    with create() as results:
        correct(results, [0], 3)
        undo_step(results)
        correct(results, [1], 1)
        assert np.array_equal(results.labels[0], draw(1, 2)[1])
        with pytest.raises(InputError, match="no correction to redo"):
            redo_step(results)


def test_an_interrupted_correction_goes_on_after_reopening(tmp_path: Path) -> None:
    results = create(tmp_path)
    begin_step(results, Correction(0, add=((0.8, 0.5),)))
    commit_steps(results)
    patch_frame(results, 0, 1, 2, 3)
    reopened = Results.open(tmp_path)
    assert not reopened.steps[-1].is_complete
    commit_steps(reopened)
    assert [obj.id for obj in reopened.objects.objects] == [1, 2, 3]


def test_a_zip_and_its_copy_have_the_same_results(tmp_path: Path) -> None:
    with create() as results:
        correct(results, [1], 1, 2, 3, drawn=(3,))
        correct(results, [2], 1)
        undo_step(results)
        results.save(tmp_path / "a.zip")
        with zipfile.ZipFile(tmp_path / "a.zip", "a") as archive:
            archive.writestr("maps/../../outside.png", b"")
        with Results.open(tmp_path / "a.zip") as packed, packed.copy(tmp_path / "copy") as unpacked:
            assert state(packed) == state(unpacked) == state(results)
            assert redo_step(unpacked) == redo_step(results)
            assert state(unpacked) == state(results)
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.zip", "copy"]


@pytest.mark.parametrize(
    ("name", "content"),
    [("frames.jsonl", b"[1]\n"), ("frames.jsonl", b""), ("results.json", b"[]"), ("maps/00002.png", b"PNG")],
)
def test_damaged_results_are_refused(tmp_path: Path, name: str, content: bytes) -> None:
    create(tmp_path)
    (tmp_path / name).write_bytes(content)
    with pytest.raises(InputError, match=tmp_path.name):
        state(Results.open(tmp_path))
