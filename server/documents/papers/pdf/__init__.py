"""Reads a PDF's pages into the document model, and compares their ink with the text."""
