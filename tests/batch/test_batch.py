"""Batches in this process and on a local Ray, the search for videos, and the manifest."""

import json
import os
import signal
import subprocess
import sys
import threading
import warnings
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from importlib.util import find_spec
from pathlib import Path

import cv2
import numpy as np
import pytest
from optional_packages import import_or_skip
from PIL import Image
from stand_ins.packages import uninstall
from stand_ins.terminals import format_log_as_command
from stand_ins.work import finish_batch_videos_at_once, forbid_work, pretend_ray

from isomer.batch import BatchOptions, VideoState, segment_batch
from isomer.batch.inputs import Video, find_videos
from isomer.batch.manifest import Manifest
from isomer.batch.worker import BatchWorker, Failure, Task
from isomer.cli.main import main
from isomer.errors import ArgumentError, InputError, how_to_install
from isomer.flow import DISFlow
from isomer.media import OUTPUT_FORMATS
from isomer.media.detection import VIDEO_SUFFIXES
from isomer.pipeline import segment_video
from isomer.system.files import lock_folder

type WriteClip = Callable[[Path, Sequence[float]], Path]

QUICK_OPTIONS = {"size": 64, "backend": "torch", "tracking": 0, "detail": 0}
QUICK = [f"--{name}={value}" for name, value in QUICK_OPTIONS.items()]


def output_targets(videos: Sequence[Video], folder: Path) -> dict[str, str]:
    return {video.path.relative_to(folder).as_posix(): video.target.relative_to(folder).as_posix() for video in videos}


@pytest.fixture
def tree(tmp_path: Path) -> Path:
    for name in (
        "in/a.mp4",
        "in/sub/b.MOV",
        "in/sub/c.webm",
        "in/.hidden.mp4",
        "in/notes.md",
        "in/out/a_mask.mp4",
    ):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    (tmp_path / "in" / "frames").mkdir()
    cv2.imwrite(str(tmp_path / "in" / "frames" / "0.png"), np.zeros((8, 8, 3), np.uint8))
    return tmp_path


def test_folder_search_skips_the_output_folder(tree: Path) -> None:
    assert output_targets(find_videos([tree / "in"], tree / "in" / "out"), tree) == {
        "in/a.mp4": "in/out/a",
        "in/frames": "in/out/frames",
        "in/sub/b.MOV": "in/out/sub/b",
        "in/sub/c.webm": "in/out/sub/c",
    }


def test_links_are_followed_to_each_folder_once(tree: Path) -> None:
    (tree / "elsewhere" / "deep").mkdir(parents=True)
    (tree / "elsewhere" / "deep" / "d.mkv").touch()
    for name, target in {
        "in/all": "../elsewhere",
        "in/also": "../elsewhere/deep",  # is below the first
        "in/again": "sub",  # is searched itself
        "in/results": "out",
        "elsewhere/deep/up": "../../in",
        "in/loop": "loop",
        "in/nowhere": "gone",
        "in/e.mp4": "a.mp4",
    }.items():
        (tree / name).symlink_to(target)
    assert output_targets(find_videos([tree / "in"], tree / "in" / "out"), tree) == {
        "in/a.mp4": "in/out/a",
        "in/e.mp4": "in/out/e",
        "in/frames": "in/out/frames",
        "in/sub/b.MOV": "in/out/sub/b",
        "in/sub/c.webm": "in/out/sub/c",
        "in/all/deep/d.mkv": "in/out/all/deep/d",
    }


def test_outputs_may_go_beside_the_videos(tree: Path) -> None:
    assert output_targets(find_videos([tree / "in"], tree / "in"), tree)["in/sub/b.MOV"] == "in/sub/b"


@pytest.mark.filterwarnings("error")
def test_video_named_like_an_output_is_found_if_no_source_video_exists(tree: Path) -> None:
    (tree / "in" / "sub" / "d_overlay.mp4").touch()
    assert "in/sub/d_overlay.mp4" in output_targets(find_videos([tree / "in" / "sub"], tree / "out"), tree)


