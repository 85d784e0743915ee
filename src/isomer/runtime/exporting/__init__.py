"""Networks of PyTorch as files for other runtimes, also in 8-bit integers."""
