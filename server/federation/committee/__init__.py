"""The committee's side of federation: validates, stores and acknowledges cells' data."""
