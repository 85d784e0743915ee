"""Annotations as other tools write them."""

import json
import re
import warnings
import zipfile
from itertools import islice, product
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from encoded_videos import encode, moving_images
from numpy.typing import NDArray
from PIL import Image

from isomer.errors import InputError
from isomer.media import open_frames
from isomer.media.annotations.source import open_masks
from isomer.media.convert import convert_masks
from isomer.media.images.files import encode_image, write_image

WIDTH, HEIGHT = 160, 96
BOX = [[40, 20, 100, 20, 100, 60, 40, 60]]


def areas(path: Path) -> list[int]:
    """Return the number of object pixels of every frame."""
    return [int(frame.mask().sum()) for frame in open_masks(path)]


def cvat(folder: Path, shapes: str, metadata: str, parent: str = "task") -> Path:
    size = f"<original_size><width>{WIDTH}</width><height>{HEIGHT}</height></original_size>"
    inside, beside = ("", size) if parent == "job" else (size, "")
    end = ">".join(f"</{part}" for part in reversed(parent.split("><")))
    meta = f"<meta><{parent}>{metadata}{inside}{end}>{beside}</meta>"
    path = folder / "annotations.xml"
    path.write_text(f'<annotations>{meta}<track id="0" label="dog">{shapes}</track></annotations>')
    return path


def box(frame: int, right: int, attributes: str = "") -> str:
    return f'<box frame="{frame}" xtl="10" ytl="20" xbr="{right}" ybr="60" outside="0" {attributes}/>'


@pytest.mark.parametrize(
    ("parent", "metadata", "frame_indices"),
    [
        ("task", "<size>3</size>", (0, 1, 2)),
        ("task", "<size>3</size><start_frame>10</start_frame><frame_filter>step=5</frame_filter>", (10, 15, 20)),
        ("task", "<size>3</size><start_frame>10</start_frame><frame_filter>step = 5</frame_filter>", (10, 15, 20)),
        ("project><tasks><task", "<size>3</size>", (0, 1, 2)),
        ("job", "<size>3</size><start_frame>100</start_frame><frame_filter></frame_filter>", (100, 101, 102)),
        ("task", "<size>3</size>", (0, 2, 4)),  # as earlier versions wrote it with --stride 2
    ],
)
def test_cvat_counts_frames_as_the_video_does(
    tmp_path: Path, parent: str, metadata: str, frame_indices: tuple[int, ...]
) -> None:
    shapes = "".join(box(frame_index, 20 + 10 * index) for index, frame_index in enumerate(frame_indices))
    path = cvat(tmp_path, shapes, metadata, parent)
    assert areas(path) == [400, 800, 1200]
    assert [frame.name for frame in open_masks(path)] == [f"{frame_index:05d}" for frame_index in frame_indices]


def test_cvat_shapes_may_be_round_and_rotated(tmp_path: Path) -> None:
    ellipse = '<ellipse frame="0" cx="80" cy="48" rx="30" ry="10" rotation="90" outside="0"/>'
    (frame,) = open_masks(cvat(tmp_path, ellipse, "<size>1</size>"))
    rows, columns = np.nonzero(frame.mask())
    assert frame.mask().sum() == pytest.approx(np.pi * 300, rel=0.02)
    assert (rows.min(), rows.max(), columns.min(), columns.max()) == (18, 77, 70, 89)
    (frame,) = open_masks(cvat(tmp_path, box(0, 30, 'rotation="90.0"'), "<size>1</size>"))
    rows, columns = np.nonzero(frame.mask())
    assert (rows.min(), rows.max(), columns.min(), columns.max()) == (30, 49, 0, 39)


def test_cvat_for_images_is_read_in_document_order(tmp_path: Path) -> None:
    shape = '<box xtl="10" ytl="20" xbr="{}" ybr="60"/>'
    images = "".join(
        f'<image id="{i}" name="a/f{9 - i}.jpg" width="{WIDTH}" height="{HEIGHT}">{shape.format(20 + 10 * i)}</image>'
        for i in range(2)
    )
    (tmp_path / "a.xml").write_text(f"<annotations>{images}</annotations>")
    assert [(frame.name, frame.mask().sum()) for frame in open_masks(tmp_path / "a.xml")] == [("f9", 400), ("f8", 800)]


