"""Access tokens: where they come from, and how an address carries one."""

import hmac
import os
import secrets
from pathlib import Path
from urllib.parse import urlencode

from isomer.errors import InputError
from isomer.system.files import decode_text


def create_token() -> str:
    """Return a random token of letters and digits, which a double click selects as one word."""
    return secrets.token_hex(24)


def read_token(file: Path | None = None) -> str | None:
    """Return the token that the user has set, in a file or else in `ISOMER_TOKEN`; None if there is none.

    Raises:
        InputError: The file cannot be read, or is empty.
    """
    if file is None:
        return os.environ.get("ISOMER_TOKEN", "").strip() or None
    try:
        token = decode_text(file.read_bytes()).strip()
    except (OSError, UnicodeDecodeError) as error:
        raise InputError(f"{file}: cannot be read; use a text file with the token") from error
    if not token:
        raise InputError(f"{file}: is empty; write the token to it")
    return token


def is_same_token(sent: str, token: str) -> bool:
    """Return whether a client has sent the token, in a time that does not depend on how much of it is right."""
    return hmac.compare_digest(sent.strip().encode(), token.encode())


def add_token(origin: str, token: str | None) -> str:
    """Return the address of the page at `http://HOST:PORT` with a token, which the page then sends."""
    return f"{origin}/?{urlencode({'token': token})}" if token else origin
