"""Check of all networks: each reproduces its stored answer, in the way in which this processor runs it."""

from collections import Counter

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.errors import MissingPackageError, brief, require
from isomer.weights import NETWORKS


def check_networks() -> CheckResult:
    """Test every graph again, also if it has passed before. The detector is tested only if it has been downloaded."""
    from isomer.runtime import Runtime
    from isomer.runtime.download import is_fetched
    from isomer.runtime.network import prepare_graph
    from isomer.runtime.self_test import check_way, select_way
    from isomer.runtime.ways import list_graphs, list_ways

    runtime = Runtime().on_cpu()
    try:
        require("networks", runtime.backend, runtime.package)
    except MissingPackageError as error:
        return CheckResult("networks", CheckState.absent, str(error).partition(": ")[2])
    details: dict[str, object] = {}
    used, problems, untested = Counter[str](), [], []
    for graph in list_graphs():
        if (file := NETWORKS[graph.name].hub) and not is_fetched(file):
            untested.append(f"{graph} is not downloaded")
            continue
        try:
            load = prepare_graph(graph)
            way = select_way(graph, list_ways(graph, runtime), load)
            details[str(graph)] = {"way": str(way), "error": check_way(graph, way, load(way))}
            used[str(way._replace(has_open_shapes=False))] += 1
        except Exception as error:  # runtimes have no common base class
            problems.append(f"{graph}: {brief(error).removeprefix(f'{graph}: ')}")
    if problems:
        remedy = "delete the cache folder, so that Isomer selects other ways"
        return CheckResult("networks", CheckState.wrong, "; ".join([*problems, remedy]), details)
    ways = ", ".join(f"{count} with {way}" for way, count in used.most_common())
    return CheckResult(
        "networks", CheckState.ok, "; ".join([f"all give their stored answers: {ways}", *untested]), details
    )
