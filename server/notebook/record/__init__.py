"""A member's record: what it shows, who read it, and requests to correct it."""
