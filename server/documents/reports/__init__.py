"""The report to the upper committee: its text and its signed package."""
