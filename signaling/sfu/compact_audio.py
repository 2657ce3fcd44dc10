"""Compact audio, for a subscriber whose link is thin or who saves data: only the loudest voices,
with several Opus frames in each packet. At 20 ms a packet, headers are half of all bytes."""

import math
from collections import deque
from dataclasses import replace

from signaling.sfu import red
from signaling.sfu.fanout import HEAD, follows
from signaling.sfu.loudest import SPEECH, Loudest, Voice
from signaling.sfu.send_history import OVERHEAD
from signaling.sfu.tracks import Layer, UpTrack
from signaling.wire import opus, rtcp, rtp
from signaling.wire.rtp import Packet

THIN = 100_000  # bit/s below which audio becomes compact
WIDE = 150_000  # bit/s from which it stops being compact
VOICE_RATE = 33_000  # bit/s of one voice of the web client, with headers
MAX_VOICES = 3
LONG = 0.12  # seconds in a packet: the most that Opus allows
SHORT = 0.06  # seconds in a packet on a lossy link
LOSS_MEMORY = 30.0  # seconds that packets stay short after loss
MAX_JOINED = 500  # bytes of frames in a packet, so that two fit into one with RED
MAX_HELD = 160  # packets of a voice that is not selected
PATIENCE = 0.1  # seconds that an unfinished packet waits for its next frame


class CompactAudio:
    """One subscriber's low-bitrate audio mode, used on request or on a slow link."""

    def __init__(self) -> None:
        self.requested = self.thin = False
        self.duration = LONG
        self.loudest = Loudest(MAX_VOICES)
        self.streams: list[CompactStream] = []
        self._lost_at = -math.inf

    @property
    def on(self) -> bool:
        return self.requested or self.thin

    def update(self, limit: float | None, loss: float, now: float) -> None:
        """Adapts voice count and packet length to the link's limit (bit/s or None) and loss."""
        self.thin = limit is not None and limit < (WIDE if self.thin else THIN)
        if not self.on:
            return
        voice_capacity = MAX_VOICES if limit is None else int(limit // VOICE_RATE)
        self.loudest.limit = max(1, min(MAX_VOICES, voice_capacity))
        if loss > red.LOSSY:
            self._lost_at = now
        self.duration = SHORT if now - self._lost_at < LOSS_MEMORY else LONG
        for stream in self.streams:
            stream.tick(now)


class CompactStream:
    """Repacks an Opus track into fewer, longer packets (`layer`) for a slow link.

    With `redundant`, the packets are RED and each repeats the one before it.
    """

    def __init__(self, source: UpTrack, link: CompactAudio, redundant: bool) -> None:
        self.layer = Layer(source, rid="", index=0)
        self.redundant = redundant
        self._source = source
        self._link = link
        self.voice = Voice()
        self._backlog: deque[tuple[float, Packet]] = deque(maxlen=MAX_HELD)
        self._frames: list[Packet] = []
        self._added_at = 0.0
        self._previous: Packet | None = None
        self._seq = 0
        link.streams.append(self)
        source.layers[0].tap(self)

    @property
    def rate(self) -> float:
        """This stream's bitrate on the link, in bit/s; 0 unless its voice is selected."""
        if self.voice not in self._link.loudest:
            return 0.0
        copies_per_frame = 2 if self.redundant else 1
        payload_rate = self._source.layers[0].bitrate * copies_per_frame
        header_rate = (HEAD + OVERHEAD) * 8 / self._link.duration
        # `header_rate` assumes that packets are sent without a pause. It is capped at the payload
        # rate, so that a source that sends little or nothing is not charged for all those headers.
        return payload_rate + min(payload_rate, header_rate)

    def receive(self, packet: Packet, now: float) -> None:
        if packet.ssrc != self.layer.ssrc:
            self._flush(now)
            self._backlog.clear()
            self._previous = None
            self.layer.reset(packet.ssrc)
        self.voice.add(self._level(packet), now)
        backlog = self._backlog
        oldest = self.voice.needed_from(now)
        while backlog and backlog[0][0] < oldest:
            backlog.popleft()
        backlog.append((now, packet))
        if not self._link.loudest.admits(self.voice, now):
            self._flush(now)
            return
        while backlog:
            self._add(backlog.popleft()[1], now)

    def on_sender_report(self, report: rtcp.SenderReport, now: float) -> None:
        if self.layer.alive(now):
            self.layer.on_sender_report(report, now)

    def tick(self, now: float) -> None:
        if self._frames and now - self._added_at > PATIENCE:
            self._flush(now)

    def close(self) -> None:
        self._flush(self._added_at)
        self._source.layers[0].untap(self)
        self._link.streams.remove(self)
        self._link.loudest.remove(self.voice)

    def _level(self, packet: Packet) -> int:
        """Returns a packet's audio level; if none is stated, anything but DTX counts as speech."""
        level_extension = packet.extensions.get(self._source.extension_ids.get(rtp.AUDIO_LEVEL, 0))
        if level_extension:
            return level_extension[0] & 0x7F
        return SPEECH if len(packet.payload) > opus.DTX_SIZE else rtp.SILENT

    def _add(self, packet: Packet, now: float) -> None:
        if self._frames and not self._continues(packet):
            self._flush(now)
        self._frames.append(packet)
        self._added_at = now
        samples_with_next_frame = (len(self._frames) + 1) * opus.frame_samples(packet.payload)
        if not opus.joinable(packet.payload) or samples_with_next_frame > round(
            self._link.duration * opus.RATE
        ):
            self._flush(now)

    def _continues(self, packet: Packet) -> bool:
        size = sum(len(frame.payload) for frame in (*self._frames, packet))
        return follows(self._frames[-1], packet) and size <= MAX_JOINED

    def _flush(self, now: float) -> None:
        """Joins the collected frames into one packet, and forwards it."""
        frames = self._frames
        self._frames = []
        if not frames or self._source.muted:
            return
        self._seq = (self._seq + 1) & 0xFFFF
        payload = opus.join([frame.payload for frame in frames])
        packet = replace(frames[0], seq=self._seq, payload=payload)
        previous = self._previous
        self._previous = packet
        if self.redundant and self._source.red is not None:
            packet = _as_red_packet(packet, previous, self._source.red.inner)
        self.layer.receive(packet, now)


def _as_red_packet(packet: Packet, previous: Packet | None, opus_payload_type: int) -> Packet:
    """Wraps a packet in RED, with a copy of the previous packet's payload if both fit."""
    block = None
    if previous is not None and len(previous.payload) + len(packet.payload) <= red.MAX_SIZE:
        timestamp_offset = (packet.timestamp - previous.timestamp) & 0xFFFFFFFF
        block = red.Block(timestamp_offset, previous.payload)
    return replace(packet, payload=red.pack(opus_payload_type, packet.payload, block))
