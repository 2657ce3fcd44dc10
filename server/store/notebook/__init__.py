"""Queries for what a cell does between two sessions."""
