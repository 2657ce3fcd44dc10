"""What is kept of a session for years: its dossier, what is carried elsewhere, and their care."""
