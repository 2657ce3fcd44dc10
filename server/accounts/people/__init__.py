"""Cells, their members and roles, and Party bodies' decisions on configurable rules."""
