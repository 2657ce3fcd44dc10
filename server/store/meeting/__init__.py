"""Queries for drafts, summonses, the event log and presence."""
