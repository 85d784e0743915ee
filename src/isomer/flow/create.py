"""Create flow estimators by name."""

from isomer.flow.dis import DISFlow
from isomer.flow.estimator import FlowEstimator
from isomer.flow.raft import RAFTFlow
from isomer.options import SegmenterOptions
from isomer.options.option_group import get_options
from isomer.runtime import Runtime


def create_flow(name: str, runtime: Runtime = Runtime()) -> FlowEstimator:
    """Return the flow estimator with this name, see `isomer.options.SegmenterOptions.flow`.

    Raises:
        InputError: There is no such estimator.
        MissingPackageError: The estimator needs a package that is not installed.
    """
    get_options(SegmenterOptions)["flow"].check("flow", name)
    return RAFTFlow(runtime=runtime) if name == "raft" else DISFlow()
