"""The points of a session's score that a leader prepares before it."""
