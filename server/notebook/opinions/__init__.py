"""Questions and opinions that a member sends to the secretary or to the upper committee."""
