"""Queries for preparing and convening sessions."""
