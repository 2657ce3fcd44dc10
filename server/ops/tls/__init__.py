"""Checks of TLS certificates and explanations of connection errors."""
