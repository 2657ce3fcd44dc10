"""Queries for importing an organisation's list and inviting its members."""
