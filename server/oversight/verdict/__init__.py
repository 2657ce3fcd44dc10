"""Checks a received report against everything that the committee holds."""
