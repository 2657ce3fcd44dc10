"""Queries for the tree of Party bodies."""
