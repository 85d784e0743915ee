"""Frames on their way to the networks: they are checked, left out if they are still, and parked while they wait."""
