"""The layers of the package, and no circles between its modules. docs/design.md draws the layers."""

import ast
from collections.abc import Iterator
from graphlib import TopologicalSorter
from pathlib import Path

import isomer

HOME = Path(isomer.__file__).parent
FILES = {
    ".".join(file.relative_to(HOME.parent).with_suffix("").parts).removesuffix(".__init__"): file
    for file in HOME.rglob("*.py")
}
LAYERS = {
    "errors": [],
    "opencv": [],
    "masks": ["opencv"],
    "weights": ["errors"],
    "system": ["errors", "masks"],
    "options": ["system", "weights"],
    "media": ["options"],
    "model": ["options"],
    "runtime": ["media", "model"],
    "flow": ["runtime"],
    "objects": ["flow"],
    "tracking": ["objects"],
    "datasets": ["flow"],
    "storage": ["objects", "edges"],
    "edges": ["objects"],
    "corrections": ["tracking", "storage", "edges"],
    "pipeline": ["corrections", "datasets"],
    "batch": ["pipeline"],
    "serve": ["pipeline"],
    "metrics": ["media"],
    "evaluate": ["metrics", "datasets"],
    "training": ["metrics", "pipeline"],
    "recipes": ["training"],
    "cli": ["batch", "serve", "evaluate", "training"],
    "__main__": ["cli"],
}
"""Each folder or file of the package, with those directly below it. It may import all that lie below it."""


def list_layers_below(layer: str) -> set[str]:
    return {layer}.union(*map(list_layers_below, LAYERS[layer]))


def find_imports(node: ast.AST, with_types: bool) -> Iterator[str]:
    """Yield the modules of the package that a syntax tree imports, also inside of functions."""
    if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING" and not with_types:
        return
    if isinstance(node, ast.Import):
        yield from (alias.name for alias in node.names if alias.name in FILES)
    elif isinstance(node, ast.ImportFrom):
        assert not node.level, "a relative import"
        for alias in node.names:
            if f"{node.module}.{alias.name}" in FILES:
                yield f"{node.module}.{alias.name}"
            elif node.module in FILES:
                yield node.module
    for child in ast.iter_child_nodes(node):
        yield from find_imports(child, with_types)


def map_imports(with_types: bool) -> dict[str, set[str]]:
    """Return the other modules of the package that each module imports."""
    trees = {module: ast.parse(file.read_text(encoding="utf-8")) for module, file in FILES.items()}
    return {module: set(find_imports(tree, with_types)) - {module} for module, tree in trees.items()}


def test_a_layer_imports_only_those_below_it() -> None:
    """Imports for type checkers may go against the layers. `isomer` itself imports its names only at their use."""
    imports = map_imports(with_types=False)
    del imports["isomer"]
    assert "isomer.media" in imports["isomer.pipeline.stream"]
    upward = []
    for module, imported_modules in imports.items():
        # That module is a whole command, which finds cuts; the manual gives it its place.
        allowed = list_layers_below("flow" if module == "isomer.media.convert" else module.split(".")[1])
        for imported in imported_modules - {"isomer"}:
            if imported.split(".")[1] not in allowed:
                upward.append(f"{module} imports {imported}")
    assert upward == []


def test_no_module_imports_itself_through_others() -> None:
    """Imports in functions and for type checkers count too: they hide a circle only from Python, not from a reader."""
    imports = map_imports(with_types=True)
    assert "isomer.masks" in imports["isomer.options.values"]  # for type checkers only
    TopologicalSorter(imports).prepare()  # raises CycleError, which lists the circle
