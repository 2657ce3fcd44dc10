"""The media engine: a LiveKit-compatible signalling server, SFU and headless client."""
