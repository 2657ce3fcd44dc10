"""Preparing a session: agenda, papers, eligibility, the summons and its changes."""
