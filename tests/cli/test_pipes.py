"""Standard input and output, and named pipes."""

import io
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event

import av
import pytest
from drawn_objects import RED, MovingBox, render_boxes
from stand_ins.terminals import break_pipe_as_windows_does, keep_standard_output

from isomer.cli.main import main
from isomer.media import open_frames

pytestmark = [
    pytest.mark.skipif(os.name == "nt" or not shutil.which("ffmpeg"), reason="needs named pipes and ffmpeg"),
    pytest.mark.usefixtures("color_network"),
]
QUICK_LIVE = ["--size", "96", "--detail", "0", "--edges", "map"]  # live never tracks
QUICK = [*QUICK_LIVE, "--tracking", "0"]
COUNT = 8


@pytest.fixture(scope="module")
def clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a video with audio and a pause after its fourth frame, whose index is at its end."""
    path = tmp_path_factory.mktemp("pipes") / "clip.mp4"
    frames = render_boxes([MovingBox(RED, (80, 80), lambda index: (20 + 3 * index, 50))], COUNT)
    inputs = "-f rawvideo -pix_fmt rgb24 -s 320x192 -r 10 -i - -f lavfi -i sine=d=1.3"
    options = "-vf setpts=PTS+5*gte(N\\,4) -fps_mode vfr -pix_fmt yuv420p"
    data = b"".join(frame.image.tobytes() for frame, _ in frames)
    subprocess.run(["ffmpeg", "-v", "error", *inputs.split(), *options.split(), path], input=data, check=True)
    return path


@pytest.fixture(autouse=True)
def pool(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[ThreadPoolExecutor]:
    """Work in a folder with the named pipes `in` and `out`; yield threads for their other ends."""
    monkeypatch.chdir(tmp_path)
    os.mkfifo("in")
    os.mkfifo("out")
    with ThreadPoolExecutor(2) as threads:
        yield threads


def remux(clip: Path, *options: str) -> bytes:
    return subprocess.run(["ffmpeg", "-v", "error", "-i", clip, *options, "-"], capture_output=True, check=True).stdout


def list_times(path: Path) -> list[float]:
    return [round(frame.time, 2) for frame in open_frames(path)]


@pytest.mark.heavy
def test_the_pipeline_of_the_manual_keeps_times_audio_and_alpha(car_clip: Path, clip: Path) -> None:
    isomer = shlex.join([sys.executable, "-m", "isomer", "-", "--size", "192"])
    command = (
        f"ffmpeg -v error -i {car_clip} -i {clip} -map 0:v -map 1:a -shortest -c copy -f matroska - "
        f"| {isomer} --format cutout -o - "
        "| ffmpeg -v error -c:v libvpx-vp9 -i - -c:v png result.mov"
    )
    process = subprocess.run(["bash", "-o", "pipefail", "-c", command], capture_output=True, text=True)
    assert process.returncode == 0, process.stderr
    assert "3 frames in" in process.stderr
    result = open_frames("result.mov", audio=True)
    assert result.tracks.audio
    assert [(frame.input_alpha.min(), frame.input_alpha.max()) for frame in result] == [(0, 255)] * 3
    assert sorted(path.name for path in Path().iterdir()) == ["in", "out", "result.mov"]


@pytest.mark.parametrize(
    ("container", "name", "options"),
    [("matroska", "cutout", ""), ("nut", "prores", ""), ("mpegts", "matte", ""), ("", "hevc", "--objects")],
)
def test_named_pipes_carry_what_files_have(
    clip: Path, pool: ThreadPoolExecutor, container: str, name: str, options: str
) -> None:
    pool.submit(Path("in").write_bytes, remux(clip, "-c", "copy", "-f", container) if container else clip.read_bytes())
    received = pool.submit(Path("out").read_bytes)
    assert main(["segment", "in", "-o", "out", "--format", name, *options.split(), *QUICK]) == 0
    assert Path("out").is_fifo()
    Path("received").write_bytes(received.result())
    assert list_times(Path("received")) == list_times(clip)
    result = open_frames("received", audio=True)
    assert result.tracks.audio
    assert result.has_alpha == (name in ("cutout", "prores"))


@pytest.mark.heavy
def test_frames_leave_before_the_input_ends(clip: Path, pool: ThreadPoolExecutor) -> None:
    data = remux(clip, "-an", "-vf", "loop=30:8,setpts=N/25/TB,scale=96:64", "-r", "25", "-f", "yuv4mpegpipe")
    has_output = Event()

    def send() -> bool:
        with Path("in").open("wb") as pipe:
            pipe.write(data)
            pipe.flush()
            return has_output.wait(60)

    def receive() -> None:
        with Path("out").open("rb") as pipe, av.open(pipe, options={"probesize": "32"}) as file:
            for _ in file.demux():
                has_output.set()

    sent, _ = pool.submit(send), pool.submit(receive)
    assert main(["segment", "in", "-o", "out", "--format", "cutout", *QUICK]) == 0
    assert sent.result()


def test_a_pipe_named_mp4_gets_mp4(clip: Path, pool: ThreadPoolExecutor) -> None:
    os.mkfifo("out.mp4")
    received = pool.submit(Path("out.mp4").read_bytes)
    assert main([str(clip), "-o", "out.mp4", *QUICK]) == 0
    with av.open(io.BytesIO(received.result())) as file:
        assert "mp4" in file.format.name
        assert len(list(file.decode(video=0))) == COUNT


@pytest.mark.heavy
@pytest.mark.parametrize(("name", "start"), [("coco", b"{"), ("zip", b"PK"), ("cutout-webp", b"RIFF"), ("gif", b"GIF")])
def test_other_files_arrive_whole(
    clip: Path, name: str, start: bytes, capfdbinary: pytest.CaptureFixture[bytes]
) -> None:
    assert main([str(clip), "--format", name, "-o", "-", "--json", *QUICK]) == 0
    piped, messages = capfdbinary.readouterr()
    assert piped.startswith(start)
    assert b'"frames": 8' in messages
    assert main([str(clip), "--format", name, "-o", "files", *QUICK]) == 0
    assert [file.read_bytes() for file in Path("files").iterdir()] == [piped]


@pytest.mark.parametrize("name", ["cutout", "coco"])
def test_a_reader_that_leaves_ends_the_run_quietly(
    clip: Path, pool: ThreadPoolExecutor, name: str, capfd: pytest.CaptureFixture[str]
) -> None:
    keep_standard_output()
    pool.submit(lambda: Path("out").open("rb").close())
    assert main([str(clip), "--format", name, "-o", "out", "-q", *QUICK]) == 1
    assert capfd.readouterr() == ("", "")


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("CLIP --format masks -o -", "a pipe takes no folder of images"),
        ("CLIP --format mask cutout -o -", "a pipe takes one format"),
        ("CLIP --keep 9 -o -", "--keep 9"),
        ("--format mask - -o -", "the pipe is empty"),
        ("batch CLIP -o -", "isomer batch takes no pipe"),
        ("objects CLIP -o out", "isomer objects takes no pipe"),
    ],
)
def test_what_no_pipe_takes_is_refused(clip: Path, words: str, problem: str, capfd: pytest.CaptureFixture[str]) -> None:
    assert (
        main([*words.replace("CLIP", str(clip)).split(), "--size", "96", "--tracking", "0", "--detail", "0", "-q"]) == 2
    )
    piped, messages = capfd.readouterr()
    assert (piped, messages.count("\n")) == ("", 1)
    assert problem in messages
    assert sorted(path.name for path in Path().iterdir()) == ["in", "out"]


@pytest.mark.parametrize(
    "options",
    ["-an -c:v png -f image2pipe", "-an -c:v mjpeg -f image2pipe", "-c:v mjpeg -c:a pcm_s16le -f avi", "-an -f h264"],
)
def test_formats_without_an_index_are_read_whole_and_without_a_warning(
    clip: Path, options: str, pool: ThreadPoolExecutor, recwarn: pytest.WarningsRecorder
) -> None:
    pool.submit(Path("in").write_bytes, remux(clip, "-vf", "setpts=N/10/TB", "-r", "10", *options.split()))
    assert main(["in", "--format", "masks", "-o", "masks", *QUICK]) == 0
    assert len(list(Path("masks").iterdir())) == COUNT
    assert not [item for item in recwarn if item.category is UserWarning]


@pytest.mark.parametrize("seconds", [0.03, 0.2])
def test_a_short_broadcast_keeps_its_audio(clip: Path, seconds: float, pool: ThreadPoolExecutor) -> None:
    pool.submit(Path("in").write_bytes, remux(clip, "-c:v", "copy", "-af", f"atrim=0:{seconds}", "-f", "mpegts"))
    assert main(["in", "-o", "short.mp4", *QUICK]) == 0
    with av.open("short.mp4") as container:
        assert sum(frame.samples / frame.sample_rate for frame in container.decode(audio=0)) >= seconds - 0.01


@pytest.mark.heavy
def test_live_writes_the_cutout_into_a_mov(clip: Path, caplog: pytest.LogCaptureFixture) -> None:
    assert main(["live", str(clip), "-o", "out.mov", *QUICK_LIVE]) == 0
    with av.open("out.mov") as container:
        assert container.streams.video[0].cctx.name == "prores"
    assert "hiding" not in caplog.text


@pytest.mark.heavy
def test_live_says_first_what_it_hides(clip: Path) -> None:
    with pytest.warns(UserWarning, match="hiding what stands out or moves"):
        assert main(["live", str(clip), "-o", "out.mp4", "--invert", "--background", "black", "-q", *QUICK_LIVE]) == 0


def test_a_reader_that_leaves_on_windows_ends_the_run_quietly_too(capsys: pytest.CaptureFixture[str]) -> None:

    break_pipe_as_windows_does("models")
    assert (main(["models"]), capsys.readouterr().err) == (1, "")
