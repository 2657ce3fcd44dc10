"""Queries for file integrity checks, retention, legal holds and destruction."""
