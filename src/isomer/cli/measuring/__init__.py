"""Speed and memory of the pipeline, its stages, and the parts of the network."""

from isomer.cli.measuring.pipeline import STAGES, BenchmarkOptions, Measurement, benchmark, machine

__all__ = ["STAGES", "BenchmarkOptions", "Measurement", "benchmark", "machine"]
