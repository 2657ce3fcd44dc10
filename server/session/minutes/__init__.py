"""The facts of a session and the wording of its minutes."""
