"""Builds and serves the secretary's checklist, with the alerts from every source."""

from collections.abc import Sequence
from dataclasses import asdict, replace

from server.base.times import from_text
from server.http.call import Call
from server.notebook.checklist import models as m
from server.notebook.checklist import notes, schedule
from server.notebook.checklist.progress import (
    is_fully_signed,
    load_progress,
    load_signatures,
    returned_reports,
)
from server.notebook.checklist.queries import cell_sessions
from server.notebook.checklist.replies import reply_counts
from server.notebook.checklist.sources import needs_attention
from server.notebook.checklist.tasks import Signatures, Upcoming, month_tasks, next_step
from server.notebook.dues.ledger import month_of, paid_count
from server.session.log.stages import GATHERING
from server.store.accounts.rulings import rules_of_cell
from server.store.meeting import convening
from server.store.tables.meeting import SessionRow

SESSIONS_BACK = 12  # the latest sessions, whose documents and reports are checked
MAX_UNSIGNED = 3  # unsigned sessions whose logs are read, which is slow


async def show_month(call: Call) -> m.MonthView:
    cell_id, now, read = call.path["cell_id"], call.now, call.services.database.read
    sessions = await read(cell_sessions, cell_id)
    held = [row for row in reversed(sessions) if schedule.was_held(row)][:SESSIONS_BACK]
    unsigned = [row for row in held if not await read(is_fully_signed, row)][:MAX_UNSIGNED]
    owed = {row.id: await load_signatures(call, row.id) for row in unsigned}
    returned = await read(returned_reports, [row.id for row in held])
    in_time = (key for key, due in owed.items() if due.titles and due.due_at and due.due_at >= now)
    current = schedule.session_at_hand(sessions, next(in_time, None), now)
    upcoming = await _upcoming(call, sessions)
    month = schedule.month_number((current or upcoming).starts_at)

    progress = None
    if current:
        previous = schedule.last_regular([row for row in held if row is not current])
        progress = replace(
            await load_progress(call, current, previous),
            signatures=owed.get(current.id, Signatures()),
            returned=current.id in returned,
        )
    dues = await read(paid_count, cell_id, month_of(call.actor.today))
    tasks = month_tasks(progress, upcoming, dues, now)

    others = [row for row in schedule.ahead(sessions, now) if row is not current]
    attention = [
        *notes.held_sessions([row for row in held if row is not current], owed, returned),
        *notes.skipped_month(sessions, month, now),
        *[notes.other_session(await load_progress(call, row, None), now) for row in others],
        *await read(notes.from_committee, cell_id, call.actor.today),
        *await read(needs_attention, cell_id, call.actor.today),
    ]
    attention.sort(key=lambda line: not line.urgent)
    return m.MonthView(
        month=month_of(schedule.day_of(month)),
        is_new=all(row.stage == "draft" for row in sessions),
        session=await _session_card(call, current) if current else None,
        tasks=tasks,
        step=next_step(tasks, progress),
        next_starts_at=upcoming.starts_at,
        called_off=upcoming.broken_off.id if upcoming.broken_off else None,
        attention=[m.MonthNote(**asdict(line)) for line in attention],
    )


async def _upcoming(call: Call, sessions: Sequence[SessionRow]) -> Upcoming:
    """Proposes the next monthly session; after an adjournment, at the time the chair set."""
    rules = await call.services.database.read(rules_of_cell, call.path["cell_id"], call.actor.today)
    starts_at = schedule.next_start(sessions, rules, call.now)
    unfinished = schedule.broken_off(sessions, schedule.month_number(call.now))
    if unfinished and unfinished.stage == "adjourned":
        until = from_text((await call.services.session.state(unfinished.id)).adjourned_until)
        if until > call.now and not schedule.monthly_session(
            sessions, schedule.month_number(until)
        ):
            starts_at = until
    replaced = schedule.broken_off(sessions, schedule.month_number(starts_at))
    return Upcoming(starts_at, schedule.last_regular(sessions) is not None, replaced)


async def _session_card(call: Call, session: SessionRow) -> m.MonthSession:
    counts = None
    if session.stage in GATHERING:
        rows = await call.services.database.read(convening.summonses, session.id)
        counts = reply_counts(rows, call.principal.member_id, call.now)
        if session.starts_at <= call.now:
            counts = counts.model_copy(update={"to_remind": 0})
    return m.MonthSession.from_row(session, replies=counts)
