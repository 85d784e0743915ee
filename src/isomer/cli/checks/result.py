"""Results of the checks."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum


class CheckState(StrEnum):
    """State of a checked part."""

    ok = "ok"
    absent = "absent"  # missing, but optional
    wrong = "wrong"


@dataclass(frozen=True)
class CheckResult:
    """Result of one check."""

    name: str  # name of the checked part, one word
    state: CheckState
    message: str  # one line for people: what is installed, or what is wrong and what to do
    details: Mapping[str, object] = field(default_factory=dict)  # values for programs, by name
