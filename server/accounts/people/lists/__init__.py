"""Parsers for member lists in spreadsheets, CSV files and pasted tables."""
