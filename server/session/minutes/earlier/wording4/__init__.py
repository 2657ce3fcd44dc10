"""Wording 4, of release 0.5.0."""
