"""A simulated session and recorder, for testing whether a recording covers its session."""

from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from server.documents.reports.bundle import log_as_jsonl
from server.session.log import events
from server.verify.chain import read_log
from server.verify.findings import Finding, Findings
from server.verify.log.session_times import session_timeline
from server.verify.recording.coverage import (
    interruption_findings,
    late_manifest_findings,
    silent_turn_findings,
)
from tests.support.meeting import Meeting, meeting


class Room:
    """A simulated session whose recorder adds segments and logs a checkpoint every minute."""

    def __init__(self) -> None:
        self.m: Meeting = meeting().gather().open().roll_call().to_items()
        self.records: list[dict[str, Any]] = []
        self.head()

    def ms(self, after: float = 0) -> int:
        return round((self.m.now.timestamp() + after) * 1000)

    def head(self) -> None:
        point = events.Checkpointed(
            hash="0" * 64,
            key_id="",
            manifest_seq=len(self.records),
            manifest_head="0" * 64,
            nonce="",
            tracks=1,
            segments=1,
            bytes=1,
        )
        self.m.append([point], events.RECORDER)

    def segment(self, person: str, seconds: float, after: float = 0) -> None:
        row = {"type": "segment", "track": f"TR_{person}", "kind": "audio"}
        row |= {"participant": f"{person}.0a1b", "start_utc_ms": self.ms(after)}
        self.records.append(row | {"duration_ms": round(seconds * 1000)})

    def goes_on(self, minutes: int, *people: str, heads: bool = True) -> Room:
        for _ in range(minutes):
            for person in people:
                self.segment(person, 62)
            self.m.wait(60)
            if heads:
                self.head()
        return self

    def gap(self, begin: int, end: int, track: str = "", told: bool = True) -> None:
        """Adds a recording gap (Unix milliseconds) to the manifest and, if `told`, to the log."""
        times = {"from_ms": begin, "to_ms": end, "reason": "recorder-restart"}
        self.records.append({"type": "gap", "track": track, "participant": "", **times})
        number = sum(record["type"] == "gap" for record in self.records)
        if told:
            event = events.RecordingGap(number=number, track=track, participant="", **times)
            self.m.append([event], events.RECORDER)

    def speaks(self, person: str, minutes: int, *heard: str) -> Room:
        self.m.give(person, "ask-floor").give("p01", "give-floor", person=person)
        self.goes_on(minutes, *heard)
        self.m.give("p01", "end-floor")
        return self

    def votes(self) -> Room:
        self.m.item("i1").give("p01", "finish-item", item="i1")
        self.m.item("i2").voted(p01="approve", p02="approve", p03="approve")
        return self

    def closes(self) -> Room:
        self.segment("p01", 9)  # some seconds longer than the session
        self.m.to_close()
        return self.finishes()

    def finishes(self) -> Room:
        self.m.wait(3)
        end = events.RecordingFinished(head="0" * 64, segments=1, duration_ms=1, bytes=1)
        self.m.append([end], events.RECORDER)
        return self

    def found(self, came_after: float = 5) -> list[Finding]:
        session = session_timeline(
            read_log(log_as_jsonl(self.m.entries).split(b"\n")[:-1], Findings())
        )
        if session is None:  # the report holds the log up to its end alone
            return []

        def all_found() -> Iterator[Finding]:
            yield from interruption_findings(session, self.records)
            ended = self.m.state.ended_at
            assert ended
            yield from late_manifest_findings(session, ended + timedelta(seconds=came_after))
            yield from silent_turn_findings(session, self.records)

        return list(all_found())

    def told(self, level: str) -> str:
        return " ".join(row.sentence for row in self.found() if row.level == level)
