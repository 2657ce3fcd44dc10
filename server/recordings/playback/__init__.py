"""Decrypts and serves recordings to players and exports."""
