"""Parsers and writers for RTP, RTCP and SDP. The engine and the headless client both use them; they
import neither."""
