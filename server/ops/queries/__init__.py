"""Queries for health checks, alarms and metrics."""
