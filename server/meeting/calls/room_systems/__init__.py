"""Room systems: video-conference equipment that acts as the hall device of a session."""
