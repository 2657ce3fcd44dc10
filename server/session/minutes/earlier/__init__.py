"""Wordings 0 to 3. Never change their output: sealed documents are checked against it."""
