"""The stream: key frames, the network, smoothing, detail and edges."""
