"""Renders a recording as one MP4 file on request."""
