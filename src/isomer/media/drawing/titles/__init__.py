"""Titles: their place, and their text with its direction, its lines, a font for each character, and its glyphs."""
