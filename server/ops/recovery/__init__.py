"""Recovery after a restore from backup: fetches lost data back from the upper committee."""
