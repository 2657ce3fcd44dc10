"""Computes the three answers about a session from the findings of all checks."""
