"""The security log: its hash chain, retention, search and export."""
