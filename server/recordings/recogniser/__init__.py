"""The speech recogniser process, `chibo scribe`."""
