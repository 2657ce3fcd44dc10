"""Speech that a device sends after a lost connection, kept beside the recording."""
