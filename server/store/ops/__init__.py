"""Queries for heartbeats, metrics and the database's integrity check."""
