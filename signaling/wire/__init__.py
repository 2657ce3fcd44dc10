"""Parsers and writers for RTP, RTCP and SDP, independent of the engine and the client."""