def test_shapes_without_an_area_are_reported(tmp_path: Path) -> None:
    line = '<polyline frame="0" points="1,1;20,20" outside="0"/>'
    with pytest.warns(UserWarning, match="ignores 1 polyline, which have no area"):
        assert areas(cvat(tmp_path, line + box(0, 20), "<size>1</size>")) == [400]
    with pytest.raises(InputError, match="only 1 polyline"):
        open_masks(cvat(tmp_path, line, "<size>1</size>"))


def coco(names: list[str], **entries: Any) -> str:
    images = [{"id": i, "file_name": name, "width": WIDTH, "height": HEIGHT} for i, name in enumerate(names)]
    annotations = [{"id": i + 1, "image_id": i, "category_id": 1, **entries} for i in range(len(names))]
    return json.dumps({"images": images, "annotations": annotations, "categories": [{"id": 1, "name": "dog"}]})


def test_boxes_of_coco_are_rectangles(tmp_path: Path) -> None:
    path = tmp_path / "boxes.json"
    path.write_text(coco(["a.png", "b.png"], segmentation=[], bbox=[40.0, 20.0, 60.0, 40.0]))
    assert areas(path) == [2400, 2400]
    path.write_text(coco(["a.png"], segmentation=[], bbox=[60, 20, 40, 20], attributes={"rotation": 90.0}))
    (frame,) = open_masks(path)
    assert frame.mask()[10:50, 70:90].all()
    assert frame.mask().sum() == 800


def test_frames_of_coco_are_in_the_order_of_the_list(tmp_path: Path) -> None:
    """Label Studio puts random digits before every name."""
    names = [f"images/{digits}-frame_{i}.png" for i, digits in enumerate(("ffee0011", "00aa1122", "77bb3344"))]
    (tmp_path / "result.json").write_text(coco(names, segmentation=BOX))
    assert [frame.name for frame in open_masks(tmp_path / "result.json")] == ["frame_0", "frame_1", "frame_2"]


@pytest.mark.parametrize("has_images", [False, True])
@pytest.mark.parametrize("format_name", ["coco", "cvat"])
def test_exports_are_read_as_they_are_downloaded(tmp_path: Path, format_name: str, has_images: bool) -> None:
    with zipfile.ZipFile(tmp_path / "export.zip", "w") as archive:
        if format_name == "coco":
            archive.writestr("annotations/instances_default.json", coco(["frame_000000.PNG"], segmentation=BOX))
        else:
            archive.writestr("annotations.xml", cvat(tmp_path, box(0, 70), "<size>1</size>").read_bytes())
        if has_images:
            archive.writestr("images/frame_000000.PNG", encode_image(np.full((HEIGHT, WIDTH, 3), 99, np.uint8)))
        archive.extractall(tmp_path / "unpacked")
    assert areas(tmp_path / "export.zip") == areas(tmp_path / "unpacked") == [2400]


def region(kind: str, **value: Any) -> dict[str, Any]:
    return {"id": kind, "type": kind, "original_width": 200, "original_height": 100, "value": value}


def test_label_studio_shapes_become_objects(tmp_path: Path) -> None:
    """Lengths are in percent, and a rectangle rotates around its corner."""
    regions = [
        region("rectanglelabels", x=50, y=10, width=10, height=20, rotation=90, rectanglelabels=["dog"]),
        region("polygonlabels", points=[[0, 0], [10, 0], [10, 10], [0, 10]], polygonlabels=["cat"]),
        region("ellipselabels", x=80, y=50, radiusX=5, radiusY=10, ellipselabels=["dog"]),
        region("choices", choices=["good"]),
    ]
    discarded = {"was_cancelled": True, "result": []}
    task = {"data": {"image": "/data/upload/1/0123abcd-a%20b.png"}, "annotations": [discarded, {"result": regions}]}
    (tmp_path / "export.json").write_text(json.dumps([task]))
    (frame,) = open_masks(tmp_path / "export.json")
    assert frame.name == "a b"
    assert frame.labels is not None
    assert (frame.labels[10:30, 80:100] == 1).all()
    assert (frame.labels[:10, :20] == 2).all()
    assert (frame.labels == 1).sum() == pytest.approx(400 + np.pi * 100, rel=0.02)


