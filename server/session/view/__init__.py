"""Projections of a session's state for each viewer's screen, and patches between them."""
