"""The documents that a cell issues: drafted from the log, numbered, signed, sent up."""