def test_a_task_of_label_studio_may_have_only_the_id_of_its_prediction(tmp_path: Path) -> None:
    shapes = {"result": [region("rectanglelabels", x=0, y=0, width=10, height=10, rectanglelabels=["1"])]}
    skipped = {"was_cancelled": True, "result": [], "prediction": {}}
    annotations = [[shapes], [skipped], [], [skipped | {"prediction": shapes}]]
    tasks = [{"data": {"image": f"{n}.png"}, "annotations": annotations[n], "predictions": [286]} for n in range(4)]
    (tmp_path / "export.json").write_text(json.dumps(tasks))
    with pytest.warns(UserWarning, match="only the IDs of the predictions for 1, 2, so these frames are empty"):
        assert areas(tmp_path / "export.json") == [200, 0, 0, 200]
    (tmp_path / "export.json").write_text(json.dumps(tasks[1:3]))
    with pytest.raises(InputError, match="only the IDs of predictions"):
        open_masks(tmp_path / "export.json")


def test_objects_keep_their_ids_when_cvat_numbers_tracks_anew(tmp_path: Path) -> None:
    """A track that is added in CVAT has the attribute's default, 0."""
    (tmp_path / "masks").mkdir()
    write_image(tmp_path / "masks" / "0.png", colored([(0, 0, 128), (128, 0, 0)]))  # objects 4 and 1
    convert_masks(tmp_path / "masks", tmp_path / "cvat.xml")
    track_ids = iter(range(2))
    text = re.sub(r'<track id="\d+"', lambda _: f'<track id="{next(track_ids)}"', (tmp_path / "cvat.xml").read_text())
    added = '<box frame="0" xtl="110" ytl="20" xbr="140" ybr="60"><attribute name="object_id">0</attribute></box>'
    (tmp_path / "cvat.xml").write_text(text.replace("</annotations>", f'<track id="2">{added}</track></annotations>'))
    (frame,) = open_masks(tmp_path / "cvat.xml")
    assert frame.labels[40, [25, 75, 125]].tolist() == [4, 1, 2]


def test_the_other_exports_of_cvat_keep_the_id_too(tmp_path: Path) -> None:
    (tmp_path / "a.json").write_text(coco(["a.png"], segmentation=BOX, attributes={"track_id": 0, "object_id": 7.0}))
    shape = '<box xtl="10" ytl="20" xbr="30" ybr="60"><attribute name="object_id">7</attribute></box>'
    image = f'<image id="0" name="a.png" width="{WIDTH}" height="{HEIGHT}">{shape}</image>'
    (tmp_path / "a.xml").write_text(f"<annotations>{image}</annotations>")
    assert [frame.labels.max() for name in ("a.json", "a.xml") for frame in open_masks(tmp_path / name)] == [7, 7]


def test_label_studio_export_reads_back_unchanged(tmp_path: Path) -> None:
    (tmp_path / "masks").mkdir()
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    mask[20:60, 40:100] = 255
    for index in range(3):
        write_image(tmp_path / "masks" / f"{index}.png", np.roll(mask, index))
    convert_masks(tmp_path / "masks", tmp_path / "tasks.json", formats=["label-studio"])
    for index, frame in enumerate(open_masks(tmp_path / "tasks.json")):
        assert np.array_equal(frame.mask(), np.roll(mask, index) > 0)


def colored(colors: list[tuple[int, int, int]]) -> NDArray[np.uint8]:
    image = np.zeros((HEIGHT, WIDTH, 3), np.uint8)
    for index, color in enumerate(colors):
        image[20:60, 10 + 50 * index : 40 + 50 * index] = color
    return image


