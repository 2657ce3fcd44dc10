"""Handlers of the officer's board and dossier pages."""
