"""The rehearsal: a session on the real screens that counts for nothing and is removed."""
