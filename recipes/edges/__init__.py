"""The network that draws edges."""
