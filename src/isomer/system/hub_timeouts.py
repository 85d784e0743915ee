"""The timeouts of the Hugging Face Hub's client."""

_NAMES = "HF_HUB_ETAG_TIMEOUT", "HF_HUB_DOWNLOAD_TIMEOUT"
_MAX_SECONDS = 24 * 3600


def limit_hub_timeouts() -> None:
    """Limit the client's timeouts to a day. People set billions of seconds to mean "never", which overflows in HTTPX.

    The limit stays for the whole process, since the client cannot work with such values anyway.
    """
    from huggingface_hub import constants

    for name in _NAMES:
        setattr(constants, name, min(getattr(constants, name), _MAX_SECONDS))
