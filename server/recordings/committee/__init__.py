"""The committee's half: receives keys and files, and checks them against the log."""
