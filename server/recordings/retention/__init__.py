"""Retention periods, holds and the destruction of recordings."""
