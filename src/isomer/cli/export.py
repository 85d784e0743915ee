"""Export a model to ONNX, OpenVINO or torch.export.

The inputs are `frames` and `flows`, uint8 [B, H, W, 3] in RGB; the output is `probabilities`, float32 [B, H, W]. H and
W are multiples of 32. The output of the exported file is checked against PyTorch's. Other commands take an ONNX or
OpenVINO file as --model, and then need no PyTorch. `--format package` writes a checkpoint in float16, and an ONNX file
that reads its weights from that checkpoint.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_max_pixels, max_pixels_of, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite

# Those of `isomer.runtime.exporting.export.FORMATS`, which needs PyTorch to import, and `package`.
_SUFFIXES = {"onnx": ".onnx", "openvino": ".xml", "torch": ".pt2", "package": ".onnx"}
_SECOND_FILES = {"openvino": ".bin", "package": ".safetensors"}

NEEDS = ("torch", "torch", "safetensors")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("model", metavar="MODEL", help="model name or checkpoint file")
    parser.add_argument(
        "-o", dest="out", type=Path, metavar="FILE", help="output file (default: named after the model)"
    )
    parser.add_argument(
        "--format",
        choices=_SUFFIXES,
        default="onnx",
        metavar="F",
        help="onnx, openvino, torch or package (default: %(default)s)",
    )
    parser.add_argument(
        "--raw", action="store_true", help="export a network that takes normalized tensors and returns logits"
    )
    parser.add_argument(
        "--int8",
        nargs="+",
        type=Path,
        metavar="VIDEO",
        help="convert to 8-bit integers, calibrated on these videos; needs --format openvino",
    )
    add_overwrite_argument(parser)
    add_max_pixels(parser)


def run(arguments: argparse.Namespace) -> int:
    """Export the model and print how much it differs from PyTorch."""
    from isomer.errors import InputError
    from isomer.media.writing.own_files import check_outputs
    from isomer.system.replacing import allow_overwriting

    max_pixels = max_pixels_of(arguments)
    if arguments.raw and arguments.format == "package":
        raise InputError("--raw: not supported by --format package; leave it out")
    if arguments.int8 and (arguments.format != "openvino" or arguments.raw):
        raise InputError("--int8: needs --format openvino without --raw")
    out = arguments.out or Path(Path(arguments.model).name).with_suffix(_SUFFIXES[arguments.format])
    files = [out, *(out.with_suffix(suffix) for name, suffix in _SECOND_FILES.items() if name == arguments.format)]
    if Path(arguments.model).resolve() in [file.resolve() for file in files]:
        raise InputError(f"{arguments.model}: is the input itself; name another output by -o")
    with allow_overwriting(confirm_overwrite(arguments, *files)):
        check_outputs(*files)
        print_result(arguments, _export(arguments, files, max_pixels))
    return 0


def _export(arguments: argparse.Namespace, files: list[Path], max_pixels: int) -> str:
    """Write the files of a format, and return the line that describes them."""
    from isomer.model.weights import find_checkpoint
    from isomer.model.zoo import create_model
    from isomer.runtime.exporting.export import export_network, export_package

    out = files[0]
    if arguments.format == "package":
        difference = export_package(find_checkpoint(arguments.model) or Path(arguments.model), out)
        return f"wrote {out} and {files[1]}: probabilities differ by at most {difference:.1g}"
    network = create_model(arguments.model)
    if arguments.int8:
        from isomer.pipeline.calibration import calibration_samples
        from isomer.runtime.exporting.quantization import export_int8

        samples = calibration_samples(network, arguments.int8, max_pixels)
        frames, mean, similarity = export_int8(network, out, samples)
        return (
            f"wrote {out}: over {frames} frames held back, probabilities differ from PyTorch's by {mean:.2g} in "
            f"the mean, and masks agree with J = {similarity:.3f}"
        )
    difference = export_network(network, out, arguments.format, processing=not arguments.raw)
    return f"wrote {out}: probabilities differ from PyTorch's by at most {difference:.1g}"
