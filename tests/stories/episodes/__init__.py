"""The things that can happen in a story, by feature. Imports nothing of chibo."""
