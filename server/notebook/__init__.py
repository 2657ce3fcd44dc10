"""What a cell does between two sessions."""
