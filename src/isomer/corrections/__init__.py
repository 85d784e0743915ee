"""Clicks, boxes and masks that change stored results. `Session` drives all of it."""
