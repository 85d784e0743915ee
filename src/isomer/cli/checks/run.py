"""Running of all checks. Each check imports its packages itself, so that a broken package is a result too."""

from collections.abc import Callable, Iterator
from functools import partial

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.errors import how_to_install
from isomer.options import BACKENDS


def run_checks() -> Iterator[CheckResult]:
    """Run all checks and yield their results."""
    from isomer.cli.checks.installation import check_codecs, check_opencv_build, check_packages
    from isomer.cli.checks.machine import check_cache, check_gpu, check_limits
    from isomer.cli.checks.networks import check_networks
    from isomer.cli.checks.self_test import check_backend

    yield _run("packages", check_packages)
    yield _run("opencv", check_opencv_build)
    yield _run("codecs", check_codecs)
    results = []
    for name in BACKENDS[1:]:  # the first one is `auto`
        results.append(_run(name, partial(check_backend, name)))
        yield results[-1]
    if all(result.state is CheckState.absent for result in results):
        yield CheckResult("runtime", CheckState.wrong, "no backend is installed; install one as described above")
    yield _run("networks", check_networks)
    yield _run("gpu", check_gpu)
    yield _run("cache", check_cache)
    yield _run("limits", check_limits)


def _run(name: str, check: Callable[[], CheckResult]) -> CheckResult:
    """Run a check; an exception is the result `wrong`."""
    try:
        return check()
    except ModuleNotFoundError as error:
        return CheckResult(name, CheckState.wrong, f"{error}; {how_to_install()}")
    except Exception as error:  # damaged packages raise errors of any type
        return CheckResult(
            name, CheckState.wrong, f"{type(error).__name__}: {str(error).strip().partition(chr(10))[0]}"
        )
