"""No runtime reports to its developers. Stand-ins take the place of the code that would send."""

import ast
import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

import isomer


def run(code: str, stand_ins: Path) -> None:
    """Run code in a new process, without the variables by which the tests themselves turn telemetry off."""
    environment = {k: v for k, v in os.environ.items() if k not in ("CI", "NNCF_CI", "ORT_DISABLE_TELEMETRY")}
    code = f"import sys; sys.path.insert(0, {str(stand_ins)!r})\n{code}"
    process = subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True)
    assert process.returncode == 0, process.stderr


def test_telemetry_is_off_before_onnx_runtime_starts(tmp_path: Path) -> None:
    (tmp_path / "onnxruntime.py").write_text(
        "import os\n"
        "seen = [os.environ.get('ORT_DISABLE_TELEMETRY')]\n"
        "def disable_telemetry_events(): seen.append('disabled')\n"
    )
    run("from isomer.runtime.backends.onnx_core import ort; assert ort.seen == ['1', 'disabled'], ort.seen", tmp_path)


@pytest.mark.parametrize(
    ("package", "code"),
    [
        ("openvino", "from isomer.runtime import create_backend; create_backend('isomer_dinov2', 'openvino')"),
        pytest.param(
            "nncf",
            "import numpy as np; from isomer.runtime.backends.openvino_core import ov; import openvino.opset13 as ops\n"
            "from isomer.runtime.exporting.quantization import quantize\n"
            "x = ops.parameter([1, 4], np.float32, name='x')\n"
            "model = ov.Model(ops.matmul(x, np.eye(4, dtype=np.float32), False, False), [x])\n"
            "quantize(model, [{'x': np.ones((1, 4), np.float32)}], [])",
            marks=pytest.mark.heavy,
        ),
    ],
    ids=["openvino", "nncf"],
)
def test_the_telemetry_package_of_openvino_is_not_imported(package: str, code: str, tmp_path: Path) -> None:
    """It stays importable for other code."""
    if not find_spec(package):
        pytest.skip(f"needs {package}")
    (tmp_path / "openvino_telemetry.py").write_text("import sys; sys.has_telemetry = True")
    run(f"{code}\nassert not hasattr(sys, 'has_telemetry')\nimport openvino_telemetry", tmp_path)


@pytest.mark.parametrize(("package", "module"), [("openvino", "openvino_core"), ("onnxruntime", "onnx_core")])
def test_a_runtime_is_imported_in_one_module(package: str, module: str) -> None:
    def imports_package(node: ast.AST) -> bool:
        if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
            return False
        names = [alias.name for alias in node.names] if isinstance(node, ast.Import) else []
        names += [node.module or ""] if isinstance(node, ast.ImportFrom) else []
        return any(name.split(".")[0] == package for name in names) or any(
            map(imports_package, ast.iter_child_nodes(node))
        )

    files = Path(isomer.__file__).parent.rglob("*.py")
    texts = {file.stem: text for file in files if package in (text := file.read_text(encoding="utf-8"))}
    assert {name for name, text in texts.items() if imports_package(ast.parse(text))} == {module}
