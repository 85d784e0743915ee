import shutil
import threading
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest
from numpy.typing import NDArray
from palettes import read_palette
from stand_ins.disks import fill_disk_at_frame

from isomer import Segmenter, segment_video
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.errors import InputError
from isomer.media import open_frames
from isomer.media.images.files import read_gray, read_image, write_image


@pytest.fixture(scope="module")
def rendered_clip(scene: Scene, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("scene") / "clip.mp4"
    write_clip(SceneSource(scene, 8, Fraction(25)), path)
    return path


@pytest.fixture
def clip(rendered_clip: Path, tmp_path: Path) -> Path:
    return Path(shutil.copy(rendered_clip, tmp_path))


def segment(clip: Path, weights: Path, *arguments: object, **options: object) -> tuple[Path, ...]:
    settings = {"model": weights, "size": 96, "backend": "torch", "device": "cpu", "tracking": 0, "detail": 0} | options
    return segment_video(clip, *arguments, **settings).outputs  # type: ignore[arg-type]


def decode_frames(path: Path) -> list[NDArray[np.uint8]]:
    with av.open(str(path)) as file:
        return [frame.to_ndarray(format="rgb24") for frame in file.decode(video=0)]


def test_default_output_is_an_overlay_next_to_the_video(clip: Path, weights: Path) -> None:
    (overlay,) = segment(clip, weights)
    assert overlay == clip.with_name("clip_overlay.mp4")
    source = open_frames(overlay)
    assert (source.size, source.fps, source.count) == ((256, 128), 25, 8)
    assert sorted(path.name for path in clip.parent.iterdir()) == ["clip.mp4", "clip_overlay.mp4"]


def test_masks_are_the_maps_at_the_threshold(clip: Path, weights: Path, tmp_path: Path) -> None:
    (masks,) = segment(clip, weights, tmp_path / "here", formats=["masks"], threshold=0.3)
    assert masks == tmp_path / "here"
    results = list(Segmenter(weights, size=96, tracking=0, detail=0, backend="torch", device="cpu")(open_frames(clip)))
    assert sorted(path.stem for path in masks.iterdir()) == [result.name for result in results]
    for result in results:
        expected = np.where(result.probability >= 0.3, 255, 0)
        np.testing.assert_array_equal(read_gray(masks / f"{result.name}.png"), expected)


@pytest.mark.filterwarnings("ignore:.*no object found")
def test_composites_have_the_background_and_keep_the_audio(weights: Path, tmp_path: Path) -> None:
    with av.open(str(tmp_path / "clip.mp4"), "w") as file:
        video, audio_stream = file.add_stream("libx264", rate=25), file.add_stream("aac", rate=16_000, layout="mono")
        video.cctx.width, video.cctx.height, video.cctx.pix_fmt = 96, 64, "yuv420p"
        for level in range(6):
            image = np.full((64, 96, 3), 40 * level, np.uint8)
            file.mux(video.encode(av.VideoFrame.from_ndarray(image, "rgb24")))
        samples = av.AudioFrame.from_ndarray(np.zeros((1, 4096), np.float32), "fltp", "mono")
        samples.sample_rate = 16_000
        for stream, last in ((video, None), (audio_stream, samples), (audio_stream, None)):
            file.mux(stream.encode(last))
    for audio in (True, False):
        composite, image_folder = segment(
            tmp_path / "clip.mp4",
            weights,
            tmp_path / "out",
            formats=["composite", "composites"],
            background="#102030",
            threshold=0.999,
            audio=audio,
        )
        with av.open(str(composite)) as file:
            assert len(file.streams.audio) == audio
        assert (read_image(image_folder / "00003.png") == (0x10, 0x20, 0x30)).all()


def test_several_outputs_at_once_go_into_one_folder(clip: Path, weights: Path, tmp_path: Path) -> None:
    formats = ["overlay", "mask", "cutout", "masks", "probabilities", "cutouts"]
    outputs = segment(clip, weights, tmp_path / "all", formats=formats)
    assert {path.parent for path in outputs} == {tmp_path / "all"}
    for path in outputs:
        if path.is_dir():
            assert len(list(path.iterdir())) == 8
        elif path.suffix in (".mp4", ".mov", ".webm"):
            assert len(decode_frames(path)) == 8


def test_stride_takes_every_nth_frame_at_its_time(clip: Path, weights: Path, tmp_path: Path) -> None:
    (masks,) = segment(clip, weights, tmp_path / "masks", formats=["masks"], stride=3)
    assert sorted(path.stem for path in masks.iterdir()) == ["00000", "00003", "00006"]
    (overlay,) = segment(clip, weights, tmp_path / "overlay.mp4", stride=3)
    with av.open(str(overlay)) as file:
        assert [frame.time for frame in file.decode(video=0)] == pytest.approx([0, 0.12, 0.24])


def test_a_folder_of_images_is_a_video(scene: Scene, weights: Path, tmp_path: Path) -> None:
    for index in range(3):
        write_image(tmp_path / "shots" / f"shot{index}.png", scene.render(index)[0])
    overlay, masks = segment(tmp_path / "shots", weights, tmp_path, formats=["overlay", "masks"], fps=12.5)
    assert masks == tmp_path / "shots_masks"
    assert open_frames(overlay).fps == 12.5
    assert sorted(path.name for path in masks.iterdir()) == ["shot0.png", "shot1.png", "shot2.png"]


def test_the_same_video_gives_the_same_bytes(clip: Path, weights: Path, tmp_path: Path) -> None:
    files = [segment(clip, weights, tmp_path / f"{run}.mp4")[0] for run in range(2)]
    assert files[0].read_bytes() == files[1].read_bytes()


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"threshold": 0.0}, "threshold=0.0: must be between 0 and 1"),
        ({"stride": 0}, "stride=0: must be 1 or more"),
        ({"stride": 8}, "only one frame at a stride of 8"),
        ({"formats": ["mask", "hologram"]}, "hologram: no such format"),
        ({"formats": []}, r"formats=\[\]: must be a list"),
        ({"formats": "overlay"}, "formats=overlay: must be a list"),
        ({"model": "isomer_resnet"}, "unknown model"),
        ({"size": 1}, "size=1: must be 64 to 4096 pixels$"),
    ],
)
def test_bad_options_are_refused_and_nothing_is_written(
    clip: Path, weights: Path, options: dict[str, object], message: str
) -> None:
    with pytest.raises(InputError, match=message):
        segment(clip, weights, **options)
    assert [path.name for path in clip.parent.iterdir()] == ["clip.mp4"]


