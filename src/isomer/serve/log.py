"""Log of the server: one event per line, such as `request method=GET path=/health status=200 time=...`."""

import json
import logging
import re
import time

_log = logging.getLogger("isomer.serve")
_PLAIN = re.compile(r"[\w./:+-]+")


def log_event(level: int, event: str, **fields: object) -> None:
    """Log an event with its fields and the time. Values of more than one word are quoted as in JSON."""
    if _log.isEnabledFor(level):
        fields["time"] = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        _log.log(level, " ".join([event, *(f"{name}={_quote(str(value))}" for name, value in fields.items())]))


def _quote(value: str) -> str:
    return value if _PLAIN.fullmatch(value) else json.dumps(value, ensure_ascii=False)
