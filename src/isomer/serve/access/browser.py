"""Opens a page in the user's browser, and keeps its token from the other users of the machine.

These can read a browser's command line. So the browser gets a file that only this user can read, and that leads to the
page. It lies in the home folder under a visible name, because a browser from a snap, such as Ubuntu's, can read neither
hidden nor temporary folders.
"""

import atexit
import html
import os
import sys
import tempfile
import webbrowser
from contextlib import suppress
from pathlib import Path
from threading import Thread, Timer

from isomer.system.files import discard

_FILE_SECONDS = 120  # for which the file stays; the first start of a browser can take a minute
_REDIRECTION = """<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url={page}">
<title>Isomer</title>
<a href="{page}">Open Isomer</a>
"""


def open_in_browser(page: str) -> None:
    """Open the address of a page, which may have a token, without waiting for the browser.

    Without a home folder that can be written, nothing is opened. The user then has the printed address.
    """
    with suppress(OSError, RuntimeError):
        address = page if _runs_on_windows() else _write_redirection(page).as_uri()
        Thread(target=webbrowser.open, args=(address,), daemon=True).start()


def _runs_on_windows() -> bool:
    """Whether this is Windows, which hides command lines from its other users.

    WSL counts too: it belongs to one user of Windows, whose browser does not find its files.
    """
    return sys.platform == "win32" or bool(os.environ.get("WSL_DISTRO_NAME"))


def _write_redirection(page: str) -> Path:
    """Write a private file that leads to a page. It is removed after a while, or when the program ends."""
    descriptor, name = tempfile.mkstemp(".html", "open-isomer-", Path.home())
    path = Path(name)
    atexit.register(discard, path)
    removal = Timer(_FILE_SECONDS, discard, [path])
    removal.daemon = True
    removal.start()
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(_REDIRECTION.format(page=html.escape(page)))
    return path
