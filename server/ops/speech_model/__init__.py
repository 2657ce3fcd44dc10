"""Downloads the speech recognition model and the text-to-speech voice."""
