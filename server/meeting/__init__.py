"""Holding a session: convening it, running it live, and following up on it."""
