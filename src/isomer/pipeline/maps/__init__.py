"""The steps that make probability maps: the main network, its memory, smoothing, and what is added to its maps."""
