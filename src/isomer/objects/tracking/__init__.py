"""Objects that SAM 2 outlines once and then tracks; the votes of the main network say which ones."""
