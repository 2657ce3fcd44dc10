"""The confined runner, in which files from outside are decoded."""
