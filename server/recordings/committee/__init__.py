"""The committee's side of recordings: receives keys and files, and checks them against logs."""
