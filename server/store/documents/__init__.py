"""Queries for reports, issued documents, document numbers and the search index."""