@pytest.mark.parametrize("output_format", OUTPUT_FORMATS)
@pytest.mark.parametrize("video_name", ["a.mp4", "frames"])
def test_earlier_outputs_beside_their_video_are_left_out(tree: Path, output_format: str, video_name: str) -> None:
    expected = output_targets(find_videos([tree / "in"], tree / "out"), tree)
    path = tree / "in" / (Path(video_name).stem + OUTPUT_FORMATS[output_format].suffix)
    if OUTPUT_FORMATS[output_format].is_folder:
        path.mkdir()
        cv2.imwrite(str(path / "0.png"), np.zeros((8, 8, 3), np.uint8))
    else:
        path.touch()
    is_taken_for_video = OUTPUT_FORMATS[output_format].is_folder or path.suffix in VIDEO_SUFFIXES
    with pytest.warns(UserWarning, match=f"left out 1 .* {path.name}") if is_taken_for_video else nullcontext():
        assert output_targets(find_videos([tree / "in"], tree / "out"), tree) == expected


def test_earlier_outputs_with_a_number_are_left_out(tmp_path: Path) -> None:
    for name in ("a.mp4", "a-2.mp4", "a_overlay-2.mp4", "a-2_composite-13.mp4", "b_overlay-2.mp4"):
        (tmp_path / name).touch()
    with pytest.warns(UserWarning, match="left out 2"):
        videos = find_videos([tmp_path], tmp_path / "out")
    assert {video.path.name for video in videos} == {"a.mp4", "a-2.mp4", "b_overlay-2.mp4"}


@pytest.mark.parametrize("output_name", ["b_overlay.mp4", "b_masks"])
def test_earlier_outputs_that_a_manifest_lists_are_left_out(tree: Path, output_name: str) -> None:
    """The outputs of a batch are not beside their videos."""
    expected = output_targets(find_videos([tree / "in"], tree / "else"), tree)
    path = tree / "in" / "results" / "sub" / output_name
    path.parent.mkdir(parents=True)
    if path.suffix:
        path.touch()
    else:
        path.mkdir()
        cv2.imwrite(str(path / "0.png"), np.zeros((8, 8, 3), np.uint8))
    manifest = Manifest(tree / "in" / "results" / "manifest.json", {})
    video = Video(tree / "in" / "sub" / "b.MOV", path)
    manifest.open([video], retry_failed=False)
    manifest.update(video, state=VideoState.done, outputs=[str(path)])
    manifest.save()
    with pytest.warns(UserWarning, match=f"left out 1 .* {output_name}"):
        assert output_targets(find_videos([tree / "in"], tree / "else"), tree) == expected


def test_animated_images_are_videos(tmp_path: Path) -> None:
    images = [Image.new("RGB", (16, 8), color) for color in ("red", "blue")]
    for name in ("a.png", "b.png"):
        images[0].save(tmp_path / name, save_all=True, append_images=images[1:])
    assert [video.path.name for video in find_videos([tmp_path], tmp_path / "out")] == ["a.png", "b.png"]


def test_folder_of_videos_with_a_cover_image_is_not_an_image_folder(tree: Path) -> None:
    (tree / "in" / "sub" / "cover.jpg").touch()
    assert output_targets(find_videos([tree / "in" / "sub"], tree / "out"), tree) == {
        "in/sub/b.MOV": "out/b",
        "in/sub/c.webm": "out/c",
    }


def test_patterns_and_lists_keep_the_folder_structure(tree: Path) -> None:
    (tree / "list.txt").write_text("in/a.mp4\n\nin/sub/gone.mp4\n")
    videos = find_videos([tree / "list.txt", str(tree / "in" / "*" / "*.webm")], tree / "out")
    assert output_targets(videos, tree) == {
        "in/a.mp4": "out/a",
        "in/sub/gone.mp4": "out/sub/gone",
        "in/sub/c.webm": "out/sub/c",
    }


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le"])
def test_list_files_are_read_in_utf8_and_utf16(tree: Path, encoding: str) -> None:
    (tree / "list.txt").write_bytes('"in/sub/b.MOV"\r\nin/sub/c.webm\r\n'.encode(encoding))
    assert [video.path.name for video in find_videos([tree / "list.txt"], tree / "out")] == ["b.MOV", "c.webm"]


