"""A session in virtual time, followed by a real committee. Each machine has its own clock.

The session law, the log, the manifest and the committee's inbox are the product's. The timing of
the recorder and of the worker's messages is modelled here, after `recording/job.py` and
`server/federation/cell/countersigning.py`.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from random import Random
from typing import Any

from recording.disk import SessionDisk
from server.base.times import to_text
from server.federation.cell.countersigning import SEND_INTERVAL
from server.federation.cell.progress import build_live_status, event_payloads, header_of
from server.federation.committee.inbox import countersign_head
from server.session.law import system
from server.session.law.context import TrackFact
from server.session.law.recording import statement_events
from server.session.log import events
from server.store import downtime
from server.store.database import Connection
from tests.honest.sound import voice
from tests.support.installations import SESSION, Installation, meeting_of
from tests.support.meeting import Meeting
from tests.support.recorded import Recorded

NONE = timedelta(0)
TICK = 5  # seconds between two statements of the recorder
SEGMENT = timedelta(seconds=60)  # longer than the recorder's, for fewer files
SPEAKERS = ("p01", "p04")


class Session(Meeting):
    """A simulated meeting whose cell's clock may be wrong.

    `time` is the true time. `now` is the log's, which follows that clock but never goes back.
    """

    def __init__(self, first: events.Convened) -> None:
        super().__init__(first)
        self.time = self.now = self.now + timedelta(minutes=10)
        self.offset = NONE

    @property
    def clock(self) -> datetime:
        return self.time + self.offset

    def wait(self, seconds: float) -> Session:
        self.time += timedelta(seconds=seconds)
        self.now = max(self.clock, self.state.time)
        if self.recorder_on:
            self.hear_recorder()
        return self


class StampedDisk(SessionDisk):
    """Dates the manifest's lines by the cell's clock, and lets a segment have any length."""

    session: Session
    duration_ms = 0

    def record(self, type: str, **facts: Any) -> None:
        length = {"duration_ms": self.duration_ms} if type == "segment" else {}
        super().record(type, **facts | length, time_ms=_ms(self.session.clock))


@dataclass(slots=True)
class Track:
    id: str
    since: datetime  # the open segment's start, in true time
    index: int = 0
    misdated: timedelta = NONE  # of the open segment


class Recorder:
    """A simulated recorder; it takes the cell's clock offset at start and never steps."""

    def __init__(self, cell: Installation, m: Session, chance: Random) -> None:
        self.m, self.chance, self.offset = m, chance, m.offset
        self.disk = StampedDisk(cell.config.recording_dir, SESSION, SESSION)
        self.disk.session = m
        self.disk.open()
        self.tracks: dict[str, Track] = {}
        self.gaps: list[events.RecordingGap] = []
        self.died_at = m.time
        self._published = 0

    def publish(self, person: str) -> Track:
        self._published += 1
        self.tracks[person] = Track(f"TR_mic{self._published}", self.m.time)
        return self.tracks[person]

    def unpublish(self, person: str) -> None:
        if person in self.tracks:
            self.cut(person)
            del self.tracks[person]

    def cut(self, person: str) -> None:
        track, now = self.tracks[person], self.m.time
        if now > track.since:
            self.disk.duration_ms = _ms(now) - _ms(track.since)
            start = track.since + self.offset + track.misdated
            made = Recorded(self.disk, start, {"audio": voice(self.chance)})
            made.segment(track.id, track.index, person, "microphone", 0)
            self.tracks[person] = Track(track.id, now, track.index + 1)

    def work(self) -> None:
        for person, track in list(self.tracks.items()):
            if self.m.time - track.since >= SEGMENT:
                self.cut(person)

    def die(self) -> None:
        for person in list(self.tracks):
            self.unpublish(person)
        self.m.recorder_on, self.died_at = False, self.m.time + self.offset

    def start_again(self) -> None:
        self.m.recorder_on, self.offset = True, self.m.offset
        span = {"from_ms": _ms(self.died_at), "to_ms": _ms(max(self.m.clock, self.died_at))}
        gap = {"track": "", "participant": "", "reason": "recorder-restart", **span}
        self.disk.record("gap", **gap)
        self.gaps.append(events.RecordingGap(number=len(self.gaps) + 1, **gap))
        for person in SPEAKERS:
            self.publish(person)

    def report(self) -> None:
        m, disk = self.m, self.disk
        if not m.recorder_on:
            m.tick()
            return
        point = events.Checkpointed(
            hash="0" * 64,
            key_id="recorder",
            manifest_seq=disk.seq,
            manifest_head=disk.head,
            nonce=m.state.recorder.nonce,
            tracks=len(self.tracks),
            segments=disk.segments,
            bytes=disk.size,
        )
        assert m.recording
        camera = TrackFact("p01", "camera", False, True)  # its files are not modelled
        status = replace(m.recording, at=m.clock, tracks=(*m.recording.tracks, camera))
        m.append(statement_events(m.state, status, "", point, self.gaps), events.RECORDER)

    def finish(self) -> None:
        for person in list(self.tracks):
            self.unpublish(person)
        facts = self.disk.end(True)
        end = {name: facts[name] for name in ("head", "segments", "duration_ms", "bytes")}
        self.m.append([events.RecordingFinished(**end)], events.RECORDER)


