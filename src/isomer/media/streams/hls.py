"""Playlists of HTTP Live Streaming (RFC 8216): the choice of a rendition, and addresses."""

import re
from urllib.parse import urljoin

SIGNATURE = b"#EXTM3U"
"""First bytes of a playlist."""
_RENDITION = re.compile(r"^#EXT-X-STREAM-INF:(.*)\n(?:\s*#.*\n)*\s*([^#\s].*)", re.MULTILINE)
_ADDRESS = re.compile(r'^[^#\s].*|(?<=URI=")[^"]+', re.MULTILINE)
_ATTRIBUTE = re.compile(r'([A-Z0-9-]+)=("[^"]*"|[^,]*)')
_AUDIO_ONLY = re.compile(r'(?i)"(\s*(mp4a|ac-3|ec-3|ac-4|opus|flac|alac)[^,"]*,?)+"')  # as the attribute CODECS


def resolve_addresses(playlist: str, url: str) -> str:
    """Return a playlist with absolute addresses, given the address that it came from after any redirection."""
    lines = "\n".join(line.strip() for line in playlist.splitlines())
    return _ADDRESS.sub(lambda address: urljoin(url, address[0]), lines) + "\n"


def rank_renditions(playlist: str, max_pixels: int) -> list[str]:
    """Return the addresses in a master playlist, the best first; none for a playlist of segments.

    The best has the most pixels up to `max_pixels`, and then the highest bit rate.
    """

    def rank(rendition: tuple[str, str]) -> tuple[bool, bool, int, int]:
        attributes = dict(_ATTRIBUTE.findall(rendition[0]))
        size = re.match(r"(\d{1,9})[xX](\d{1,9})", attributes.get("RESOLUTION", ""))
        rate = re.match(r"\d{1,18}", attributes.get("BANDWIDTH", ""))
        pixels = int(size[1]) * int(size[2]) if size else 0
        has_video = not _AUDIO_ONLY.fullmatch(attributes.get("CODECS", ""))
        return has_video, pixels <= max_pixels, pixels, int(rate[0]) if rate else 0

    return [address for _, address in sorted(_RENDITION.findall(playlist), key=rank, reverse=True)]
