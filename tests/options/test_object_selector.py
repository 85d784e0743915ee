import pytest

from isomer.options.object_selector import FramePoint, FrameReference, parse_selector, parse_time


@pytest.mark.parametrize(
    ("text", "selector"),
    [
        ("1", 1),
        ("255", 255),
        ("0.42,0.55@3.2s", FramePoint(0.42, 0.55, FrameReference(3.2, is_index=False))),
        ("0,1@80", FramePoint(0, 1, FrameReference(80, is_index=True))),
        ("largest", "largest"),
        ("center", "center"),
        ("centre", "center"),
    ],
)
def test_valid_selectors_are_parsed(text: str, selector: object) -> None:
    assert parse_selector(text) == selector


@pytest.mark.parametrize(
    "text",
    ["", "0", "256", "-1", "1.5", "²", "left", "0.5@3s", "0.5,0.5,0.5@3s", "1.1,0@3s", "nan,0@3s", "0,0@s", "0,0@"],
)
def test_invalid_selectors_are_refused(text: str) -> None:
    with pytest.raises(ValueError, match="must be"):
        parse_selector(text)


@pytest.mark.parametrize(("text", "seconds"), [("12.5s", 12.5), ("0:05", 5), ("1:02.5", 62.5), ("1:00:01", 3601)])
def test_times_in_seconds_and_clock_format_are_parsed(text: str, seconds: float) -> None:
    assert parse_time(text) == FrameReference(seconds, is_index=False)


@pytest.mark.parametrize("text", ["", "s", "3.2", "1:", "1:2:3:4", "-1s", "-1", "infs", "nans", "3m"])
def test_invalid_times_are_refused(text: str) -> None:
    with pytest.raises(ValueError, match="a time must be"):
        parse_time(text)
