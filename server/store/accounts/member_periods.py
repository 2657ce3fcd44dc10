"""Reads and writes members' dated periods.

Whatever writes the `member` table calls `record_arrivals` or `record_changes`.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, get_args

from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, union

from server.base.timeline import Period, Timeline
from server.base.times import vietnam_day
from server.store.accounts.member_history import MEMBER, NOT_YET, MemberHistory
from server.store.columns import tables_tagged
from server.store.rows import fetch_all, one_of
from server.store.tables.meeting import session
from server.store.tables.people import DatedField, MemberPeriodRow, MemberRow, member, member_period

_DATED_COLUMNS = frozenset({*get_args(DatedField), "left_at"})


def cell_histories(conn: Connection, cell_id: str) -> list[MemberHistory]:
    """Returns the history of every member that the cell ever had."""
    return _histories(conn, member.c.cell_id == cell_id)


def history_of(conn: Connection, member_id: str) -> MemberHistory:
    (history,) = _histories(conn, member.c.id == member_id)
    return history


def _histories(conn: Connection, condition: ColumnElement[bool]) -> list[MemberHistory]:
    past_periods = defaultdict[str, dict[DatedField, tuple[Period, ...]]](dict)
    periods = select(member_period).join(member).where(condition).order_by(member_period.c.until)
    for row in fetch_all(conn, MemberPeriodRow, periods):
        fields = past_periods[row.member_id]
        fields[row.field] = (*fields.get(row.field, ()), Period(row.value, row.until))
    members = select(member).where(condition).order_by(member.c.created_at, member.c.id)
    return [MemberHistory(row, past_periods[row.id]) for row in fetch_all(conn, MemberRow, members)]


def put_timeline(conn: Connection, member_id: str, field: DatedField, timeline: Timeline) -> None:
    key = {"member_id": member_id, "field": field}
    conn.execute(delete(member_period).filter_by(**key))
    if timeline.ended:
        conn.execute(insert(member_period), [key | period._asdict() for period in timeline.ended])


def dated_changes(history: MemberHistory, values: Mapping[str, Any]) -> dict[DatedField, str]:
    """Returns the fields in which these column values begin a new period, with its value."""
    after = replace(history, member=replace(history.member, **values))
    changes: dict[DatedField, str] = {
        field: after.stored(field).current
        for field in get_args(DatedField)
        if after.stored(field) != history.stored(field)
    }
    if history.member.left_at and not after.member.left_at:
        changes["membership"] = MEMBER
    return changes


def record_changes(
    conn: Connection, changed: Mapping[str, Mapping[str, Any]], day: date | None
) -> None:
    """Ends on `day` the periods that new column values replace. Call it before the update.

    Raises ValueError if a period ends and there is no day.
    """
    ids = [member_id for member_id, values in changed.items() if _DATED_COLUMNS & values.keys()]
    if not ids:
        return
    for history in _histories(conn, one_of(member.c.id, ids)):
        member_id = history.member.id
        for field, value in dated_changes(history, changed[member_id]).items():
            if day is None:
                raise ValueError(f"a change of {field} needs its day")
            put_timeline(conn, member_id, field, history.timeline(field).changed(value, day))


def record_arrivals(
    conn: Connection, rows: Sequence[Mapping[str, Any]], day: date | None = None
) -> None:
    """Records that these just inserted members joined on `day`, by default when they were entered.

    A cell's first roster joined on unknown days before it was entered, and gets no default.
    """
    first_roster = set() if day or not rows else _first_roster(conn, rows)
    periods = [
        {
            "member_id": row["id"],
            "field": "membership",
            "value": NOT_YET,
            "until": min(day or vietnam_day(row["created_at"]), row.get("left_at") or date.max),
        }
        for row in rows
        if row["id"] not in first_roster
    ]
    if periods:
        conn.execute(insert(member_period), periods)


def _first_roster(conn: Connection, rows: Sequence[Mapping[str, Any]]) -> set[str]:
    """Returns the ids of those entered in their cell's first month, before it has any records.

    Omits people who have left another cell of this installation, which counts them until then.
    """
    cells = {row["cell_id"] for row in rows}
    is_in_new_cell = one_of(member.c.cell_id, cells - _cells_with_records(conn, cells))
    first_entries = select(member.c.cell_id, func.min(member.c.created_at)).where(is_in_new_cell)
    first_month = {
        cell_id: vietnam_day(at).replace(day=1)
        for cell_id, at in conn.execute(first_entries.group_by(member.c.cell_id))
    }
    accounts = {
        row["id"]: row.get("account_id") or row.get("waiting_account_id") or ""
        for row in rows
        if first_month.get(row["cell_id"]) == vietnam_day(row["created_at"]).replace(day=1)
    }
    former_members = select(member.c.account_id, member.c.id).where(
        member.c.left_at.is_not(None), one_of(member.c.account_id, accounts.values())
    )
    moved_account_ids = {
        row.account_id for row in conn.execute(former_members) if row.id not in accounts
    }
    return {
        member_id
        for member_id, account_id in accounts.items()
        if account_id not in moved_account_ids
    }


def _cells_with_records(conn: Connection, cells: Collection[str]) -> set[str]:
    """Returns those of the cells that have opened a session, or have entries such as dues."""
    cells_with_sessions = select(session.c.cell_id).where(
        one_of(session.c.cell_id, cells), session.c.opened_at.is_not(None)
    )
    members = select(member.c.cell_id).where(one_of(member.c.cell_id, cells))
    entries = (members.join(table) for table in tables_tagged("private"))
    return set(conn.scalars(union(cells_with_sessions, *entries)))
