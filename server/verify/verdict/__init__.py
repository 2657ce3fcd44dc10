"""Decides from all checks whether a session was lawful, unaltered and confirmed by members."""
