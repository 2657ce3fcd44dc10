"""A draft of a session's self-assessed score, which a leader prepares in advance."""
