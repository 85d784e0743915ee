"""How the weights of the small networks are made: their PyTorch code, trainers and converters.

Each is a program (`python -m`); the rest of Isomer imports none.
"""
