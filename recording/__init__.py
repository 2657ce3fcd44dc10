"""The recorder: joins each session's room as a hidden client and writes its tracks to disk as
encrypted, hash-chained segments."""
