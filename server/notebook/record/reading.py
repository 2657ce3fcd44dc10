"""Builds a member's record for one reader: status, attendance, dues, tasks and decisions."""

from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import NamedTuple

from server.accounts.people.effective_days import standing_changes
from server.accounts.people.party_dates import probation_ends
from server.base.errors import NotFound
from server.base.texts import say
from server.base.times import VIETNAM, vietnam_day
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.days_off import working_days_after
from server.meeting.followup.open_tasks import event_of
from server.meeting.followup.session_summary import Roll
from server.notebook.attention import Attention
from server.notebook.dues.queries import paid_months
from server.notebook.record import models, queries
from server.notebook.record.models import RecordAttendance, RecordDecision
from server.notebook.tasks.listing import cell_tasks
from server.session.log.events import CountAnnounced, MotionProposed
from server.store.accounts import people, permissions
from server.store.accounts.member_periods import history_of
from server.store.accounts.rulings import rules_of_cell
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import MemberRow
from voting.matter import SANCTIONS, Matter, Purpose
from voting.paper import CLASSES, Verdict

ANSWER_DAYS = "record.answer_days"
_EVER = datetime(1970, 1, 1, tzinfo=UTC)


def read_record(conn: Connection, member_id: str, reader: Actor) -> models.MemberRecord:
    """Builds a member's record.

    A former member gets their own data, but none of the cell's work. The caller must have checked
    that the reader is the member or leads their cell.
    """
    member = require_member(conn, member_id)
    is_own_record = member.account_id == reader.account_id
    is_former_member = is_own_record and member.left_at is not None
    attendance = attendance_history(conn, member)
    tasks = [] if is_former_member else cell_tasks(conn, member.cell_id, reader.today)
    decisions = [*session_decisions(conn, member), *_entered_decisions(conn, member_id)]
    dues = sorted(paid_months(conn, member_id).items(), reverse=True)
    reader_rows = queries.readers(conn, member_id) if is_own_record else ()
    return models.MemberRecord(
        standing=_standing(conn, member),
        history=standing_changes(history_of(conn, member_id)),
        attendance=[
            row.model_copy(update={"title": ""}) if is_former_member else row for row in attendance
        ],
        dues=[models.RecordDues(month=month, mark=mark) for month, mark in dues],
        tasks=[task for task in reversed(tasks) if task.member_id == member_id],
        decisions=sorted(decisions, key=lambda decision: decision.date, reverse=True),
        requests=_requests(conn, member.cell_id, member_id, reader.today),
        readers=[
            models.RecordReader.from_row(row, own=row.account_id == member.account_id)
            for row in reader_rows
        ],
        may_change=may_change(conn, member, reader.account_id),
    )


def require_member(conn: Connection, member_id: str) -> MemberRow:
    member = people.member_by_id(conn, member_id)
    if member is None:
        raise NotFound
    return member


def may_change(conn: Connection, member: MemberRow, account_id: str | None) -> bool:
    """Returns whether the account may edit a member's record, as a leader of their cell.

    Leaders may edit their own record only if the cell has no other leader.
    """
    leaders = {
        holder.id
        for office in permissions.LEADERS
        for holder in people.holders(conn, office, member.cell_id)
        if permissions.member_in(conn, holder.id, member.cell_id)
    }
    return account_id in (leaders - {member.account_id} or leaders)


