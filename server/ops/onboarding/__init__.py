"""Brings people in by the thousand: the import of an organisation's list, and invitations."""
