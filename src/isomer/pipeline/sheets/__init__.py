"""Sheets that show what corrections do: enlarged pictures side by side, which fit on a screen."""
