import pytest

torch = pytest.importorskip("torch")
transformers = pytest.importorskip("transformers")

from isomer.model.checkpoint import load_encoder  # noqa: E402
from isomer.model.encoders.swin import SwinTiny  # noqa: E402


@pytest.mark.slow
def test_features_are_those_of_transformers(tmp_path):
    torch.manual_seed(0)
    reference, encoder = transformers.SwinForImageClassification(transformers.SwinConfig()).eval(), SwinTiny().eval()
    with torch.no_grad():
        for parameter in reference.parameters():
            parameter += 0.02 * torch.randn_like(parameter)
        reference.save_pretrained(tmp_path)
        load_encoder(encoder, tmp_path / "model.safetensors")
        image = torch.randn(1, 3, 448, 448)  # at 224, the last stage has one window, which the reference does not shift
        expected = reference.swin(image).last_hidden_state
        actual = reference.swin.layernorm(encoder(image)[-1].flatten(2).transpose(1, 2))
    torch.testing.assert_close(actual, expected, atol=1e-3, rtol=1e-3)
