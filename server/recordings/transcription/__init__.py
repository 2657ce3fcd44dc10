"""Transcripts and captions in the application: storage, correction and search. Not evidence."""
