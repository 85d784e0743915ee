"""The tracker in passes, in which the frames of a shot judge each other. Read `passes.track_shot` first.

No command uses it yet: it lacks IDs, prompts and hiding. `benchmarks/passes.py` runs Isomer with it.
"""