def test_list_of_frames_is_refused_as_a_video_path(images: list[NDArray[np.uint8]]) -> None:
    with pytest.raises(InputError, match=r"^video=list: not a path; isomer\.Segmenter takes frames"):
        segment_video(images)  # type: ignore[arg-type]


def test_video_with_one_frame_is_refused(scene: Scene, weights: Path, tmp_path: Path) -> None:
    write_clip(SceneSource(scene, 1), tmp_path / "one.mp4")
    with pytest.raises(InputError, match=r"one\.mp4: has only one frame; motion needs at least two"):
        segment(tmp_path / "one.mp4", weights)
    assert [path.name for path in tmp_path.iterdir()] == ["one.mp4"]


def test_a_failure_midway_leaves_neither_files_nor_threads(clip: Path, weights: Path) -> None:

    fill_disk_at_frame(3)
    with pytest.raises(OSError, match="No space left") as caught:
        segment(clip, weights, formats=["overlay", "masks"])
    assert caught.value.__traceback__ is not None  # which holds the frames of the functions, and these the stages
    assert not any(thread.name == "isomer-prefetch" for thread in threading.enumerate())
    assert [path.name for path in clip.parent.iterdir()] == ["clip.mp4"]


@pytest.mark.parametrize(("threshold", "has_warning"), [(0.5, False), (0.999999, True)])
def test_video_without_an_object_gives_a_warning(
    clip: Path, weights: Path, threshold: float, has_warning: bool, recwarn: pytest.WarningsRecorder
) -> None:
    segment(clip, weights, size=64, threshold=threshold)
    assert (
        sum("clip.mp4: no object found, all masks are empty" in str(warning.message) for warning in recwarn)
        == has_warning
    )


def test_warning_for_a_video_without_motion_gives_advice(tmp_path: Path) -> None:
    for index in range(3):
        write_image(tmp_path / "still" / f"{index}.png", np.full((96, 128, 3), 128, np.uint8))
    with pytest.warns(UserWarning, match=r"^still: no object found, all masks are empty; choose the object .* --at"):
        segment_video(tmp_path / "still", size=64)


def test_palette_output_has_object_ids_only_inside_the_masks(clip: Path, weights: Path, tmp_path: Path) -> None:
    formats = ["palette", "masks", "overlay"]
    palette_folder, masks, overlay = segment(clip, weights, tmp_path, formats=formats, objects=True, threshold=0.3)
    labeled_pixels = 0
    for frame in open_frames(clip):
        labels = read_palette(palette_folder / f"{frame.name}.png")
        labeled_pixels += np.count_nonzero(labels)
        assert not labels[read_gray(masks / f"{frame.name}.png") == 0].any()
    assert labeled_pixels
    assert len(decode_frames(overlay)) == 8
