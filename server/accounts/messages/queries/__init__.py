"""Queries for email, SMS and push messages."""
