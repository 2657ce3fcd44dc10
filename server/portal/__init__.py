"""What the upper committee sees of its cells: board, dossiers, verdicts, recordings."""
