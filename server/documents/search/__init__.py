"""Full-text search over sessions and documents, within the reader's access scope."""
