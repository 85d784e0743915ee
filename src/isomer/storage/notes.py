"""What a run needs beside its maps to go on after a stop."""

SHOTS, SEARCH, IDENTITIES = "shots", "search", "identities"
"""Names of the notes: the `ShotList`, the detector's choices, and who is who."""


class Notes:
    """Plain data that a stopped run leaves for the next one, by name. This base class stores nothing."""

    may_write = False

    def read(self, name: str) -> bytes | None:
        """Return a note, or None if there is none."""
        return None

    def write(self, name: str, data: bytes) -> None:
        """Store a note. It must hold no pixels, because these may show whom the output hides."""
