"""Checks a session log independently of the law that wrote it."""
