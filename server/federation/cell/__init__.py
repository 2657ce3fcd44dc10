"""The cell's side of federation: sends data to its upper committee and polls it."""
