"""Checks a recording, and compares it with the session log."""
