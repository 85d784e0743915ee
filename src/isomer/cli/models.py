"""List the models and licenses, print a model card, or download the detector.

`isomer models download` fetches the detector in advance, so that object names and hiding work offline.
"""

import argparse

from isomer.weights import DEFAULT_MODEL, NETWORKS


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument(
        "name",
        nargs="?",
        metavar="MODEL",
        help="name or .safetensors file of the model whose card to print, or the word download",
    )


def run(arguments: argparse.Namespace) -> int:
    """Print the list, a card, or the paths of the downloaded weights."""
    from isomer.model.zoo import has_weights, list_models, model_card

    if arguments.name == "download":
        from isomer.runtime.download import fetch_weights

        for spec in NETWORKS.values():
            if spec.hub:
                print(fetch_weights(spec.hub)[0])
        return 0
    if arguments.name:
        print(model_card(arguments.name), end="")
        return 0
    for name in list_models():
        weights = "weights come with the package" if has_weights(name) else "give it weights of your own"
        print(f"{name:26} {weights}{', the default' * (name == DEFAULT_MODEL)}")
    print(f"\n{'weights':26} {'purpose':24} license")
    for spec in NETWORKS.values():
        source = f", downloaded from {spec.hub.repository}" if spec.hub else ""
        caveat = f", but {spec.caveat}" if spec.caveat else ""
        print(f"{spec.name:26} {spec.purpose:24} {spec.license}{source}{caveat}")
    return 0
