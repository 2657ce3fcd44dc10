"""A sandbox in which untrusted files are decoded."""
