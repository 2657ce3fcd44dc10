"""HTTP handlers for the calendars of cells' duties, for cell leaders and committee officers."""

from collections import defaultdict
from datetime import datetime, timedelta

from server.accounts.access import audit_log
from server.base.access_scope import Cell
from server.base.names import title_order
from server.base.texts import say
from server.http.call import Call
from server.meeting.followup import queries
from server.meeting.followup.calendar import (
    MONTHS_BACK,
    CalendarSession,
    calendar_duties,
    next_congress,
)
from server.meeting.followup.models import Calendars, CellCalendar, CellDuties
from server.meeting.followup.open_tasks import list_petitions, open_tasks
from server.meeting.followup.queries import CalendarEntry
from server.meeting.followup.session_summary import Roll
from server.store.accounts import assignments, people
from server.store.accounts.rulings import RuleBook, rules_of_cell
from server.store.database import Connection


async def show_calendar(call: Call) -> CellCalendar:
    cell_id = call.path["cell_id"]

    def read(conn: Connection) -> CellCalendar:
        sittings = [
            _calendar_session(row) for row in queries.own_sessions(conn, cell_id, _since(call))
        ]
        rules = rules_of_cell(conn, cell_id, call.actor.today)
        congress = next_congress(sittings, rules, call.actor.today)
        tasks = [task.line for task in open_tasks(conn, cell_id)]
        current = {member.id for member in people.current_members(conn, cell_id)}
        return CellCalendar(
            duties=[*calendar_duties(sittings, rules, call.now), *congress],
            tasks=tasks,
            orphaned=[task.id for task in tasks if task.member_id not in current],
            petitions=[petition for _, petition in reversed(list_petitions(conn, cell_id))],
        )

    return await call.services.database.read(read)


async def list_calendars(call: Call) -> Calendars:
    """Lists the calendar duties of each cell that the officer oversees, most missed first."""

    def read(conn: Connection) -> list[CellDuties]:
        today = call.actor.today
        scope = assignments.access_scope(conn, call.account_id, today)
        book = RuleBook(conn)
        by_cell = defaultdict[Cell, list[CalendarSession]](list)
        for row in queries.followed_sessions(conn, scope, _since(call)):
            by_cell[row.peer_id, row.cell_id].append(_calendar_session(row))
        return [
            CellDuties(
                peer_id=cell[0],
                cell_id=cell[1],
                name=name,
                duties=calendar_duties(by_cell[cell], book.of_cell(cell, today), call.now),
            )
            for cell, name in assignments.cells_where(conn, scope, scope.covers_cell).items()
        ]

    cells = await call.services.database.read(read)
    await audit_log.log_cross_session_access(
        call, "tabled", say("course.calendar")
    )  # it names absentees
    cells.sort(key=lambda cell: title_order(cell.name))
    cells.sort(key=lambda cell: -sum(duty.urgency == "missed" for duty in cell.duties))
    return Calendars(cells=cells)


def _since(call: Call) -> datetime:
    """Returns the earliest time from which to load sessions for the calendar.

    It is twice the displayed period ago, to detect whether the cell met before that period.
    """
    return call.now - timedelta(days=2 * 31 * MONTHS_BACK)


def _calendar_session(row: CalendarEntry) -> CalendarSession:
    stored_roll = (row.figures or {}).get("roll")
    roll = Roll.model_validate(stored_roll) if stored_roll else None
    kind, part = (roll.kind, roll.round) if roll else (row.kind, row.part)
    earlier_ids = row.figures.get("sittings", []) if row.figures else [row.first_sitting_id]
    return CalendarSession(
        title=row.title,
        kind=kind,
        meets_at=row.meets_at,
        stage=row.stage,
        received=row.received,
        roll=roll,
        id=row.session_id,
        for_month=row.for_month,
        part=part,
        first_sitting_id=next(iter(earlier_ids), None),
    )
