"""The store: the results of a video are computed once, kept on disk, and used again by later runs."""
