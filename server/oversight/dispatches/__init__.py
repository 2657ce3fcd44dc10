"""Permits, findings and visits that officers send down to cells."""
