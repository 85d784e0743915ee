"""The edge network of versions 0.4.0 to 0.6.0: results that these stored without the tracker keep their alpha."""

from __future__ import annotations

from isomer.runtime import Runtime
from isomer.runtime.network import NetworkFunction, load_network


def load_former_network(runtime: Runtime, threads: int) -> NetworkFunction:
    """Return that network for today's inputs. It knows nothing of hair."""
    run = load_network("edges", runtime, "former", threads=threads, is_light=True)
    return lambda batch: run({name: batch[name] for name in ("tiles", "last")})
