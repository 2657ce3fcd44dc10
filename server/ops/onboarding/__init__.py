"""Bulk onboarding: imports an organisation's member list and invites its people."""
