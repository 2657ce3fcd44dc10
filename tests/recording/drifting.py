"""A seeded phone in virtual time that sends a flash and a tone at the start of every second.

Its system clock and its microphone drift against the recorder and against each other. It suppresses
silence, its packets jitter and get lost, and it has one mishap in each `EPISODE`.
"""

import random
import struct
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from recording.disk import SessionDisk
from recording.journal import RATES
from recording.timing import MinOffset
from recording.track import Append, Begin, Close, Effect, TrackRecorder, merge_appends
from signaling.client.assets import Asset
from signaling.client.interface import RemoteTrack, rtcp

EPOCH = 1_795_000_000
EPISODE = 120  # seconds
BATCH = 0.2  # seconds, as in the engine's feed
MISHAPS = ("none", "dropout", "mute", "mute that stops the clock", "congestion", "late report")
TONE, FLASH = 1, 0  # the frame of each asset that begins a second
QUIET = b"\xf8\xff\xfe"


def ns(seconds: float) -> int:
    return EPOCH * 10**9 + round(seconds * 1e9)


@dataclass(frozen=True)
class Mishap:
    name: str
    begin: float
    end: float
    size: float  # seconds of delay


def draw_mishaps(chance: random.Random, seconds: int) -> Iterator[Mishap]:
    for number in range(seconds // EPISODE):
        name = MISHAPS[number % len(MISHAPS)]
        begin, size = number * EPISODE + chance.uniform(15, 25), chance.uniform(0.1, 0.3)
        lengths = {"dropout": size, "congestion": chance.uniform(5, 80), "late report": 5}
        length = lengths.get(name, chance.choice((size, 3, 70)))
        yield Mishap(name, begin, begin + length, size)


class Connection:
    """The two tracks of one connection, from capture to the recorder's effects."""

    def __init__(self, chance: random.Random, mishaps: list[Mishap], begin: int, end: int) -> None:
        self._chance, self._mishaps, self._begin, self._end = chance, mishaps, begin, end
        self._system = 1 + chance.uniform(-100e-6, 100e-6)
        self._microphone = self._system + chance.choice((-1, 1)) * chance.uniform(50e-6, 200e-6)
        self._wrong, delay = chance.uniform(-3600, 3600), chance.uniform(0.02, 0.1)
        self._delay = {"audio": delay, "video": delay + chance.uniform(0.03, 0.2)}
        self._base = 2**32 - chance.randrange(10**7)  # RTP time wraps
        self._numbers, self._report_at = dict.fromkeys(RATES, 0), dict.fromkeys(RATES, begin + 2.0)
        # By kind and the batch in which they arrive.
        self._packets = defaultdict[tuple[str, int], list[tuple[bytes, int]]](list)
        self._reports: dict[tuple[str, int], tuple[int, int]] = {}

    def film(self, asset: Asset) -> None:
        for number in range(5 * self._begin, 5 * self._end):
            at = number / 5
            ticks = round((at - self._begin) * self._system * RATES["video"])
            self._send("video", at, ticks, b"\x10" + asset.frames[FLASH + number % 5].data)
            if at >= self._report_at["video"]:
                self._report("video", at, ticks, every=1)

    def speak(self, asset: Asset) -> None:
        at, ticks = float(self._begin), 0
        while (at := at + 0.02 / self._microphone) < self._end:
            mishap, size = self._during(at)
            if mishap in ("dropout", "mute that stops the clock"):
                continue
            ticks += 960
            frame = int((at + 0.01) % 1 * 50)
            if mishap != "mute" and (frame < 4 or frame % 20 == 0):
                data = asset.frames[TONE + frame].data if frame < 3 else QUIET
                self._send("audio", at, ticks, data)
            if at >= self._report_at["audio"]:
                late = size if mishap == "late report" else self._chance.uniform(0, 0.02)
                self._report("audio", at + late, ticks, every=5)

    def effects(self) -> Iterator[Effect]:
        publisher, recorders = MinOffset(), {}
        for kind, source in (("audio", "microphone"), ("video", "camera")):
            track = RemoteTrack(f"{kind}{self._begin}", kind, source, "p01", "PA", "", 1, False)
            recorders[kind] = TrackRecorder(track, publisher, 0, ns(self._begin))
        for batch in range(round(self._begin / BATCH), round(self._end / BATCH)):
            now = ns((batch + 1) * BATCH)
            yield from recorders["audio"].set_muted("mute" in self._during(batch * BATCH)[0], now)
            for kind, recorder in recorders.items():
                if packets := self._packets.get((kind, batch)):
                    yield from recorder.packets_at_once(sorted(packets, key=lambda item: item[1]))
                if report := self._reports.get((kind, batch)):
                    recorder.sender_report(*report)
                if batch % 5 == 0:
                    yield from recorder.tick(now)
        for recorder in recorders.values():
            yield from recorder.end("disconnected")

    def _during(self, at: float) -> tuple[str, float]:
        mishap = self._mishaps[int(at // EPISODE)]
        return (mishap.name, mishap.size) if mishap.begin <= at < mishap.end else ("", 0)

    def _arrival(self, kind: str, at: float) -> float:
        mishap, size = self._during(at)
        queued = size if mishap == "congestion" else 0
        return at + self._delay[kind] + queued + self._chance.expovariate(1 / 0.015)

    def _send(self, kind: str, at: float, ticks: int, payload: bytes) -> None:
        number = self._numbers[kind] = self._numbers[kind] + 1 & 0xFFFF
        if self._chance.random() > 0.002:
            header = struct.pack("!BBHII", 0x80, 0xE0, number, self._base + ticks & 0xFFFFFFFF, 1)
            arrival = self._arrival(kind, at)
            self._packets[kind, int(arrival / BATCH)].append((header + payload, ns(arrival)))

    def _report(self, kind: str, at: float, ticks: int, every: float) -> None:
        self._report_at[kind] = at + every * self._chance.uniform(0.5, 1.5)  # RFC 3550 §6.3.1
        ntp = rtcp.ntp_from_ns(ns(at * self._system + self._wrong))
        batch = int(self._arrival(kind, at) / BATCH)
        self._reports[kind, batch] = ntp, self._base + ticks & 0xFFFFFFFF


def record(root: Path, video: Asset, audio: Asset, seed: int) -> list[Mishap]:
    """Writes two hours as the recording `s1`. The phone reconnects twice, after 90 minutes."""
    chance, disk = random.Random(seed), SessionDisk(root, "s1", "room")
    mishaps = list(draw_mishaps(chance, 7200))
    disk.open()
    for begin, end in ((0, 5400), (5404, 6480), (6481, 7199)):
        connection = Connection(chance, mishaps, begin, end)
        connection.film(video)
        connection.speak(audio)
        effects = merge_appends(connection.effects())
        disk.apply(effect for effect in effects if isinstance(effect, Begin | Append | Close))
    disk.end(final=True)
    return mishaps
