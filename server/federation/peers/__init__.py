"""Pairing of two installations, and rotation of their keys."""
