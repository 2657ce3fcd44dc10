"""What both halves share: message models, signed statements and the HTTP client."""
