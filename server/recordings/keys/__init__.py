"""Encryption keys of recordings: the installation's age key and each session's key."""