@pytest.mark.parametrize("suffix", [".png", ".jpg", ".mp4"])
@pytest.mark.parametrize(
    "colors", [[(255, 0, 0), (0, 255, 0), (0, 0, 255)], [(128, 0, 0), (0, 128, 0), (128, 128, 0)], [(64, 0, 0)]]
)
def test_colors_are_objects(tmp_path: Path, suffix: str, colors: list[tuple[int, int, int]]) -> None:
    """Dark colors too; colors of the DAVIS palette get their palette index as object ID."""
    image = colored(colors)
    path = tmp_path / "colors"
    if suffix == ".mp4":
        path = encode(tmp_path / "colors.mp4", [image] * 2, options={"crf": "10"})
    else:
        path.mkdir()
        Image.fromarray(image).save(path / f"0{suffix}", quality=90)
    expected = [8] if len(colors) == 1 else [1, 2, 3]
    for frame in open_masks(path):
        assert frame.labels is not None
        for index, object_id in enumerate(expected):
            assert (frame.labels[24:56, 14 + 50 * index : 36 + 50 * index] == object_id).all()
        assert (frame.labels != 0).sum() == pytest.approx(1200 * len(colors), rel=0.1)


@pytest.mark.parametrize("ids", [[1, 2, 3], [24001, 26001, 26002]])
def test_gray_values_are_objects(tmp_path: Path, ids: list[int]) -> None:
    """The values count from 1, or are 16-bit IDs as in Cityscapes and KITTI MOTS."""
    labels = np.zeros((40, 60), np.uint8)
    for object_id in (1, 2, 3):
        labels[5:30, 15 * object_id : 15 * object_id + 10] = object_id
    values = np.array([0, *ids])[labels].astype(np.uint8 if ids[0] == 1 else np.uint16)
    (tmp_path / "ids").mkdir()
    Image.fromarray(values).save(tmp_path / "ids" / "0.png")
    with pytest.warns(UserWarning, match="are read as objects"):
        (frame,) = open_masks(tmp_path / "ids")
    assert np.array_equal(frame.labels, labels)


def test_colors_on_a_transparent_background_are_objects(tmp_path: Path) -> None:
    image = colored([(255, 0, 0), (0, 0, 255)])
    (tmp_path / "layers").mkdir()
    alpha = np.where(image.any(axis=2, keepdims=True), np.uint8(255), np.uint8(0))
    Image.fromarray(np.concatenate([np.where(alpha, image, np.uint8(200)), alpha], axis=2)).save(
        tmp_path / "layers/0.png"
    )
    (frame,) = open_masks(tmp_path / "layers")
    assert frame.labels is not None
    assert [int((frame.labels == object_id).sum()) for object_id in (1, 2)] == [1200, 1200]


