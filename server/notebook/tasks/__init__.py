"""Tasks between two sessions: reports of progress, and the lists that show them."""
