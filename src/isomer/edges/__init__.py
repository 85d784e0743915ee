"""From a probability map to alpha: edges at the size of the frame."""
