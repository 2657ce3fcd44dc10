"""Queries for encrypted ballots and key parts."""
