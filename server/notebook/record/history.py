"""Reads a member's attendance, and decisions about them, from the cell's sessions."""

from datetime import UTC, datetime

from server.base.texts import say
from server.base.times import VIETNAM
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.open_tasks import event_of
from server.meeting.followup.session_summary import Roll
from server.notebook.record.models import RecordAttendance, RecordDecision
from server.session.log import events as e
from server.store.database import Connection
from server.store.tables.people import MemberRow
from voting.matter import SANCTIONS, Matter, Purpose
from voting.paper import CLASSES, Verdict

_EVER = datetime(1970, 1, 1, tzinfo=UTC)


def attendance(conn: Connection, member: MemberRow) -> list[RecordAttendance]:
    """Lists the member's attendance at the closed sessions they had to attend, newest first."""
    marks = []
    for row in followup_queries.own_sessions(conn, member.cell_id, _EVER):
        stored = (row.figures or {}).get("roll")
        if row.stage != "closed" or not stored:
            continue
        roll = Roll.model_validate(stored)
        if member.id in roll.came:
            marks.append(RecordAttendance.from_row(row, mark="present"))
        elif absent := roll.absent.get(member.id):
            mark = "excused" if absent.excused else "absent"
            marks.append(RecordAttendance.from_row(row, mark=mark))
    return sorted(marks, key=lambda entry: entry.starts_at, reverse=True)


def session_decisions(conn: Connection, member: MemberRow) -> list[RecordDecision]:
    """Lists sanctions and ratings of this member from ended sessions, naming nobody else."""
    people = followup_queries.summoned_members(conn, member.cell_id)
    matters: dict[tuple[str, str], Matter] = {}
    decisions = []
    for row in followup_queries.log_entries(
        conn, member.cell_id, ("motion-proposed", "count-announced")
    ):
        event = event_of(row)
        if isinstance(event, e.MotionProposed) and event.matter:
            matters[row.session_id, event.motion] = event.matter
        elif isinstance(event, e.CountAnnounced):
            matter = matters.get((row.session_id, event.motion))
            if matter is None:
                continue
            for person, verdict in zip(matter.names, event.verdicts, strict=False):
                id_, _ = people.get((row.session_id, person), ("", ""))
                if id_ == member.id and (title := decision_title(matter, verdict, member.name)):
                    classed = matter.purpose is Purpose.CLASSIFY
                    decision = RecordDecision(
                        kind="classification" if classed else "discipline",
                        title=title,
                        date=row.opened_at.astimezone(VIETNAM).date(),
                        source=say("record.proposed" if matter.proposes else "record.voted"),
                    )
                    decisions.append(decision)
    return decisions


def decision_title(matter: Matter, verdict: Verdict, name: str) -> str:
    """Returns the title of a passed sanction or a yearly rating; empty for anything else."""
    if matter.purpose is Purpose.CLASSIFY:
        return say(f"ballots.verdict.{verdict}") if verdict in CLASSES else ""
    if matter.purpose not in SANCTIONS or verdict != Verdict.PASSED:
        return ""
    above = matter.from_above and matter.purpose in (Purpose.REPRIMAND, Purpose.WARNING)
    return say(f"ballots.motion.{matter.purpose}{'_above' if above else ''}", names=name)
