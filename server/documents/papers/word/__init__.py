"""Reads a DOCX file into the document model, and lists its text for the check."""
