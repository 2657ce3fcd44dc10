"""The committee as a trustee, which holds one part of each ballot box's key."""
