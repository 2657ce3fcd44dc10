"""The cell's half: key escrow, handover to the committee, and the integrity check."""