def waiting_requests(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns an alert for each member whose request to correct their record is unanswered.

    The alert omits the request's text, because every read of that must be logged.
    """
    alerts = []
    for member_id, name in queries.waiting_members(conn, cell_id).items():
        open_requests = (
            row for row in _requests(conn, cell_id, member_id, today) if not row.answered_at
        )
        if earliest_request := min(open_requests, key=lambda row: row.due_on, default=None):
            code = "record.overdue" if earliest_request.overdue else "record.due"
            title = say("record.asks", name=name)
            detail = say(code, day=f"{earliest_request.due_on:%d/%m/%Y}")
            alerts.append(
                Attention(title, detail, f"/dang-vien/{member_id}", earliest_request.overdue)
            )
    return alerts


def _requests(
    conn: Connection, cell_id: str, member_id: str, today: date
) -> list[models.RecordRequest]:
    """Lists the correction requests, each with its deadline by the rules of the day it was sent."""
    requests = []
    for row in queries.requests(conn, member_id):
        sent_on = vietnam_day(row.asked_at)
        rules = rules_of_cell(conn, cell_id, sent_on)
        due_on = working_days_after(sent_on, rules.number(ANSWER_DAYS), rules)
        request = models.RecordRequest.from_row(
            row,
            due_on=due_on,
            due_uncertain=rules.rule(ANSWER_DAYS).to_be_confirmed,
            overdue=row.answered_at is None and today > due_on,
        )
        requests.append(request)
    return requests


def _standing(conn: Connection, member: MemberRow) -> models.RecordStanding:
    cell = people.cell_by_id(conn, member.cell_id)
    assert cell is not None
    roles = permissions.roles_held(conn, member.account_id or "")
    return models.RecordStanding.from_row(
        member,
        cell_name=cell.name,
        offices=[office for office in permissions.LEADERS if (office, member.cell_id) in roles],
        probation_ends=probation_ends(member),
    )


def _entered_decisions(conn: Connection, member_id: str) -> list[models.RecordDecision]:
    return [
        models.RecordDecision.from_row(
            row,
            source=say("record.document", number=row.number, issuer=row.issuer, by=row.entered_by),
            entry_id=row.id,
        )
        for row in queries.entries(conn, member_id)
    ]


def attendance_history(conn: Connection, member: MemberRow) -> list[RecordAttendance]:
    """Lists the member's attendance at the closed sessions they had to attend, newest first."""
    marks = []
    for row in followup_queries.own_sessions(conn, member.cell_id, _EVER):
        stored_roll = (row.figures or {}).get("roll")
        if row.stage != "closed" or not stored_roll:
            continue
        roll = Roll.model_validate(stored_roll)
        if member.id in roll.came:
            marks.append(RecordAttendance.from_row(row, mark="present"))
        elif absence := roll.absent.get(member.id):
            mark = "excused" if absence.excused else "absent"
            marks.append(RecordAttendance.from_row(row, mark=mark))
    return sorted(marks, key=lambda entry: entry.meets_at, reverse=True)


class _PersonalVerdict(NamedTuple):
    """What an announced count decided about one person."""

    entry: followup_queries.EndedSessionEntry
    matter: Matter
    pseudonym: str
    verdict: Verdict


def _personal_verdicts(conn: Connection, cell_id: str) -> Iterator[_PersonalVerdict]:
    matters: dict[tuple[str, str], Matter] = {}  # by session id and motion id
    types = ("motion-proposed", "count-announced")
    for entry in followup_queries.log_entries(conn, cell_id, types):
        event = event_of(entry)
        if isinstance(event, MotionProposed) and event.matter:
            matters[entry.session_id, event.motion] = event.matter
        elif isinstance(event, CountAnnounced):
            matter = matters.get((entry.session_id, event.motion))
            if matter is None:
                continue
            for pseudonym, verdict in zip(matter.names, event.verdicts, strict=False):
                yield _PersonalVerdict(entry, matter, pseudonym, verdict)


def session_decisions(conn: Connection, member: MemberRow) -> list[RecordDecision]:
    """Lists sanctions and ratings of this member from ended sessions, naming nobody else."""
    summoned_members = followup_queries.summoned_members(conn, member.cell_id)
    # The member's pseudonyms, each as a pair of session id and pseudonym.
    member_keys = {key for key, (id_, _) in summoned_members.items() if id_ == member.id}
    decisions = []
    for entry, matter, pseudonym, verdict in _personal_verdicts(conn, member.cell_id):
        if (entry.session_id, pseudonym) not in member_keys:
            continue
        if title := decision_title(matter, verdict, member.name):
            decision = RecordDecision(
                kind="classification" if matter.purpose is Purpose.CLASSIFY else "discipline",
                title=title,
                date=entry.opened_at.astimezone(VIETNAM).date(),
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
    is_from_above = matter.from_above and matter.purpose in (Purpose.REPRIMAND, Purpose.WARNING)
    return say(f"ballots.motion.{matter.purpose}{'_above' if is_from_above else ''}", names=name)
