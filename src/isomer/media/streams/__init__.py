"""Frames from cameras, network streams and the web, in real time if they are live."""
