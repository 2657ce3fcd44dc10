"""A recording as its readers get it, and the record of who looked."""
