"""Saving and loading of networks, the published layout, and errors for invalid files."""

import io
import json
import os
import pickle
import re
import subprocess
import sys
import zipfile
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import torch
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from published_efficientnet import SCALES, random_state
from safetensors import safe_open
from safetensors.torch import save_file
from stand_ins.disks import fill_disk
from torch import Tensor

from isomer.errors import InputError
from isomer.model.checkpoint import load_checkpoint, load_encoder, save_model
from isomer.model.config import IsomerConfig
from isomer.model.encoders import ENCODERS
from isomer.model.network import Isomer
from isomer.model.old_format import repack_as_zip
from isomer.model.zoo import create_model, list_models
from isomer.weights import BUNDLED_WEIGHTS

MIT = IsomerConfig("mit_b0", "published")


def get_error(path: Path | str, call: Callable[[Any], object] = load_checkpoint) -> str:
    """Return the one-line error for an invalid file; it starts with the name of the file."""
    with pytest.raises(InputError) as caught:
        call(path)
    message = str(caught.value)
    assert message.startswith(f"{path}: ")
    assert "\n" not in message
    assert len(message) < len(str(path)) + 400
    assert "; " in message  # what to do
    return message


@pytest.fixture(scope="module")
def model() -> Isomer:
    """Return a small network in which all parameters differ from their initial values."""
    torch.manual_seed(0)
    model = Isomer(IsomerConfig("mobilenet_v2", head_width=8)).eval()
    with torch.no_grad():
        for tensor in model.state_dict().values():
            if tensor.is_floating_point():
                tensor.add_(0.05 * torch.rand_like(tensor))
    return model


@pytest.fixture(scope="module")
def published() -> dict[str, Tensor]:
    """Return a state dict in the published layout of MiT-B0, with the unused SGST branches."""
    torch.manual_seed(1)
    state = dict(Isomer(IsomerConfig("mit_b0")).state_dict())
    return {name: torch.randn_like(t) if t.is_floating_point() else t for name, t in state.items()}


def assert_same_weights(a: Isomer, b: Isomer) -> None:
    first, second = a.state_dict(), b.state_dict()
    assert list(first) == list(second)
    assert all(torch.equal(first[name], second[name]) for name in first)


# --- the published checkpoints


@pytest.mark.parametrize("encoder", ["mit_b0", pytest.param("swin_tiny", marks=pytest.mark.heavy)])
@torch.no_grad()
def test_published_checkpoint_gives_the_published_outputs(encoder: str, shared: Path, tmp_path: Path) -> None:
    sys.path.insert(0, str(shared / "reference"))
    try:
        from fill import fill, inputs, shapes
    finally:
        sys.path.pop(0)
    # The matrices of the unused branches are half of the file and never read, so only their vectors are included.
    needed_shapes = {name: s for name, s in shapes(encoder).items() if not re.search(r"\.[fb]g_", name) or len(s) == 1}
    network = {f"module.{name}": torch.from_numpy(array) for name, array in fill(needed_shapes).items()}
    if encoder == "swin_tiny":  # buffers that the published files have besides
        network["module.backbone_x.layers.0.blocks.0.attn.relative_position_index"] = torch.zeros(49, 49).long()
        network["module.backbone_x.layers.0.blocks.1.attn_mask"] = torch.zeros(64, 49, 49)
    path = tmp_path / "isomer.pth"
    torch.save({"epoch": 3, "network": network, "optimizer": {"state": {}, "param_groups": []}}, path)

    model = load_checkpoint(path)
    assert not model.training
    assert model.config.encoder == encoder
    stages: list[Tensor] = []
    for index in range(4):
        fusion = model.get_submodule(f"fusion_module{index}")
        fusion.register_forward_hook(lambda _module, _inputs, output: stages.append(output[0].mean((2, 3))))
    frame, flow = map(torch.from_numpy, inputs())
    logits = model(frame, flow)

    expected = np.load(shared / "reference" / f"expected_{encoder}.npz")
    np.testing.assert_allclose(logits.numpy(), expected["logits"], rtol=0, atol=2e-4)
    for index, mean in enumerate(stages):
        np.testing.assert_allclose(mean.numpy(), expected[f"stage{index + 1}_mean"], rtol=0, atol=2e-4)


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("prefix", "wrapped", "zipped"), [("module.", True, False), ("", True, True), ("module.", False, True)]
)
def test_variants_of_the_published_layout_load(
    published: dict[str, Tensor], prefix: str, wrapped: bool, zipped: bool, tmp_path: Path
) -> None:
    state = {prefix + name: tensor for name, tensor in published.items()}
    path = tmp_path / "isomer.pth"
    torch.save({"epoch": 1, "network": state} if wrapped else state, path, _use_new_zipfile_serialization=zipped)
    model = load_checkpoint(path)
    assert model.config == IsomerConfig("mit_b0", "published", 64)
    loaded = model.state_dict()
    assert all(torch.equal(tensor, published[name]) for name, tensor in loaded.items())
    left_out = set(published) - set(loaded)
    assert left_out
    assert all(re.match(r"fusion_module[23]\.(fg_|bg_|generate_heat_map)", name) for name in left_out)


