"""Errors, times, names, texts, keys and thread pools: what every other package may import."""
