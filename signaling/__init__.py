"""The media engine: a LiveKit-compatible signalling server and selective forwarding unit (SFU), and
a headless client."""
