"""`chibo setup` and `chibo check`."""
