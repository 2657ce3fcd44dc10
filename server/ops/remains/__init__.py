"""Removes what is left of destroyed records in database copies and in buckets."""
