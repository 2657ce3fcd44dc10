"""Cleans the flat OpenDocument file that LibreOffice writes, and reads its sheets and slides."""
