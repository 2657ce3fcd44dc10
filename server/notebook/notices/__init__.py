"""Notices to members from their secretary and from the upper committee, with read receipts."""
