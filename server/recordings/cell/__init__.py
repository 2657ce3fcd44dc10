"""The cell's side of recordings: key escrow, transfer to the committee and integrity checks."""
