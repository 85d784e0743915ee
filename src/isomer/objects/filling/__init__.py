"""The maps of the frames between two key frames, with and without the tracker, and the detail in them."""
