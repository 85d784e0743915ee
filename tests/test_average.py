"""The script that averages networks."""

import pytest

torch = pytest.importorskip("torch")

import average  # noqa: E402

from isomer.model.checkpoint import load_checkpoint, save_model  # noqa: E402
from isomer.model.config import IsomerConfig  # noqa: E402
from isomer.model.network import Isomer  # noqa: E402


@pytest.mark.parametrize("options", [{}, {"head": "pyramid"}], ids=["usual head", "pyramid"])
def test_the_weights_are_the_mean_and_one_layer_has_the_bias(tmp_path, monkeypatch, options):
    paths = [tmp_path / f"{name}.safetensors" for name in ("first", "second", "mean")]
    for path in paths[:2]:
        save_model(Isomer(IsomerConfig("mobilenet_v2", head_width=8, **options)), path)
    monkeypatch.setattr("sys.argv", ["average.py", *map(str, paths[:2]), "-o", str(paths[2]), "--bias", "2"])
    average.main()
    first, second, mean = (load_checkpoint(path).state_dict() for path in paths)
    offsets = sorted(float((mean[name] - (first[name] + second[name]) / 2).abs().max()) for name in mean)
    assert offsets[-2:] == pytest.approx([0, 2], abs=1e-5)
