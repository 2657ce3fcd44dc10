"""The cell's half: what it sends to its upper committee and fetches from it."""