# --- Isomer's own format


@pytest.mark.parametrize("fusion", ["isomer", "vanilla", "cst", "sgst", "published"])
def test_saved_network_loads(fusion: Any, tmp_path: Path) -> None:
    model = Isomer(IsomerConfig("mobilenet_v2", fusion, head_width=12)).eval()
    path = tmp_path / "model.safetensors"
    save_model(model, path, {"data": "synthetic"})
    loaded = load_checkpoint(path)
    assert loaded.config == model.config
    assert not loaded.training
    assert_same_weights(loaded, model)


@pytest.mark.parametrize(("encoder", "kernel"), [("mobilenet_v2", 3), ("efficientnet_lite0", 5)])
def test_pruned_network_loads(encoder: Any, kernel: int, tmp_path: Path) -> None:
    hidden = {
        "backbone_y.blocks.3": 24,
        "fusion_module0.transformer_ffn_layers.0": 40,
        "fusion_module3.fg_ffn_layers.0": 8,
    }
    model = Isomer(IsomerConfig(encoder, head_width=12, hidden=hidden)).eval()
    save_model(model, tmp_path / "model.safetensors")
    loaded = load_checkpoint(tmp_path / "model.safetensors")
    assert loaded.config.hidden == hidden
    assert_same_weights(loaded, model)
    assert loaded.state_dict()["backbone_y.blocks.3.depthwise.weight"].shape == (24, 1, kernel, kernel)
    frame, flow = torch.rand(2, 1, 3, 64, 64)
    assert torch.equal(loaded(frame, flow), model(frame, flow))


@torch.no_grad()
def test_float16_files_have_exact_vectors_and_load_as_float32(model: Isomer, tmp_path: Path) -> None:
    full, half = tmp_path / "full.safetensors", tmp_path / "half.safetensors"
    save_model(model, full)
    save_model(model, half, half=True)
    assert half.stat().st_size < 0.55 * full.stat().st_size
    loaded = load_checkpoint(half)
    for name, tensor in model.state_dict().items():
        stored = loaded.state_dict()[name]
        assert stored.dtype == tensor.dtype
        torch.testing.assert_close(stored, tensor, rtol=5e-4 if tensor.ndim > 1 else 0, atol=1e-7 * (tensor.ndim > 1))
    frame, flow = torch.rand(2, 1, 3, 64, 64)
    torch.testing.assert_close(loaded(frame, flow), model(frame, flow), rtol=0.02, atol=0.02)