@pytest.mark.parametrize("input_name", ["in/*.avi", "in/none.mp4", "in/empty", "in/empty.txt"])
def test_an_input_without_videos_is_refused(input_name: str, tree: Path) -> None:
    (tree / "in" / "empty").mkdir()
    (tree / "in" / "empty.txt").write_text("\n")
    with pytest.raises(InputError, match=Path(input_name).stem.replace("*", r"\*")):
        find_videos([str(tree / input_name)], tree / "out")


def test_videos_that_would_share_outputs_are_refused(tree: Path) -> None:
    (tree / "in" / "a.mkv").touch()
    with pytest.raises(InputError, match="same outputs"):
        find_videos([tree / "in"], tree / "out")


@pytest.fixture
def manifest(tree: Path) -> tuple[Manifest, Video]:
    video = Video(tree / "in" / "a.mp4", tree / "out" / "a")
    manifest = Manifest(tree / "out" / "manifest.json", {"size": 64})
    assert manifest.open([video], retry_failed=False) == [video]
    manifest.save()
    return manifest, video


@pytest.mark.parametrize(
    ("state", "change", "retry_failed", "is_pending"),
    [
        (VideoState.done, "", False, False),
        (VideoState.done, "output removed", False, True),
        (VideoState.done, "video changed", False, True),
        (VideoState.failed, "", False, False),
        (VideoState.failed, "", True, True),
        (VideoState.failed, "video changed", False, True),
        (VideoState.pending, "", False, True),
    ],
)
def test_manifest_returns_the_pending_videos(
    state: VideoState,
    change: str,
    retry_failed: bool,
    is_pending: bool,
    manifest: tuple[Manifest, Video],
    tree: Path,
) -> None:
    first_manifest, video = manifest
    output = tree / "out" / "a_mask.mp4"
    output.touch()
    first_manifest.update(
        video, state=state, outputs=[str(output)], error="because" if state is VideoState.failed else None
    )
    first_manifest.save()
    if change == "output removed":
        output.unlink()
    elif change == "video changed":
        video.path.write_text("another take")

    reopened_manifest = Manifest(first_manifest.path, {"size": 64})
    assert reopened_manifest.open([video], retry_failed=retry_failed) == ([video] if is_pending else [])
    reopened_manifest.save()
    assert json.loads(first_manifest.path.read_text())["videos"][str(video.path)]["state"] == (
        "pending" if is_pending else state.value
    )


@pytest.mark.parametrize(
    "content",
    [
        *(
            "",
            "{}",
            "[]",
            '{"settings": 1, "videos": {}}',
            '{"settings": [], "videos": {}}',
            '{"settings": {}, "videos": []}',
        ),
        '{"settings": {}, "videos": {"a": {}}}',
        *(
            json.dumps({"settings": {}, "videos": {"a": {"state": "done", name: value}}})
            for name, value in {"outputs": None, "frames": "1", "seconds": [], "error": 1, "modified": None}.items()
        ),
        json.dumps({"settings": {}, "videos": {"a": {"state": "done", "outputs": [1]}}}),
        json.dumps({"settings": {}, "videos": {"a": {"state": "done", "outputs": ["\0"]}}}),
    ],
)
def test_invalid_manifest_is_refused_and_left_unchanged(content: str, tmp_path: Path) -> None:
    (tmp_path / "manifest.json").write_text(content)
    with pytest.raises(InputError, match="not the manifest"):
        Manifest(tmp_path / "manifest.json", {})
    assert (tmp_path / "manifest.json").read_text() == content


@pytest.mark.parametrize("sequence_type", [tuple, list])
def test_output_settings_survive_a_json_round_trip(sequence_type: type) -> None:
    settings = BatchOptions(
        formats=sequence_type(["masks"]), keep=sequence_type(["1", "largest"]), drop=sequence_type(["2"])
    ).output_settings()
    assert json.loads(json.dumps(settings)) == settings


