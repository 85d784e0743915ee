"""The libraries that compute a network: OpenVINO, ONNX Runtime and PyTorch."""
