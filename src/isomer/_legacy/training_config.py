"""A training that began with the packaged config `isomer_dinov2` up to version 0.6.0 keeps the values of that time."""

from __future__ import annotations

from typing import Any

_CHANGED = {
    "model": "head head_width",
    "data": "cutouts sizes real still drop_motion",
    "optimizer": "name steps learning_rate encoder_learning_rate decay ema norm_batches",
    "loss": "boundary",
    "validation": "every",
}


def restore_packaged_values(config: Any, packaged: Any, stored: Any) -> Any:
    """Return a `TrainConfig` in which the values of a stored one replace those that the package has changed since."""
    sections = {}
    for name, keys in _CHANGED.items():
        given, new, old = (getattr(values, name) for values in (config, packaged, stored))
        if given and old:
            untouched = (key for key in keys.split() if getattr(given, key) == getattr(new, key))
            sections[name] = given.model_copy(update={key: getattr(old, key) for key in untouched})
    return config.model_copy(update=sections)
