"""A cell's work between sessions: notices, dues, tasks, opinions and member records."""