def test_other_settings_are_refused(manifest: tuple[Manifest, Video]) -> None:
    with pytest.raises(InputError, match="size=64, not 96"):
        Manifest(manifest[0].path, {"size": 96})


@pytest.fixture
def no_ray() -> None:
    uninstall("ray")


@pytest.mark.parametrize("option", [["--workers", "2"], ["--address", "auto"]])
@pytest.mark.usefixtures("no_ray")
def test_options_that_need_ray_are_refused_without_it(
    option: list[str], tree: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["batch", str(tree / "in"), "-o", str(tree / "out"), "-q", *option]) == 2
    assert capsys.readouterr().err == f"isomer: several workers: needs ray; {how_to_install('cluster')}\n"
    assert not (tree / "out").exists()


@pytest.mark.usefixtures("no_ray")
def test_without_ray_videos_are_segmented_in_this_process(
    weights: Path,
    write_clip: WriteClip,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    caplog: pytest.LogCaptureFixture,
) -> None:
    short = write_clip(tmp_path / "in" / "short.mp4", [2.0] * 7)
    long = write_clip(tmp_path / "in" / "sub" / "long.mp4", [0.7] * 60)
    (tmp_path / "in" / "text.mp4").write_text("this is no video\n")
    options = ["--format", "masks", "--model", str(weights), *QUICK, "--shard", "24"]
    command = ["batch", str(tmp_path / "in"), "-o", str(tmp_path / "out"), *options]
    assert main(command) == 1
    captured = capsys.readouterr()
    assert "2 videos (69 frames) done, 0 done before, 1 failed" in captured.out
    assert "add --retry-failed" in caplog.text
    assert captured.err.count("\n") == 1
    assert "text.mp4: not a video" in captured.err
    assert f"for several at a time, {how_to_install('cluster')}" in caplog.text
    expected = tmp_path / "expected"
    for clip, masks in ((short, "short_masks"), (long, "sub/long_masks")):
        segment_video(clip, expected / masks, formats=["masks"], model=weights, **QUICK_OPTIONS)
    files = {file.relative_to(expected) for file in expected.rglob("*.png")}
    assert files == {file.relative_to(tmp_path / "out") for file in (tmp_path / "out").rglob("*.png")}
    assert all((tmp_path / "out" / file).read_bytes() == (expected / file).read_bytes() for file in files)

    write_clip(tmp_path / "in" / "text.mp4", [2.0] * 3)
    assert main(command) == 0
    captured = capsys.readouterr()
    assert "1 videos (4 frames) done, 2 done before, 0 failed" in captured.out
    assert captured.err == ""
    assert main([*command, "--model", "unknown"]) == 2
    assert "--model" in capsys.readouterr().err


def test_bad_input_is_refused_before_ray_and_the_progress_bar_start(
    tree: Path, capsys: pytest.CaptureFixture[str]
) -> None:

    forbid_work("starting Ray")
    (tree / "empty").mkdir()
    for name, settings in (("made", {"model": "another"}), ("overlays", {"outputs": ["overlay"]})):
        (tree / name).mkdir()
        (tree / name / "manifest.json").write_text(json.dumps({"settings": settings, "videos": {}}))
    for videos, out, options, message in (
        ("missing", "out", [], "missing: no such file or folder"),
        ("empty", "out", [], "no videos"),
        ("in", "made", [], "contains a batch with --model another"),
        ("in", "overlays", ["--format", "overlay", "masks"], "a batch with --format overlay, not overlay masks; use"),
        ("in", "out", ["--shard", "9"], "--shard 9: must be 24 or more"),
        ("in", "out", ["--workers", "0"], "--workers 0: must be 1 to 100000"),
    ):
        assert main(["batch", str(tree / videos), "-o", str(tree / out), *options]) == 2
        error = capsys.readouterr().err
        assert message in error
        assert (error.count("\n"), error.count("\r")) == (1, 0)  # the line, and no bar before it
    assert not (tree / "out").exists()


