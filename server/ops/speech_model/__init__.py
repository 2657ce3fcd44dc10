"""Downloads the speech model, and reports which one is in use."""
