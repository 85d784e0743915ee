"""What the operating system provides: files, processes, threads, and the terminal's progress bar."""
