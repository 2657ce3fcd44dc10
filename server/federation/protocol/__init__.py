"""Code shared by cell and committee: message models, signed statements and the HTTP client."""
