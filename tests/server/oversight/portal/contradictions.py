"""Compares a recording with its session's log."""

from server.documents.reports.bundle import log_as_jsonl
from server.verify.chain import read_log
from server.verify.contradictions import find_contradictions
from server.verify.findings import Finding, Findings
from server.verify.session_times import session_timeline
from tests.server.oversight.portal.room import Room


def found(room: Room) -> list[Finding]:
    """Each file of sound as large as speech is, and another one unless the test says so."""
    log = read_log(log_as_jsonl(room.m.entries).split(b"\n")[:-1], Findings())
    session = session_timeline(log)
    assert session
    for n, one in enumerate(room.records):
        one.setdefault("file", f"segments/{n}.webm")
        one.setdefault("sha256", str(n))
        one.setdefault("bytes", 300_000)
    return list(find_contradictions(log, session, room.records))


def sentences(room: Room, level: str = "unchecked") -> list[str]:
    return [one.sentence for one in found(room) if one.level == level]
