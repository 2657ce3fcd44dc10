"""Recounts votes, and exports secret votes for an outside verifier."""
