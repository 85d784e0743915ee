"""Carry objects from prompts through their shots, with SAM 2. `Session` drives all of it."""
