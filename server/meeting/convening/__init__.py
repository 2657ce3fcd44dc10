"""Preparing a session: agenda, attachments, eligibility, the summons and its changes."""
