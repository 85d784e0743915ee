"""The images that outputs show of a segmented frame: cutouts, composites, overlays, covers and stickers."""
