"""Wordings 0 to 4. Never change their output: sealed documents are checked against it."""
