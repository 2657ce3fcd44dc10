"""Long-term preservation: dossiers, fixity checks, transfer and disposal."""
