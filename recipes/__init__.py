"""How the weights of the package are made: the PyTorch code, trainers and converters of its small networks.

Each is a program, which you run from the root of the repository (`python -m recipes.NAME`). None is in the wheel.
"""
