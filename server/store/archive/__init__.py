"""Queries for fixity checks, filings and disposals."""
