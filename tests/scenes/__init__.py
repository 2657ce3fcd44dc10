"""Moments of fictional sessions, played through the real law, for the web's mock and tests."""
