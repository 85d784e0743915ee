"""Batches of videos on several drives of Windows."""

from pathlib import Path, PureWindowsPath

import pytest

from isomer.batch.inputs import _shorten_paths, find_videos


@pytest.mark.parametrize(
    "expected",
    [
        {r"C:\clips\a.mp4": "a.mp4", r"c:\Clips\birds\a.mp4": "birds/a.mp4"},
        {r"C:\clips\a.mp4": "C/a.mp4", r"D:\x\a.mp4": "D/x/a.mp4", r"D:\y\a.mp4": "D/y/a.mp4"},
        {r"C:\a.mp4": "C/a.mp4", r"\\nas\films\old\a.mp4": "nas/films/a.mp4", r"\\?\E:\a.mp4": "E/a.mp4"},
    ],
    ids=["one drive", "two drives", "network"],
)
def test_drives_get_folders_only_if_there_are_several(expected: dict[str, str]) -> None:
    paths = _shorten_paths([PureWindowsPath(video) for video in expected])
    assert {str(video): path.as_posix() for video, path in paths.items()} == expected


def test_videos_of_the_same_name_on_two_drives_get_their_own_outputs(tmp_path: Path) -> None:
    example = Path(__file__).absolute().parents[1] / "examples" / "clip.mp4"
    if example.drive == tmp_path.drive:
        pytest.skip("needs the checkout and the temporary folder on two drives")
    (tmp_path / "clip.mp4").touch()
    videos = find_videos([example, tmp_path / "clip.mp4"], tmp_path / "out")
    assert [video.target for video in videos] == [
        tmp_path / "out" / path.drive[0] / "clip" for path in (example, tmp_path)
    ]
