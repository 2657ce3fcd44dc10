"""API models for session statistics and anomalies."""

from datetime import datetime

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.federation.protocol.models import VerdictSummary
from server.store.federation.verdicts import StoredMarks
from server.store.tables.oversight import ReviewState
from voting.translatable import with_english


class Anomaly(Model):
    """A reason to listen, and no judgement."""

    kind: str
    sentence: InterfaceText  # includes the calculation
    at: datetime | None  # the moment in the recording


class SessionFigures(Model):
    """None: the session has no such figure."""

    expected: int  # the cell's own members, without those excused from attending who stayed away
    attended: int
    minutes: int  # from opening to end, without recesses
    speakers: int  # of those who attended: had the floor, or an opinion written down
    lead_hours: int | None  # of the last attachment before the summoned hour; below 0 after it
    score_claimed: int | None = None
    score_reckoned: int | None = None
    tasks_due: int | None = None
    tasks_done: int | None = None
    partly_present: int | None = None  # of those who attended: late, gone or disconnected


class SessionSummary(Model):
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    opened_at: datetime | None = None  # None: its log cannot be read
    month: str | None = None  # that it is for, such as 2026-12
    figures: SessionFigures | None  # None: its log cannot be read
    anomalies: list[Anomaly]
    readable: bool = True  # false: the officer sees only these figures, and no title
    body_name: str = ""  # if the cell is in a body below the officer's
    review: ReviewState | None = None  # only if readable
    verdict: VerdictSummary | None = None  # only if readable, and once it has been checked
    groups_awaited: bool | None = None  # a party group's session, without a complete round
    round_groups: int | None = None  # how many groups the complete round has that it counts in


class History(Model):
    """Of one cell, or of all in a month or year; the oldest first."""

    name: InterfaceText
    sessions: list[SessionSummary]
    attendance_percent: int | None = None  # of one cell: attendance below this is an anomaly


def verdict_summary(stored: StoredMarks) -> VerdictSummary:
    words = [
        {
            "tone": mark["tone"],
            "headline": with_english(mark["headline"], mark.get("english", mark["headline"])),
            "pending": mark.get("pending", False),
        }
        for mark in stored.marks
    ]
    return VerdictSummary.model_validate({"answers": words, "checked_at": stored.checked_at})