@pytest.mark.heavy
def test_files_of_the_same_model_are_identical(model: Isomer, tmp_path: Path) -> None:
    metadata = {f"key{i}": str(i) for i in range(8)}
    first, second, third = (tmp_path / f"{name}.safetensors" for name in "abc")
    save_model(model, first, metadata)
    save_model(model, second, dict(reversed(metadata.items())))
    script = (
        "import sys; from isomer.model.checkpoint import *; "
        f"save_model(load_checkpoint(sys.argv[1]), sys.argv[2], {metadata!r})"
    )
    subprocess.run([sys.executable, "-c", script, first, third], check=True)
    assert first.read_bytes() == second.read_bytes() == third.read_bytes()


def test_header_contains_the_metadata(model: Isomer, tmp_path: Path) -> None:
    path = tmp_path / "model.safetensors"
    save_model(model, path, {"training data": "synthetic motion"})
    with safe_open(path, "pt") as file:
        header = json.loads(file.metadata()["isomer"])
    assert header["metadata"] == {"training data": "synthetic motion"}
    assert header["config"] == {
        "encoder": "mobilenet_v2",
        "fusion": "isomer",
        "head_width": 8,
        "hidden": {},
        "head": "mlp",
    }


@pytest.mark.skipif(sys.platform != "linux", reason="names are text there")
def test_file_names_can_have_invalid_utf8(model: Isomer, published: dict[str, Tensor], tmp_path: Path) -> None:
    own_file, published_file = (tmp_path / os.fsdecode(b"caf\xe9" + suffix) for suffix in (b".safetensors", b".pth"))
    save_model(model, own_file)
    assert load_checkpoint(own_file).config == model.config
    with published_file.open("wb") as file:
        torch.save(published, file)
    assert load_checkpoint(published_file).config.encoder == "mit_b0"


