"""Moments of one fictional session, played through the real law, for the web's mock and tests."""
