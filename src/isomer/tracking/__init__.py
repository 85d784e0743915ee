"""The tracker, in which the frames of a shot judge each other. Read `passes.ShotTracker.track` first."""
