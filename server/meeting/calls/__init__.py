"""The application's side of SIP calls: room systems, and members by telephone."""