def test_unwritable_output_leaves_no_files(model: Isomer, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(InputError, match="cannot be written"):
        save_model(model, tmp_path / "file" / "model.safetensors")
    assert [p.name for p in tmp_path.iterdir()] == ["file"]


def test_full_disk_gives_an_error_and_leaves_no_files(model: Isomer, tmp_path: Path) -> None:

    fill_disk("checkpoints")
    with pytest.raises(InputError, match=r"cannot be written .*No space left.*; make room"):
        save_model(model, tmp_path / "model.safetensors")
    assert list(tmp_path.iterdir()) == []


# --- errors


def test_missing_files_and_folders_are_refused(tmp_path: Path) -> None:
    assert "No such file" in get_error(tmp_path / "none.pth")
    assert "directory" in get_error(tmp_path)


@pytest.mark.parametrize("content", [b"", b"hello", b"a text that is no checkpoint at all\n" * 9, bytes(64)])
def test_error_for_other_files_lists_the_accepted_formats(content: bytes, tmp_path: Path) -> None:
    path = tmp_path / "model.pth"
    path.write_bytes(content)
    message = get_error(path)
    assert ".safetensors" in message
    assert ".pth" in message


@pytest.fixture(scope="module")
def valid_files(model: Isomer, tmp_path_factory: pytest.TempPathFactory) -> dict[str, bytes]:
    """Return a small valid file of each kind."""
    folder = tmp_path_factory.mktemp("good")
    save_model(model, folder / "own")
    encoder = {name: tensor for name, tensor in ENCODERS["mit_b0"]().state_dict().items() if "block1" in name}
    torch.save({"network": encoder}, folder / "zip")
    torch.save({"network": encoder}, folder / "legacy", _use_new_zipfile_serialization=False)
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@pytest.mark.heavy
@pytest.mark.parametrize("kind", ["own", "zip", "legacy"])
@given(fraction=st.floats(0, 1, exclude_max=True))
@settings(max_examples=30, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_truncated_files_are_refused(valid_files: dict[str, bytes], kind: str, fraction: float, tmp_path: Path) -> None:
    content = valid_files[kind]
    path = tmp_path / "cut"
    path.write_bytes(content[: int(fraction * len(content))])
    message = get_error(path)
    # A truncated name looks like another Python object.
    assert any(reason in message for reason in ("truncated", "contains no weights", "contains Python objects"))


@pytest.mark.parametrize("kind", ["zip", "legacy"])
@given(position=st.integers(0, 4000), byte=st.integers(0, 255))
@settings(max_examples=60, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_damaged_pickles_raise_input_errors_only(
    valid_files: dict[str, bytes], kind: str, position: int, byte: int, tmp_path: Path
) -> None:
    content = bytearray(valid_files[kind])
    content[position % len(content)] = byte
    path = tmp_path / "damaged"
    path.write_bytes(content)
    get_error(path)  # undamaged, it would still be no whole network


class Malicious:
    """Object that runs code when it is unpickled."""

    def __init__(self, target: Path) -> None:
        self.target = target

    def __reduce__(self) -> tuple[Any, ...]:
        return Path.touch, (self.target,)


@pytest.mark.parametrize("zipped", [True, False])
def test_pickled_code_does_not_run(zipped: bool, tmp_path: Path) -> None:
    path, target = tmp_path / "model.pth", tmp_path / "touched"
    torch.save({"network": Malicious(target)}, path, _use_new_zipfile_serialization=zipped)
    assert "can run code" in get_error(path)
    path.write_bytes(pickle.dumps(Malicious(target)))
    get_error(path)
    assert not target.exists()


def test_the_old_format_keeps_all_types_and_shared_storages() -> None:
    types = torch.bool, torch.uint8, torch.int8, torch.int16, torch.int32, torch.int64
    state = {str(kind): torch.arange(6).to(kind) for kind in (*types, torch.half, torch.bfloat16, torch.double)}
    whole = torch.rand(300, 4)
    state |= {"whole": whole, "part": whole[5:9].T, "empty": torch.zeros(0)}
    file = io.BytesIO()
    torch.save({"meta": None, "state": state}, file, _use_new_zipfile_serialization=False)
    file.seek(0)
    loaded = torch.load(repack_as_zip(file), weights_only=True)
    assert loaded["meta"] is None
    torch.testing.assert_close(loaded["state"], state, rtol=0, atol=0)


def test_error_names_the_first_missing_tensor(published: dict[str, Tensor], tmp_path: Path) -> None:
    path = tmp_path / "model.pth"
    missing = "backbone_y.block2.1.attn.kv.weight"
    torch.save({"network": {name: t for name, t in published.items() if name != missing}}, path)
    assert f"'{missing}' (128, 64) is missing" in get_error(path)


def test_error_names_the_first_tensor_with_a_wrong_shape(published: dict[str, Tensor], tmp_path: Path) -> None:
    path = tmp_path / "model.pth"
    wrong = "fusion_module1.project.weight"
    torch.save({"network": published | {wrong: torch.zeros(64, 64, 1, 1)}}, path)
    assert f"'{wrong}' is (64, 64, 1, 1) where (64, 128, 1, 1) is expected" in get_error(path)


@pytest.mark.parametrize("shape", [(), (8,), (64, 300, 1, 1), (0, 0, 1, 1)])
def test_invalid_head_is_refused(published: dict[str, Tensor], shape: tuple[int, ...], tmp_path: Path) -> None:
    path = tmp_path / "model.pth"
    name = "decode_head.linear_fuse.conv.weight"
    torch.save({"network": published | {name: torch.zeros(shape)}}, path)
    assert f"'{name}' is {shape}" in get_error(path)
    torch.save({"network": {key: t for key, t in published.items() if key != name}}, path)
    assert f"'{name}' is missing" in get_error(path)


@pytest.mark.parametrize(
    "damage",
    [
        lambda t: torch.zeros(1).expand(300, 1200, 1, 1),
        lambda t: torch.as_strided(torch.zeros(1499), (300, 1200, 1, 1), (1, 1, 1, 1)),
        lambda t: torch.empty(t.shape, device="meta"),
        lambda t: t.to_sparse(),
        lambda t: torch.sparse_coo_tensor(torch.zeros(4, 1).long(), torch.zeros(1), (300, 1200, 1, 1)),
        lambda t: torch.quantize_per_tensor(t, 0.1, 0, torch.qint8),
        lambda t: t.to(torch.complex64),
    ],
    ids=["expanded", "overlapping", "meta", "sparse", "large and sparse", "quantized", "complex"],
)
@pytest.mark.filterwarnings("ignore::UserWarning")  # of features that PyTorch means to drop
def test_tensors_without_all_values_in_the_file_are_refused(
    published: dict[str, Tensor], damage: Callable[[Tensor], Tensor], tmp_path: Path
) -> None:
    """Such tensors could be much larger than the file."""
    path, name = tmp_path / "model.pth", "decode_head.linear_fuse.conv.weight"
    torch.save({"network": published | {name: damage(published[name])}}, path)
    assert f"does not contain all values of tensor '{name}'" in get_error(path)


def test_compressed_checkpoints_are_refused(tmp_path: Path) -> None:
    torch.save({"network": {"more": torch.zeros(1 << 20)}}, tmp_path / "plain.pth")
    path = tmp_path / "model.pth"
    with zipfile.ZipFile(tmp_path / "plain.pth") as plain, zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as small:
        for entry in plain.infolist():
            small.writestr(entry.filename, plain.read(entry))
    assert "declares more data than it contains" in get_error(path)


@pytest.mark.parametrize("nested", ['{"a":', "["])
def test_deeply_nested_headers_are_refused(nested: str, tmp_path: Path) -> None:
    path = tmp_path / "model.safetensors"
    header = (nested * 100_000).encode()
    path.write_bytes(len(header).to_bytes(8, "little") + header)
    get_error(path)


def test_unknown_tensors_are_refused(published: dict[str, Tensor], tmp_path: Path) -> None:
    path = tmp_path / "model.pth"
    torch.save({"network": published | {"backbone_x.block3.2.norm1.weight": torch.ones(160)}}, path)
    assert "'backbone_x.block3.2.norm1.weight' belongs to another network" in get_error(path)


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ({"fc.weight": torch.zeros(2, 2)}, "'backbone_x.patch_embed.proj.weight'"),
        ({}, "'backbone_x.patch_embed.proj.weight'"),
        ({"network": 3}, "entry 'network' is not a tensor"),
        ({"network": {"a": "text"}}, "entry 'a' is not a tensor"),
        ({"epoch": 4, "model": {}}, "not an Isomer checkpoint"),
        (torch.zeros(3), "contains no dict of tensors"),
        ([1, 2], "contains no dict of tensors"),
    ],
)
def test_pickles_of_other_content_are_refused(content: object, message: str, tmp_path: Path) -> None:
    path = tmp_path / "other.pth"
    torch.save(content, path)
    assert message in get_error(path)


def test_safetensors_files_of_other_projects_are_refused(tmp_path: Path) -> None:
    path = tmp_path / "other.safetensors"
    save_file({"fc.weight": torch.zeros(2, 2)}, path, {"format": "pt"})
    assert "'backbone_x.patch_embed.proj.weight'" in get_error(path)


@pytest.mark.parametrize(
    "header",
    [
        "no json",
        "[]",
        "{}",
        "[" * 100_000,
        '{"config": 3}',
        '{"config": {"encoder": "' + "x" * 9999 + '"}}',
        '{"config": {"encoder": "resnet"}}',
        '{"config": {"encoder": ["mit_b0"]}}',
        '{"config": {"fusion": "sum"}}',
        '{"config": {"depth": 3}}',
        '{"config": {"hidden": [8]}}',
        '{"config": {"hidden": null}}',
        '{"config": {"hidden": {"backbone_x.blocks.1": true}}}',
        '{"config": {"hidden": {"decode_head": 8}}}',
        '{"config": {"hidden": {"backbone_x.blocks.1": 97}}}',
        '{"config": {"hidden": {"backbone_x.blocks.1": 0}}}',
        '{"config": {"hidden": {"backbone_x.blocks.1": "8"}}}',
    ],
)
def test_invalid_headers_are_refused(model: Isomer, header: str, tmp_path: Path) -> None:
    path = tmp_path / "model.safetensors"
    save_file(model.decode_head.state_dict(prefix="decode_head."), path, {"isomer": header})
    assert re.search("unreadable header|configuration|later Isomer", get_error(path))


def test_tensors_must_match_the_config(model: Isomer, tmp_path: Path) -> None:
    path = tmp_path / "model.safetensors"
    save_file(model.state_dict(), path, {"isomer": '{"config": {"encoder": "mit_b0"}}'})
    assert "'backbone_x.patch_embed1.proj.weight' (32, 3, 7, 7) is missing" in get_error(path)


# --- ImageNet encoders


@cache
def imagenet_file(name: str) -> dict[str, Any]:
    """Return random weights in the layout of the encoder's authors, with classifier and buffers."""
    if name in SCALES:
        return random_state(name)
    torch.manual_seed(5)
    with torch.device("meta"):
        encoder = ENCODERS[name]()
    state = {key: torch.rand(value.shape) for key, value in encoder.state_dict().items()}
    state |= {"head.weight": torch.zeros(1000, 4), "head.bias": torch.zeros(1000)}
    if name != "swin_tiny":
        return state
    state |= {
        "norm.weight": torch.ones(768),
        "norm.bias": torch.ones(768),
        "layers.0.blocks.1.attn_mask": torch.zeros(64, 49, 49),
        "layers.0.blocks.0.attn.relative_position_index": torch.zeros(49, 49).long(),
    }
    return {"model": state}


@pytest.mark.heavy
@pytest.mark.parametrize("name", [name for name in ENCODERS if name not in SCALES])
def test_imagenet_weights_load(name: str, tmp_path: Path) -> None:
    content, path = imagenet_file(name), tmp_path / "imagenet.pth"
    torch.save(content, path)
    encoder = ENCODERS[name]()
    load_encoder(encoder, path)
    state = content.get("model", content)
    assert all(torch.equal(tensor, state[key]) for key, tensor in encoder.state_dict().items())


def test_mobilenet_weights_load(shared: Path) -> None:
    path = shared / "weights" / "mobilenet_v2_imagenet.safetensors"
    encoder = ENCODERS["mobilenet_v2"]()
    load_encoder(encoder, path)
    state = encoder.state_dict()
    with safe_open(path, "pt") as file:
        names = {name for name in file.keys() if not name.startswith(("head.", "classifier."))}  # noqa: SIM118
        assert names == set(state)
        assert all(torch.equal(file.get_tensor(name).float(), state[name]) for name in names)


@pytest.fixture(scope="module")
def imagenet_paths(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """Return a file with random weights for each encoder."""
    folder = tmp_path_factory.mktemp("imagenet")
    for name in ENCODERS:
        torch.save(imagenet_file(name), folder / f"{name}.pth")
    return {path.stem: path for path in folder.iterdir()}


@pytest.mark.heavy
@pytest.mark.parametrize("name", ENCODERS)
def test_weights_of_another_encoder_are_refused(name: str, imagenet_paths: dict[str, Path]) -> None:
    encoder = ENCODERS[name]()
    before = {key: tensor.clone() for key, tensor in encoder.state_dict().items()}
    for other in ENCODERS.keys() - {name}:
        message = get_error(imagenet_paths[other], lambda file: load_encoder(encoder, file))
        assert re.search(r"tensor '\S+' (\(.*\) is missing|is \(.*\) where \(.*\) is expected)", message)
        assert type(encoder).__name__ in message
        assert all(torch.equal(tensor, before[key]) for key, tensor in encoder.state_dict().items()), other


def test_weights_of_a_deeper_swin_are_refused(tmp_path: Path) -> None:
    state, path = imagenet_file("swin_tiny")["model"], tmp_path / "swin_small.pth"
    torch.save({"model": state | {"layers.2.blocks.6.norm1.weight": torch.ones(384)}}, path)
    with torch.device("meta"):
        encoder = ENCODERS["swin_tiny"]()
    message = get_error(path, lambda file: load_encoder(encoder, file))
    assert "'layers.2.blocks.6.norm1.weight' belongs to another network" in message


def test_error_for_other_files_names_the_encoder(tmp_path: Path) -> None:
    path = tmp_path / "mit_b0.pth"
    for content in (b"", b"text, not weights"):
        path.write_bytes(content)
        assert "MiTB0" in get_error(path, lambda file: load_encoder(ENCODERS["mit_b0"](), file))


def test_encoder_weights_are_refused_as_a_network(tmp_path: Path) -> None:
    path = tmp_path / "mit_b0.pth"
    torch.save(imagenet_file("mit_b0"), path)
    assert "not an Isomer checkpoint" in get_error(path)


# --- by name


@pytest.mark.heavy
@pytest.mark.parametrize("name", list_models())
@torch.no_grad()
def test_models_accept_any_size_and_process_samples_separately(name: str) -> None:
    torch.manual_seed(0)
    model = create_model(name, pretrained=False)
    assert not model.training
    for size in (1, 1), (33, 70):
        frame, flow = torch.rand(2, 3, 3, *size)
        logits = model(frame, flow)
        assert logits.shape == (3, 1, *size)
        torch.testing.assert_close(model(frame[1:2], flow[1:2]), logits[1:2], rtol=1e-4, atol=1e-4)


def test_tensor_names_match_the_published_layout(shared: Path) -> None:
    for encoder in ("mit_b0", "swin_tiny"):
        expected = json.loads((shared / "reference" / f"state_dict_{encoder}.json").read_text())
        with torch.device("meta"):
            state = create_model(f"isomer_{encoder}", pretrained=False).state_dict()
        assert {name: list(tensor.shape) for name, tensor in state.items()} == expected


def test_unknown_model_name_gives_a_suggestion() -> None:
    message = get_error("isomer_dino", create_model)
    assert "did you mean isomer_dinov2?" in message
    assert all(name in message for name in list_models())
    assert "did you mean" not in get_error("xyz", create_model)


def test_models_load_weights_from_the_package() -> None:
    expected = load_checkpoint(BUNDLED_WEIGHTS / "isomer_dinov2.safetensors")
    assert_same_weights(create_model("isomer_dinov2"), expected)
    assert "weights: isomer_dinov2)" in get_error("isomer_swin_tiny", create_model)
    assert "fusion 'isomer', not 'vanilla'" in get_error(
        "isomer_dinov2", lambda name: create_model(name, fusion="vanilla")
    )


def test_create_model_accepts_paths(model: Isomer, published: dict[str, Tensor], tmp_path: Path) -> None:
    own_file, pth = tmp_path / "own.safetensors", tmp_path / "published.pth"
    save_model(model, own_file)
    torch.save({"network": published}, pth)
    assert_same_weights(create_model(own_file), model)
    assert_same_weights(create_model(str(own_file), fusion="isomer"), model)
    assert create_model(str(pth)).config == MIT
    assert "'published', not 'isomer'" in get_error(pth, lambda path: create_model(path, fusion="isomer"))
    get_error(str(tmp_path / "none.safetensors"), create_model)


def test_fusion_of_a_random_network_can_be_selected() -> None:
    assert create_model("isomer_mit_b0", pretrained=False, fusion="cst").config.fusion == "cst"


def test_a_pyramid_head_loads_and_has_the_size_of_its_input(tmp_path: Path) -> None:
    model = Isomer(IsomerConfig("mobilenet_v2", head_width=12, head="pyramid")).eval()
    save_model(model, tmp_path / "model.safetensors")
    loaded = load_checkpoint(tmp_path / "model.safetensors")
    assert loaded.config == model.config
    frame, flow = torch.rand(2, 1, 3, 50, 70)
    assert loaded(frame, flow).shape == (1, 1, 50, 70)
    assert torch.equal(loaded(frame, flow), model(frame, flow))
