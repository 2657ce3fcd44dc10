"""The report folder, from which other systems take a committee's reports and decisions."""
