"""Every network of the package gives the stored answers of x86, in every precision that OpenVINO offers here.

    python .ci/check_networks.py [GRAPH ...]

No fallback may hide a fault, so each way is loaded by itself. The exit code is 1 if one is wrong or does not compile.
"""

import platform
import sys
import time

from isomer.errors import InputError, brief
from isomer.runtime import Runtime
from isomer.runtime.network import prepare_graph
from isomer.runtime.self_test import check_way
from isomer.runtime.ways import list_graphs, list_ways

print(platform.machine())
passed = failed = 0
for graph in list_graphs():
    if sys.argv[1:] and str(graph) not in sys.argv[1:]:
        continue
    try:
        load = prepare_graph(graph)
    except InputError as error:
        print(f"not checked: {error}")
        continue
    for way in (way for group in list_ways(graph, Runtime("openvino")) for way in group if way.backend == "openvino"):
        start = time.perf_counter()
        try:
            result = f"{check_way(graph, way, load(way)):.2%} off"
            passed += 1
        except (RuntimeError, ValueError, OverflowError) as error:
            result = f"FAILED: {brief(error)}"
            failed += 1
        print(f"{graph}, {way}: {result}, {time.perf_counter() - start:.0f} s", flush=True)
print(f"{passed} passed, {failed} failed")
sys.exit(failed > 0 or not passed)
