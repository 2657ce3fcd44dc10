"""What an officer does once for a new cell: confirm the rules, authorise it, enrol its devices."""
