"""Documents that a cell issues: drafted from the log, numbered and signed."""
