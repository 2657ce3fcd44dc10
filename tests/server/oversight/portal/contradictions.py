"""Compares a recording with its session's log."""

from server.documents.reports.bundle import log_as_jsonl
from server.verify.chain import read_log
from server.verify.findings import Finding, Findings
from server.verify.log.session_times import session_timeline
from server.verify.recording.contradictions import find_contradictions
from tests.server.oversight.portal.room import Room


def contradictions_in(room: Room) -> list[Finding]:
    """Returns the contradictions between a recording and its session's log.

    By default each audio segment is distinct and has the size of real speech.
    """
    log = read_log(log_as_jsonl(room.m.entries).split(b"\n")[:-1], Findings())
    session = session_timeline(log)
    assert session
    for n, record in enumerate(room.records):
        record.setdefault("file", f"segments/{n}.webm")
        record.setdefault("sha256", str(n))
        record.setdefault("bytes", 300_000)
    return list(find_contradictions(log, session, room.records))


def sentences(room: Room, level: str = "unchecked") -> list[str]:
    return [row.sentence for row in contradictions_in(room) if row.level == level]
