"""Which officer may read which cell, and the access log of dossiers and recordings."""
