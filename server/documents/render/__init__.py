"""Renders a document as PDF, DOCX or HTML."""
