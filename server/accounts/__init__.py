"""People and their accounts: sign-in, rosters, messages to them, and their access to dossiers."""
