"""Average the weights of several networks, which is often more accurate than each of them.

    python benchmarks/average.py FIRST.safetensors SECOND.safetensors -o MEAN.safetensors

The networks have to be fine-tuned from the same one (Wortsman et al., "Model soups", ICML 2022).
"""

import argparse
from pathlib import Path

import torch

from isomer.model.checkpoint import load_checkpoint, save_model
from isomer.recipes.arguments import run_recipe


def main() -> None:
    """Average the weights and write them."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkpoints", nargs="+", type=Path, help="networks of the same architecture")
    parser.add_argument("-o", dest="out", type=Path, required=True, help="output file")
    parser.add_argument("--bias", type=float, default=0.0, help="add this to the logits; below 0 masks take less")
    parser.add_argument("--half", action="store_true", help="store float16, half the size")
    arguments = parser.parse_args()
    networks = [load_checkpoint(path) for path in arguments.checkpoints]
    mean = networks[0]
    if any(network.config != mean.config for network in networks):
        parser.error("the networks have different architectures; give those of one")
    states = [network.state_dict() for network in networks]
    for name, tensor in mean.state_dict().items():
        tensor.copy_(torch.stack([state[name].double() for state in states]).mean(0))
    last_layer = "predict" if mean.config.head == "pyramid" else "linear_saliency_pred"
    mean.state_dict()[f"decode_head.{last_layer}.bias"].add_(arguments.bias)
    metadata = {"mean": " and ".join(path.name for path in arguments.checkpoints)}
    save_model(mean, arguments.out, metadata, half=arguments.half)


if __name__ == "__main__":
    run_recipe(main)
