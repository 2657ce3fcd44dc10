"""Everything about recordings in the application: keys, storage, playback, retention,
transcripts."""
