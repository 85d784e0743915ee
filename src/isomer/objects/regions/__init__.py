"""IDs for the connected regions of maps that no tracker has drawn: those of the quality fast, or of another tool."""
