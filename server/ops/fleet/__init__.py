"""Fleet management: the health of reporting installations, and command-line pairing."""
