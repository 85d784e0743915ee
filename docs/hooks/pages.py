"""Pages that are made when the site is built, from what they describe, so that they cannot go stale."""

import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

_ROOT = Path(__file__).parents[2]
_CARDS = "<!-- cards -->"


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the page of figures and the notebook to the site."""
    figures = (_ROOT / "benchmarks" / "README.md").read_text(encoding="utf-8")
    files.append(File.generated(config, "benchmarks.md", content=figures.replace("](../docs/", "](")))
    files.append(File.generated(config, "quickstart.ipynb", abs_src_path=str(_ROOT / "examples" / "quickstart.ipynb")))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """Insert the model cards, and link to the page of figures and to the notebook."""
    if _CARDS in markdown:
        cards = sorted((_ROOT / "src" / "isomer" / "weights").glob("*.md"))
        markdown = markdown.replace(_CARDS, "\n".join(_demoted(card.read_text("utf-8")) for card in cards))
    return markdown.replace("](../benchmarks/README.md", "](benchmarks.md").replace("](../examples/", "](")


def _demoted(markdown: str) -> str:
    """Push every heading one level down."""
    blocks = re.split(r"(^```.*?^```$)", markdown, flags=re.MULTILINE | re.DOTALL)
    blocks[::2] = [re.sub(r"^#", "##", block, flags=re.MULTILINE) for block in blocks[::2]]
    return "".join(blocks)
