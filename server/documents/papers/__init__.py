"""A session's attachments (papers): conversion, text extraction and text-to-speech."""