class World:
    def __init__(
        self, cell: Installation, committee: Installation, chance: Random, m: Session | None = None
    ) -> None:
        self.cell, self.committee, self.chance = cell, committee, chance
        convened = meeting_of(cell, mode="online").state.convened
        web_bundle = committee.services.web_bundle or "0" * 64
        self.m = m or Session(replace(convened, web_bundle=web_bundle))
        self.recorder: Recorder
        self.committee_offset = NONE
        self.application_runs = self.messages_pass = True
        self.off_since: datetime | None = None  # the committee, by its clock
        self.arrived: dict[int, datetime] = {}  # each entry, in true time
        self._due = self.closed_at = self.m.time

    @property
    def committee_clock(self) -> datetime:
        return self.m.time + self.committee_offset

    def start_recorder(self) -> None:
        self.recorder = Recorder(self.cell, self.m, self.chance)
        for person in SPEAKERS:
            self.recorder.publish(person)

    async def passes(self, seconds: float) -> None:
        until = self.m.time + timedelta(seconds=seconds)
        while self.m.time < until:
            self.m.wait(TICK)
            self.recorder.work()
            if self.application_runs:
                self.recorder.report()
                await self._send()

    async def _send(self) -> None:
        m = self.m
        if m.time < self._due or self.off_since or not self.messages_pass:
            return
        self._due, told = m.time + SEND_INTERVAL, len(self.arrived)
        if told == m.state.seq:
            return
        headers = [header_of(entry) for entry in m.entries]
        body = build_live_status(m.state, headers, event_payloads(m.entries), told)
        sender = self.cell.services.keys.installation_id
        answer = await countersign_head(self.committee.services, sender, body, self.committee_clock)
        self.arrived |= dict.fromkeys(range(told + 1, answer.seq + 1), m.time)
        at = to_text(answer.received_at)
        event = events.HeadWitnessed(answer.seq, answer.head, at, answer.key_id, answer.signature)
        m.append(system.system_events(m.state, event, m.wait(0.1).now), events.UPPER)

    def stop_committee(self) -> None:
        self.off_since = self.off_since or self.committee_clock

    async def start_committee(self) -> None:
        since, self.off_since = self.off_since, None

        def write(conn: Connection) -> None:
            assert since
            downtime.note_running(conn, since)
            downtime.note_start(conn, self.committee_clock)

        await self.committee.services.database.write(write)


def _ms(time: datetime) -> int:
    return round(time.timestamp() * 1000)
