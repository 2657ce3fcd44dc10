"""Builds a member's record for one reader: status, attendance, dues, tasks and decisions."""

from datetime import date

from server.accounts.people.party_dates import probation_ends
from server.base.errors import NotFound
from server.base.texts import say
from server.notebook.attention import Attention
from server.notebook.dues.queries import paid_months
from server.notebook.record import history, queries
from server.notebook.record import models as m
from server.notebook.tasks.listing import cell_tasks
from server.store.accounts import people, permissions
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import MemberRow


def read_record(conn: Connection, member_id: str, reader: Actor) -> m.MemberRecord:
    """Builds a member's record.

    A former member gets their own data, but none of the cell's work. The caller must have checked
    that the reader is the member or leads their cell.
    """
    member = require_member(conn, member_id)
    own = member.account_id == reader.account_id
    former = own and member.left_at is not None
    attendance = history.attendance(conn, member)
    tasks = [] if former else cell_tasks(conn, member.cell_id, reader.today)
    decisions = [*history.session_decisions(conn, member), *_entered(conn, member_id)]
    dues = sorted(paid_months(conn, member_id).items(), reverse=True)
    return m.MemberRecord(
        standing=_standing(conn, member),
        attendance=[row.model_copy(update={"title": ""}) if former else row for row in attendance],
        dues=[m.RecordDues(month=month, mark=mark) for month, mark in dues],
        tasks=[task for task in reversed(tasks) if task.member_id == member_id],
        decisions=sorted(decisions, key=lambda decision: decision.date, reverse=True),
        requests=[m.RecordRequest.from_row(row) for row in queries.requests(conn, member_id)],
        readers=[
            m.RecordReader.from_row(row, own=row.account_id == member.account_id)
            for row in (queries.readers(conn, member_id) if own else ())
        ],
        may_change=may_change(conn, member, reader.account_id),
    )


def require_member(conn: Connection, member_id: str) -> MemberRow:
    member = people.member_by_id(conn, member_id)
    if member is None:
        raise NotFound
    return member


def may_change(conn: Connection, member: MemberRow, account_id: str | None) -> bool:
    """Checks if an account may edit the record. Leaders may, but only a sole leader their own."""
    leaders = {
        holder.id
        for office in permissions.LEADERS
        for holder in people.holders(conn, office, member.cell_id)
        if permissions.member_in(conn, holder.id, member.cell_id)
    }
    return account_id in (leaders - {member.account_id} or leaders)


def waiting_requests(conn: Connection, cell_id: str, _today: date) -> list[Attention]:
    """Returns alerts for pending correction requests, without the text, whose reads are logged."""
    waiting = queries.waiting_members(conn, cell_id)
    return [
        Attention(say("record.asks", name=name), say("record.asks_detail"), f"/dang-vien/{member}")
        for member, name in waiting.items()
    ]


def _standing(conn: Connection, member: MemberRow) -> m.RecordStanding:
    cell = people.cell_by_id(conn, member.cell_id)
    assert cell is not None
    roles = permissions.roles_held(conn, member.account_id or "")
    return m.RecordStanding.from_row(
        member,
        cell_name=cell.name,
        offices=[office for office in permissions.LEADERS if (office, member.cell_id) in roles],
        probation_ends=probation_ends(member),
    )


def _entered(conn: Connection, member_id: str) -> list[m.RecordDecision]:
    return [
        m.RecordDecision.from_row(
            row,
            source=say("record.document", number=row.number, issuer=row.issuer, by=row.entered_by),
            entry_id=row.id,
        )
        for row in queries.entries(conn, member_id)
    ]
