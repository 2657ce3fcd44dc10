"""The session in words: transcript, captions, search and the secretary's draft. No evidence."""
