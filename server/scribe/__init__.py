"""`chibo scribe`: turns recorded sound into text. What becomes of the text is in `server.words`."""
