"""The objects of a video: what they are, which ones are chosen, and how they are tracked."""
