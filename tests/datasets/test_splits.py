from pathlib import Path

import pytest

from isomer.datasets.splits import read_split, select_sequences
from isomer.errors import InputError

SEQUENCES = {"goat": 1, "my dog": 2, "swan": 3}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_split_files_are_read_in_any_encoding_and_line_ending(encoding: str, newline: str, tmp_path: Path) -> None:
    (tmp_path / "val.txt").write_bytes(newline.join(["goat", "", "my dog", "goat"]).encode(encoding))
    assert read_split(tmp_path / "val.txt") == ["goat", "my dog"]


@pytest.mark.parametrize(
    "line",
    [
        "goat",
        " goat ",
        "./goat",
        "goat/",
        "goat\\",
        "JPEGImages/goat",
        "goat 12",
        "/JPEGImages/goat/0.jpg /Annotations/goat/0.png",
    ],
)
def test_lines_name_a_sequence(line: str, tmp_path: Path) -> None:
    (tmp_path / "val.txt").write_text(f"{line}\n")
    assert select_sequences("data", SEQUENCES, [str(tmp_path / "val.txt")]) == {"goat": 1}


def test_sequences_are_selected_in_order_and_excluded() -> None:
    assert select_sequences("data", SEQUENCES) == SEQUENCES
    assert list(select_sequences("data", SEQUENCES, ["swan", "my dog"])) == ["my dog", "swan"]
    assert list(select_sequences("data", SEQUENCES, exclude=["my dog"])) == ["goat", "swan"]
    assert list(select_sequences("data", SEQUENCES, ["swan", "goat"], ["goat"])) == ["swan"]


def test_errors_name_missing_sequences_and_empty_selections(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"gaot: neither a sequence of data nor a file .*did you mean goat"):
        select_sequences("data", SEQUENCES, ["gaot"])
    with pytest.raises(InputError, match="data: has no sequence blackswan"):
        select_sequences("data", SEQUENCES, ["davis16-val"])
    with pytest.raises(InputError, match="goat: no other sequence is selected"):
        select_sequences("data", SEQUENCES, ["goat"], ["goat"])
    (tmp_path / "empty.txt").write_text("\n")
    with pytest.raises(InputError, match="contains no names"):
        read_split(tmp_path / "empty.txt")
