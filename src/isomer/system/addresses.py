"""URLs without their credentials, for names and messages."""

import re

_SCHEME = r"\b[a-zA-Z][a-zA-Z0-9+.-]+:/+"  # a `Path` has lost the second slash
_PLAIN_NAME = r"[\w.-]{0,15}"  # longer ones may be keys


def describe_address(url: str) -> str:
    """Return the scheme and host of a URL, and the last part of its path if that is a short, plain name.

    Cameras and services put passwords before the host, into the query and into the path.
    """
    scheme, _, rest = url.partition(":/")
    credentials, _, rest = rest.lstrip("/").rpartition("@")  # people do not escape the @ or / of a password
    if "=" in credentials and re.search("[/?]", credentials):  # the @ may be within a query
        return f"{scheme}://..."
    host, *parts = re.split("[?#]", rest)[0].split("/")
    host = re.split(r"[^\w.:\[\]-]", host)[0]
    if not parts:
        return f"{scheme}://{host}"
    if scheme.lower().startswith("rtmp") or not re.fullmatch(_PLAIN_NAME, parts[-1]):  # RTMP ends with its key
        return f"{scheme}://{host}/..."
    return f"{scheme}://{host}/{'.../' * (len(parts) > 1)}{parts[-1]}"


def hide_credentials(text: str) -> str:
    """Return a message in which URLs with a user or a query are those of `describe_address`."""
    return re.sub(rf"{_SCHEME}\S*[@?=]\S*?(?=[:;,'\")]*(\s|$))", lambda url: describe_address(url[0]), text)
