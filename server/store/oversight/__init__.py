"""Queries for the officers' figures."""