def test_photographs_are_refused_as_masks(tmp_path: Path) -> None:
    noise = np.random.default_rng(1).integers(0, 255, (12, 20, 3), np.uint8)
    (tmp_path / "photos").mkdir()
    write_image(tmp_path / "photos" / "0.png", np.kron(noise, np.ones((8, 8, 1), np.uint8)))
    write_image(tmp_path / "photos" / "1.png", np.kron(noise[::-1] // 2, np.ones((8, 8, 1), np.uint8)))
    with pytest.raises(InputError, match="contains photographs, not masks"):
        list(open_masks(tmp_path / "photos"))


@pytest.mark.parametrize(("names", "first_index"), [((0, 2, 4), 0), ((2, 4, 6), 1)])
def test_masks_of_some_frames_are_matched_by_name(tmp_path: Path, names: tuple[int, ...], first_index: int) -> None:
    """Names may count from 1, as ffmpeg's do; the last name shows whether they do."""
    clip = encode(tmp_path / "clip.mp4", moving_images(6, WIDTH, HEIGHT), fps=10)
    (tmp_path / "masks").mkdir()
    for name in names:
        write_image(tmp_path / "masks" / f"{name:05d}.png", np.full((HEIGHT, WIDTH), 255, np.uint8))
    with pytest.warns(UserWarning, match="masks of 3 of 6 frames"):
        summary = convert_masks(tmp_path / "masks", tmp_path / "out", formats=["cutouts"], video=clip)
    assert summary.frames == 3
    written_names = sorted(file.stem for file in (tmp_path / "out").iterdir())
    assert written_names == [f"{index:05d}" for index in range(first_index, 6, 2)]


@pytest.mark.parametrize("ending", ["_480p", "_mask1", "_gtFine_labelIds"])
def test_names_of_masks_may_have_other_numbers(tmp_path: Path, ending: str) -> None:
    for index in range(4):
        write_image(tmp_path / "frames" / f"a_000007_{index:06d}_leftImg8bit.png", moving_images(1, WIDTH, HEIGHT)[0])
    for index in (1, 3):
        write_image(tmp_path / "masks" / f"a_000007_{index:06d}{ending}.png", np.full((HEIGHT, WIDTH), 255, np.uint8))
    with pytest.warns(UserWarning, match="masks of 2 of 4 frames"):
        convert_masks(tmp_path / "masks", tmp_path / "out", formats=["masks"], video=tmp_path / "frames")
    written_names = sorted(file.stem for file in (tmp_path / "out").iterdir())
    assert written_names == ["a_000007_000001_leftImg8bit", "a_000007_000003_leftImg8bit"]


def test_several_masks_of_a_frame_are_its_objects(tmp_path: Path) -> None:
    clip = encode(tmp_path / "clip.mp4", moving_images(3, WIDTH, HEIGHT))
    for index, object_id in product(range(3), (1, 2)):
        mask = np.zeros((HEIGHT, WIDTH), np.uint8)
        mask[:, 20 * object_id : 20 * object_id + 10 + index] = 255
        write_image(tmp_path / "masks" / f"img_{index:03d}_{object_id:03d}.png", mask)
    convert_masks(tmp_path / "masks", tmp_path / "out", formats=["palette"], video=clip)
    for index, frame in enumerate(open_masks(tmp_path / "out")):
        assert [int((frame.labels == object_id).sum()) for object_id in (1, 2)] == [HEIGHT * (10 + index)] * 2
    with pytest.warns(UserWarning, match="each image is read as a frame"):
        convert_masks(tmp_path / "masks", tmp_path / "masks.mp4")


def test_masks_of_another_size_are_scaled(tmp_path: Path) -> None:
    clip = encode(tmp_path / "clip.mp4", moving_images(2, WIDTH, HEIGHT))
    (tmp_path / "masks").mkdir()
    for index in range(2):
        mask = np.zeros((HEIGHT // 2, WIDTH // 2), np.uint8)
        mask[10:30, 20:50] = 255
        write_image(tmp_path / "masks" / f"{index:05d}.png", mask)
    with pytest.warns(UserWarning, match="masks of 80x48 are scaled to the video's 160x96"):
        convert_masks(tmp_path / "masks", tmp_path / "out", formats=["masks"], video=clip)
    assert areas(tmp_path / "out") == [2400, 2400]


def test_gray_masks_are_read_without_a_warning(tmp_path: Path) -> None:
    (tmp_path / "masks").mkdir()
    for index, suffix in product(range(2), (".png",)):
        write_image(tmp_path / "masks" / f"{index}{suffix}", np.dstack([colored([(255, 255, 255)])[..., 0]] * 3))
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        assert [frame.labels for frame in open_masks(tmp_path / "masks")] == [None, None]


def test_a_video_of_a_scene_is_refused_as_masks(tmp_path: Path) -> None:
    frames = islice(open_frames(Path(__file__).parents[3] / "examples" / "clip.mp4"), 3)
    path = encode(tmp_path / "scene.mp4", (frame.image for frame in frames), options={"preset": "ultrafast"})
    with pytest.raises(InputError, match=r"contains photographs, not masks \(no areas of one color\)"):
        open_masks(path)
