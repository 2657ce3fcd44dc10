"""Recordings in the application: keys, storage, playback, retention and transcripts."""
