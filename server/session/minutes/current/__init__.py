"""The current wording of minutes and report, written from the session's record."""
