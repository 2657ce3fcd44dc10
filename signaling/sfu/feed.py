"""Batches media packets for a recorder on this machine, to be sent over its WebSocket."""

import time
from collections.abc import Callable

from signaling.sfu import media_path
from signaling.sfu.ingress_filter import MAX_AUDIO
from signaling.sfu.native import NativeTransport
from signaling.wire import feed

# Seconds between batches. Longer ones cost less at both ends, and delay captions.
FEED_INTERVAL = 0.2
CROWDED_FEED_INTERVAL = 0.6
MAX_QUEUED_BATCHES = 16  # behind so many unsent messages, the next batch keeps growing
MAX_BATCH = 6 << 20  # bytes: a second of a hundred cameras. The last quarter is kept for audio


class Feed:
    """Batches packets for a local recorder, with the same send methods as a `Peer`."""

    def __init__(self) -> None:
        self._rtcp = bytearray()
        self._records = bytearray()
        self._native: NativeTransport | None = None
        self.send_rtp: Callable[[bytes], None] = self._add
        if (media := media_path.media()) is not None:
            self.send_rtp = self._native = NativeTransport(media, self._add, self._add)
            self._native.open_feed(MAX_BATCH)

    def _add(self, packet: bytes) -> None:
        room = MAX_BATCH // 4 * 3 if len(packet) > MAX_AUDIO else MAX_BATCH
        if len(self._records) < room:
            self._records += feed.record(packet, time.monotonic_ns())

    def send_rtcp(self, packet: bytes) -> None:
        self._rtcp += packet

    def take(self) -> bytes | None:
        """Returns one message with all packets since the last call, or None if there are none."""
        records = (self._native.take_feed() if self._native else b"") + self._records
        rtcp = bytes(self._rtcp)
        self._records.clear()
        self._rtcp.clear()
        return feed.build(rtcp, records, time.monotonic_ns()) if records or rtcp else None
