"""The yearly review: self-assessments and the summary of the year."""
