"""Checks of the installation."""

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.cli.checks.run import run_checks

__all__ = ["CheckResult", "CheckState", "run_checks"]
