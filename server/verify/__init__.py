"""`chibo verify`: checks exports and dossiers with none of the server's own code."""
