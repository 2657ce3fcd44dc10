"""Queries for peers, their keys, the outbox, and what peers have sent."""
