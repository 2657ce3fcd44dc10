"""A session as pure functions: its log, its minutes, its law, and what screens see of it."""
