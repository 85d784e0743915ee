"""The property tests of the suite, with other examples than those that it always tries."""

import subprocess
import sys
from pathlib import Path

import numpy as np
from trial import Outcome, Verdict


def properties(folder: Path, samples: Path, random: np.random.Generator) -> Verdict:
    """Run all property tests with a new seed."""
    options = ["-m", "hypothesis", "--hypothesis-profile=random", f"--hypothesis-seed={random.integers(2**32)}"]
    command = [sys.executable, "-m", "pytest", *options, f"--basetemp={folder}"]
    process = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, text=True, check=False)
    return Verdict(Outcome.wrong if process.returncode else Outcome.right, process.stdout + process.stderr)
