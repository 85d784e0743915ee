"""Networks on the Hugging Face Hub."""

from pathlib import Path
from typing import Any, Self

from isomer.errors import require
from isomer.system.hub_timeouts import limit_hub_timeouts

require("isomer.model.hub", "hub", "torch", "safetensors", "huggingface_hub")
from huggingface_hub import (  # noqa: E402 (after the check that it is installed)
    ModelCard,
    ModelCardData,
    PyTorchModelHubMixin,
    constants,
    hf_hub_download,
)

from isomer.model.card import create_card  # noqa: E402
from isomer.model.checkpoint import load_checkpoint, save_model  # noqa: E402
from isomer.model.network import Isomer  # noqa: E402
from isomer.system.replacing import allow_overwriting, check_replaceable  # noqa: E402


class HubIsomer(
    Isomer,
    PyTorchModelHubMixin,
    library_name="isomer-vos",
    pipeline_tag="image-segmentation",
    tags=["video-object-segmentation", "optical-flow"],
):
    """`Isomer` with `from_pretrained`, `save_pretrained` and `push_to_hub`.

    The repository contains a file of `isomer.model.checkpoint.save_model`, which `isomer segment --model` takes too,
    its card and, for information, `config.json`.
    """

    @classmethod
    def from_network(cls, network: Isomer) -> Self:
        """Return a network with the same weights that can be saved and pushed."""
        shared = cls(network.config)
        shared.metadata = dict(network.metadata)
        shared.load_state_dict(network.state_dict())
        shared.train(network.training)
        return shared

    def generate_model_card(self, *args: object, **kwargs: object) -> ModelCard:
        """Return the card for the repository, with the license of the weights."""
        data = self._hub_mixin_info.model_card_data
        terms = self.metadata.get("license")
        data = ModelCardData(
            library_name=data.library_name,
            pipeline_tag=data.pipeline_tag,
            tags=data.tags,
            license="other" if terms else None,
            license_name=terms.lower() if terms else None,
        )
        card = create_card("Isomer", self.config, self.metadata, constants.SAFETENSORS_SINGLE_FILE)
        return ModelCard(f"---\n{data.to_yaml()}\n---\n\n{card}")

    def save_pretrained(self, save_directory: str | Path, *, overwrite: bool = False, **options: Any) -> str | None:
        """Write the files of a repository to a folder; with `overwrite`, also in place of somebody else's weights."""
        with allow_overwriting(overwrite):
            check_replaceable(Path(save_directory, constants.SAFETENSORS_SINGLE_FILE))  # before config.json is removed
            return super().save_pretrained(save_directory, **options)

    def _save_pretrained(self, save_directory: Path) -> None:
        save_model(self, save_directory / constants.SAFETENSORS_SINGLE_FILE)

    @classmethod
    def from_pretrained(cls, *arguments: Any, **options: Any) -> Self:
        """Load a network from a folder, or from a repository at the Hub; see `PyTorchModelHubMixin`."""
        limit_hub_timeouts()
        return super().from_pretrained(*arguments, **options)

    @classmethod
    def _from_pretrained(cls, *, model_id: str, config: object = None, **options: Any) -> Self:
        """Load a network from a folder, or from a repository at the Hub with options of `hf_hub_download`.

        Raises:
            InputError: The file is refused; see `isomer.model.checkpoint.load_checkpoint`.
        """
        file = Path(model_id) / constants.SAFETENSORS_SINGLE_FILE
        if not Path(model_id).is_dir():
            file = Path(hf_hub_download(model_id, constants.SAFETENSORS_SINGLE_FILE, **options))
        return cls.from_network(load_checkpoint(file))  # a file has its configuration
