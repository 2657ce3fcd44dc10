"""Checks a session log without the server code that wrote it."""
