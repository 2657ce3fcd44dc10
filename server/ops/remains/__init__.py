"""Removes what is left of destroyed records in database copies, former folders and buckets."""
