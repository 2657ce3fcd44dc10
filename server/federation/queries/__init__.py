"""Queries for the exchange between installations."""
