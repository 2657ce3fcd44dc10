"""Queries for issuing and signing documents."""
