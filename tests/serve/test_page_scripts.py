"""`npm run check` reaches every script but those that were written without types."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_the_scripts_that_biome_checks_are_those_whose_types_are_checked() -> None:
    untyped = {ROOT / name for name in re.findall(r'"!(.+)"', (ROOT / "biome.jsonc").read_text())}
    scripts = set((ROOT / "src").rglob("*.js"))
    assert {path for path in scripts if not path.read_bytes().startswith(b"// @ts-check")} == untyped
