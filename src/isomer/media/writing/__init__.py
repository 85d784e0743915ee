"""The output formats, and the files and folders that they are written to."""
