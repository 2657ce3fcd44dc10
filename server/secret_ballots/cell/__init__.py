"""Encrypted ballots at the cell's server: key rounds, ballots, shares and the count."""
