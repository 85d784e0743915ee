"""Closed captions that travel inside the frames of H.264, HEVC and MPEG-2, as on television (CEA-608 and CEA-708)."""

from av import VideoFrame

_TEXT_KINDS = 0b100, 0b101, 0b110  # last bits of the header of a valid pair: both fields of CEA-608, data of CEA-708
_FIRST_CHARACTER = 0x20  # lower codes are padding and commands


def carries_captions(picture: VideoFrame) -> bool:
    """Whether a decoded frame has characters of a caption. Many videos without captions carry padding there."""
    data = bytes(picture.side_data.get("A53_CC") or b"")
    entries = zip(data[0::3], data[1::3], strict=False)  # each has a header and a pair of codes
    return any(header & 0b111 in _TEXT_KINDS and code & 0x7F >= _FIRST_CHARACTER for header, code in entries)
