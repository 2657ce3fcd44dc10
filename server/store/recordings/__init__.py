"""Queries for recordings, their handover and retention, films and transcripts."""
