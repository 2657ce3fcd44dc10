"""Rules of procedure ("session law"): who may give which command when, and its events."""
