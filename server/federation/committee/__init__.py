"""The committee's half: checks, stores and signs for what cells send."""
