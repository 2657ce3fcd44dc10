"""A recorder in virtual time. Journals, muxer, encryption and manifest are the product's."""

import hashlib
import json
from dataclasses import dataclass
from random import Random
from typing import Any

from recording.app_client import Signer
from recording.disk import SessionDisk
from recording.journal import SegmentHead, unit_bytes
from recording.status import RecorderStatus, TrackStatus
from recording.synthetic import HEIGHT, WIDTH
from recording.track import MS, SEGMENT_NS, Append, Begin, Close
from recording.webm import last_unit_ticks
from server.base.times import epoch_ms
from server.config import Config
from server.meeting.live.context import recorder_facts
from server.session.law.checkpoint import Checkpoint
from server.session.law.context import ROOM
from server.session.law.recording import checkpoint_events, statement_events
from server.session.log import events
from tests.real_size import media
from tests.support.meeting import Meeting

SEGMENT_MS = SEGMENT_NS // MS
SHORTEST_MS = 800
DEVICE = "0a1b2c3d"
KINDS = {"camera": "video", "microphone": "audio"}


class VirtualTimeDisk(SessionDisk):
    meeting: Meeting

    def record(self, type: str, **facts: Any) -> None:
        super().record(type, **facts, time_ms=epoch_ms(self.meeting.now))


@dataclass(slots=True)
class Track:
    id: str
    person: str
    source: str
    since_ms: int | None = None  # the open segment's start; None while muted
    index: int = 0

    @property
    def participant(self) -> str:
        return f"{self.person}.{DEVICE}"


class Recorder:
    def __init__(self, config: Config, m: Meeting, recipient: str, chance: Random) -> None:
        self.m, self.chance = m, chance
        self.signer = Signer.load(config.recorder_spki_file.with_suffix(".pem"))
        self.disk = VirtualTimeDisk(config.recording_dir, m.session_id, m.session_id, recipient)
        self.disk.meeting = m
        self.disk.open()
        self.tracks: dict[tuple[str, str], Track] = {}
        self.checkpoints: list[dict[str, Any]] = []  # rows for the cell's database
        self.speech: list[tuple[Track, int, int]] = []

    def switch_on(self, person: str, source: str) -> None:
        new = Track(f"TR_{self.chance.randbytes(6).hex()}", person, source)
        track = self.tracks.setdefault((person, source), new)
        track.since_ms = track.since_ms or epoch_ms(self.m.now) + self.chance.randrange(500)

    def switch_off(self, person: str, source: str, why: str = "muted") -> None:
        self.work()
        if (track := self.tracks.get((person, source))) and track.since_ms:
            if (rest_ms := epoch_ms(self.m.now) - track.since_ms) >= SHORTEST_MS:
                self._write(track, rest_ms, why)
            track.since_ms = None

    def disconnect(self, person: str) -> None:
        for source in KINDS:
            self.switch_off(person, source, "ended")
            self.tracks.pop((person, source), None)

    def work(self) -> None:
        """Writes the segments that are complete by now."""
        for track in self.tracks.values():
            while track.since_ms and epoch_ms(self.m.now) - track.since_ms >= SEGMENT_MS:
                self._write(track, SEGMENT_MS, "cut")

    def report(self) -> None:
        """Signs a checkpoint, and logs it if the law wants that."""
        m, disk, now_ms = self.m, self.disk, epoch_ms(self.m.now)
        tracks = tuple(_status(track, now_ms) for track in self.tracks.values())
        position = {"session_id": m.session_id, "seq": disk.seq, "head": disk.head}
        sizes = {"segments": disk.segments, "bytes": disk.size, "disk_free": 2**36}
        status = RecorderStatus(
            **position,
            **sizes,
            tracks=tracks,
            gaps=(),
            state="recording",
            problem="",
            time_ms=now_ms,
        )
        body = json.dumps(status.payload(m.state.recorder.nonce))
        self.checkpoints.append(position | self.signed(body) | {"received_at": m.now})
        digest = hashlib.sha256(body.encode()).hexdigest()
        checkpoint = Checkpoint.model_validate_json(body)
        point, gaps = checkpoint_events(checkpoint, digest, self.signer.key_id)
        facts = recorder_facts(body, m.now)
        m.append(statement_events(m.state, facts, "", point, gaps), events.RECORDER)

    def finish(self) -> dict[str, Any]:
        """Ends the recording, logs its end and returns its totals."""
        for person, source in self.tracks:
            self.switch_off(person, source, "stopped")
        totals = self.disk.end(True)
        del totals["session_id"]
        self.m.append([events.RecordingFinished(**totals)], events.RECORDER)
        return totals

    def signed(self, body: str) -> dict[str, str]:
        signature = self.signer.headers(body.encode())["X-Signature"]
        return {"body": body, "key_id": self.signer.key_id, "signature": signature}

    def _write(self, track: Track, duration_ms: int, why: str) -> None:
        begin, end = track.since_ms, track.since_ms + duration_ms
        if track.source == "camera":
            name = "Điểm trường" if track.person == ROOM else self.m.state.name(track.person)
            size = WIDTH, HEIGHT
            units = media.picture(name, duration_ms, self.chance)
        else:
            units, size = media.sound(duration_ms, self.chance), (0, 0)
            heard = {"from_ms": begin, "to_ms": end, "level": 0.5}
            self.disk.record("speech", participant=track.participant, **heard)
            self.speech.append((track, begin, end))
        kind = KINDS[track.source]
        head = SegmentHead(track.id, track.index, kind, track.participant, track.source, *size)
        self.disk.apply(
            [
                Begin(head, units[0].data),
                Append(head, b"".join(map(unit_bytes, units)), end * MS),
                Close(head, begin * MS, last_unit_ticks(head, units), len(units), 0, (), why),
            ]
        )
        track.since_ms, track.index = end, track.index + 1


def _status(track: Track, now_ms: int) -> TrackStatus:
    kind, muted = KINDS[track.source], track.since_ms is None
    return TrackStatus(track.id, track.participant, track.source, kind, now_ms, 0, not muted, muted)
