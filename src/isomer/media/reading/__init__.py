"""Frames in: video files, image folders and pipes, with their times and audio."""
