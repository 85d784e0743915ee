"""Frozen code that only the commands and files of earlier releases need."""
