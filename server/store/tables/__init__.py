"""Table definitions, one module for each area; importing `main` registers them all."""
