"""Queries for recordings."""
