"""The largest input of a model on DINOv2."""

import warnings
from types import SimpleNamespace

import pytest
from stand_ins.networks import use_main_network

from isomer.options import SegmenterOptions
from isomer.pipeline.stream_networks import StreamNetworks


@pytest.mark.parametrize(
    ("encoder", "size", "expected"),
    [("dinov2", 384, 384), ("dinov2", 1024, 1024), ("dinov2", 4096, 1024), ("mit_b0", 4096, 4096)],
)
def test_only_dinov2_has_a_limit_and_a_warning_states_it(encoder: str, size: int, expected: int) -> None:
    use_main_network(SimpleNamespace(stride=32, encoder=encoder))
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        networks = StreamNetworks(SegmenterOptions(size=size, tracking=0, detail=0))
    assert networks.inputs.network_size(90, 90) == (expected, expected)
    assert sum("is lowered to 1024" in str(warning.message) for warning in caught) == (size != expected)
