"""Queries for draft sessions, invitations, the event log and presence."""
