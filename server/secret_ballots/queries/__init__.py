"""Queries for secret ballots."""