def busy_worker_pids() -> set[int]:
    """Return the process IDs of this test's Ray workers that run a task; Ray puts the task in the process name."""
    listed = subprocess.run(["ps", "-eo", "pid=,ppid=,args="], capture_output=True, text=True, check=True).stdout
    processes = [line.split(maxsplit=2) for line in listed.splitlines()]
    own_raylets = {pid for pid, parent, _ in processes if int(parent) == os.getpid()}  # other tests have theirs
    return {int(pid) for pid, parent, name in processes if parent in own_raylets and "ray::BatchWorker.run" in name}


@contextmanager
def kill_one_worker(shard_folder: Path) -> Iterator[list[int]]:
    """Kill one worker when shards of a long video appear; the yielded list gets its process ID."""
    before = busy_worker_pids()
    killed_pids: list[int] = []
    stop_event = threading.Event()

    def kill_one() -> None:
        while not killed_pids and not stop_event.wait(0.05):
            if shard_folder.exists():
                killed_pids.extend(list(busy_worker_pids() - before)[:1])
        for pid in killed_pids:
            os.kill(pid, signal.SIGKILL)

    killer = threading.Thread(target=kill_one)
    killer.start()
    try:
        yield killed_pids
    finally:
        stop_event.set()
        killer.join()


@pytest.mark.skipif(sys.platform != "linux", reason="reads ps")
@pytest.mark.slow
def test_batch_survives_a_bad_video_and_a_killed_worker_and_resumes(
    weights: Path, write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    import_or_skip("ray")
    short = write_clip(tmp_path / "in" / "short.mp4", [2.0] * 7)
    long = write_clip(tmp_path / "in" / "sub" / "long.mp4", [0.0] * 3 + [0.7] * 60)
    (tmp_path / "in" / "text.mp4").write_text("this is no video\n")
    out, expected = tmp_path / "out", tmp_path / "expected"
    command = ["batch", str(tmp_path / "in"), "-o", str(out), "--format", "masks", "mask"]
    command += ["--model", str(weights), *QUICK]
    command += ["--shard", "24", "--cpus", "1"]

    with kill_one_worker(out / ".isomer-parts") as killed_pids:
        assert main([*command, "--workers", "2"]) == 1
    captured = capsys.readouterr()
    assert "2 videos (72 frames) done, 0 done before, 1 failed" in captured.out
    assert captured.err.count("text.mp4: not a video") == 1
    records = json.loads((out / "manifest.json").read_text())["videos"]
    assert len(killed_pids) == 1
    deaths = {Path(name).name: record["deaths"] for name, record in records.items()}
    # The other worker may still be at the short video when the first shard of the long one begins.
    assert deaths.pop("text.mp4") == 0
    assert sorted(deaths.values()) == [0, 1]
    expected.mkdir()
    for clip in (short, long):
        segment_video(clip, expected, formats=["masks", "mask"], model=weights, **QUICK_OPTIONS)
    for file in expected.rglob("*.*"):
        output_file = out / ("sub" if "long" in str(file) else "") / file.relative_to(expected)
        assert output_file.read_bytes() == file.read_bytes()
    assert [path.name for path in out.rglob(".*")] == []  # nothing unfinished is left

    (out / "sub" / "long_mask.mp4").unlink()
    with kill_one_worker(out / ".isomer-parts") as killed_pids:
        assert main([*command, "--workers", "1", "--retries", "0"]) == 1
    captured = capsys.readouterr()
    assert len(killed_pids) == 1
    assert "0 videos (0 frames) done, 1 done before, 2 failed" in captured.out
    assert "long.mp4: crashes its worker" in captured.err
    assert "text.mp4" not in captured.err  # it failed before and is unchanged

    uninstall("ray")  # the rest needs no third start of Ray
    write_clip(tmp_path / "in" / "text.mp4", [2.0] * 3)
    assert main([*command, "--retry-failed"]) == 0
    assert "2 videos (68 frames) done, 1 done before, 0 failed" in capsys.readouterr().out
    assert (out / "sub" / "long_mask.mp4").read_bytes() == (expected / "long_mask.mp4").read_bytes()

    assert main([*command, "--json"]) == 0
    manifest = str(out / "manifest.json")
    assert json.loads(capsys.readouterr().out) == {
        "done": 0, "failed": 0, "skipped": 3, "damaged": 0, "frames": 0, "manifest": manifest,
    }  # fmt: skip
    assert main([*command, "--key-interval", "3"]) == 2
    assert "contains a batch with --key-interval 48, not 3" in capsys.readouterr().err


def test_batch_errors_name_command_line_options(
    weights: Path, write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    clip = write_clip(tmp_path / "keep=1.mp4", [2.0] * 3)
    arguments = ["batch", str(clip), "-o", str(tmp_path / "out"), "--keep", "99"]
    arguments += ["--model", str(weights), *QUICK]
    assert main(arguments) == 1
    assert f"isomer: failed: {clip}: --keep 99: no such object" in capsys.readouterr().err


def test_warnings_of_a_batch_name_command_line_options(tree: Path, caplog: pytest.LogCaptureFixture) -> None:

    finish_batch_videos_at_once(lambda: warnings.warn("a.mp4: no object found; use threshold=0.2", stacklevel=1))
    format_log_as_command(caplog)
    assert main(["batch", str(tree / "in" / "a.mp4"), "-o", str(tree / "out"), "-q"]) == 0
    assert f"isomer: {tree / 'in' / 'a.mp4'}: no object found; use --threshold 0.2\n" in caplog.text


@pytest.mark.parametrize(
    "error", [ArgumentError("keep", 9, "no such object"), OSError("disk full"), InputError("{}: bad")]
)
def test_a_failure_names_its_video_once(error: Exception, tmp_path: Path) -> None:
    video = Video(tmp_path / "clip.mp4", tmp_path / "clip")

    def raise_error() -> None:
        raise type(error)(*(str(argument).format(video.path) for argument in error.args))

    finish_batch_videos_at_once(raise_error)
    result = BatchWorker(BatchOptions()).run(Task(video, "segment")).result
    assert isinstance(result, Failure)
    assert result.error.startswith(f"{video.path}: ")
    assert result.error.count(str(video.path)) == 1


def test_a_batch_that_cannot_start_leaves_nothing(write_clip: WriteClip, tmp_path: Path) -> None:

    pretend_ray(InputError("Ray cannot be started"))
    clip = write_clip(tmp_path / "clip.mp4", [2.0])
    with pytest.raises(InputError, match="Ray cannot be started"):
        segment_batch([clip, write_clip(tmp_path / "other.mp4", [2.0])], tmp_path / "out")
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize(
    ("videos", "options", "uses_ray"),
    [
        ("in/a.mp4", [], False),
        ("in/a.mp4", ["--workers", "4"], False),
        ("in/a.mp4", ["--shard", "24"], True),
        ("in/a.mp4", ["--address", "auto"], True),
        ("in/a.mp4", ["--cpus", "1"], True),
        ("in", [], True),
        ("in/a.mp4", ["--workers", "1"], False),
        ("in", ["--workers", "1"], True),
    ],
)
def test_one_video_needs_ray_only_on_request(videos: str, options: list[str], uses_ray: bool, tree: Path) -> None:
    batches_in_ray, videos_here = pretend_ray(), []
    finish_batch_videos_at_once(lambda: videos_here.append(None))
    main(["batch", str(tree / videos), "-o", str(tree / "out"), "-q", *options])
    assert (len(batches_in_ray), len(videos_here)) == ((1, 0) if uses_ray else (0, 1))
    if not uses_ray:
        uninstall("ray")
        assert main(["batch", str(tree / videos), "-o", str(tree / "again"), "-q", *options]) == 0


def test_one_batch_at_a_time_writes_to_a_folder(
    write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    clip, out = write_clip(tmp_path / "clip.mp4", [2.0]), tmp_path / "out"
    with lock_folder(out):
        before = list(out.iterdir())
        assert main(["batch", str(clip), "-o", str(out), "-q"]) == 2
        assert list(out.iterdir()) == before
    stderr = capsys.readouterr().err
    assert stderr == f"isomer: {out}: another process writes to it; wait for it, or choose another output\n"


@pytest.mark.skipif(sys.platform == "win32", reason="it has no SIGTERM")
@pytest.mark.parametrize("has_ray", [False, pytest.param(True, marks=pytest.mark.slow)])
def test_a_batch_that_a_signal_ends_leaves_nothing_half_written(
    has_ray: bool, weights: Path, write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    if has_ray:
        import_or_skip("ray")
    else:
        uninstall("ray")
    clip, out = write_clip(tmp_path / "clip.mp4", [0.7] * 600), tmp_path / "out"
    partial_files = []

    def terminate() -> None:
        while not partial_files and not stop_event.wait(0.05):
            partial_files.extend(out.glob(".clip_masks*/*"))
        if partial_files:
            os.kill(os.getpid(), signal.SIGTERM)

    stop_event = threading.Event()
    terminator = threading.Thread(target=terminate)
    terminator.start()
    try:
        command = ["batch", str(clip), "-o", str(out), "--format", "overlay", "masks", "--key-interval", "1"]
        command += ["--model", str(weights), *QUICK, "--workers", "1", "--cpus", "1"]
        assert main(command) == 128 + signal.SIGTERM
    finally:
        stop_event.set()
        terminator.join()
    assert partial_files
    assert "isomer: ended by SIGTERM" in capsys.readouterr().err.splitlines()  # Ray may print more
    assert [path.name for path in out.iterdir()] == ["manifest.json"]


def test_settings_are_refused_before_anything_is_done() -> None:
    with pytest.raises(InputError, match="formats=hologram: no such format; use overlay, mask"):
        BatchOptions(formats=["overlay", "hologram"])
    with pytest.raises(InputError, match="flow=DISFlow: must be a name"):
        BatchOptions(flow=DISFlow())
    with pytest.raises(InputError, match=r"background=nothing\.jpg: no such color or file"):
        BatchOptions(formats=["composite"], background="nothing.jpg")
    with pytest.raises(InputError, match="background: no chosen format shows it"):
        BatchOptions(formats=["masks"], background="blur")


def test_unreachable_cluster_is_reported_at_once(
    write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    import_or_skip("ray")
    clip = write_clip(tmp_path / "clip.mp4", [2.0])
    assert main(["batch", str(clip), "-o", str(tmp_path / "out"), "--address", "127.0.0.1:1", "-q"]) == 2
    assert "--address 127.0.0.1:1: Ray cannot be" in capsys.readouterr().err


@pytest.mark.slow
def test_unknown_model_is_reported_before_any_video(
    write_clip: WriteClip, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    import_or_skip("ray")
    clip = write_clip(tmp_path / "clip.mp4", [2.0])
    command = ["batch", str(clip), "-o", str(tmp_path / "out"), "--model", "isomer_mobilenet", "-q"]
    assert main([*command, "--cpus", "1"]) == 2
    assert "isomer_mobilenet: unknown model" in capsys.readouterr().err


@pytest.mark.heavy
def test_a_ray_for_this_machine_takes_a_loopback_address(monkeypatch: pytest.MonkeyPatch) -> None:
    """Ray reads the setting once, at its import; so this needs a new process, which ends before Ray starts."""
    if find_spec("ray") is None:
        pytest.skip("needs the extra cluster")
    monkeypatch.delenv("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER")
    program = """if True:
        from isomer.batch import BatchOptions, Resources, ray_workers

        def print_address(_):
            import ray
            assert not ray._private.ray_constants.ENABLE_RAY_CLUSTER  # else Ray would look for an outer address
            print(ray.util.get_node_ip_address())
            raise SystemExit

        ray_workers._check_reachable = print_address
        ray_workers.start_workers(BatchOptions(), Resources()).__enter__()
    """
    process = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert process.stdout.strip() in ("127.0.0.1", "::1"), process.stderr
