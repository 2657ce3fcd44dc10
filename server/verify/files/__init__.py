"""Checks the files that carry evidence: reports, exports and dossiers."""
