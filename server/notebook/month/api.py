"""HTTP handler for the secretary's month."""

from collections.abc import Sequence
from dataclasses import asdict, replace

from server.base.times import from_text
from server.http.call import Call
from server.notebook.dues.ledger import month_of, paid_count
from server.notebook.month import models as m
from server.notebook.month import notes, schedule
from server.notebook.month.progress import (
    is_fully_signed,
    load_progress,
    load_signatures,
    returned_reports,
)
from server.notebook.month.replies import reply_counts
from server.notebook.month.sources import needs_attention
from server.notebook.month.tasks import Signatures, Upcoming, month_tasks, next_step
from server.session.log.stages import GATHERING
from server.store.accounts.rulings import rules_of_cell
from server.store.meeting import convening
from server.store.meeting.rows import SessionRow
from server.store.notebook.month import cell_sessions

SESSIONS_BACK = 12  # whose documents and reports are looked at
MAX_UNSIGNED = 3  # of them whose logs are read: each takes a moment


async def show_month(call: Call) -> m.MonthView:
    cell_id, now, read = call.path["cell_id"], call.now, call.services.database.read
    sessions = await read(cell_sessions, cell_id)
    held = [one for one in reversed(sessions) if schedule.was_held(one)][:SESSIONS_BACK]
    unsigned = [one for one in held if not await read(is_fully_signed, one)][:MAX_UNSIGNED]
    owed = {one.id: await load_signatures(call, one.id) for one in unsigned}
    returned = await read(returned_reports, [one.id for one in held])
    in_time = (key for key, one in owed.items() if one.titles and one.due_at and one.due_at >= now)
    at_hand = schedule.session_at_hand(sessions, next(in_time, None), now)
    upcoming = await _upcoming(call, sessions)
    month = schedule.month_number((at_hand or upcoming).starts_at)

    progress = None
    if at_hand:
        previous = schedule.last_regular([one for one in held if one is not at_hand])
        progress = replace(
            await load_progress(call, at_hand, previous),
            signatures=owed.get(at_hand.id, Signatures()),
            returned=at_hand.id in returned,
        )
    dues = await read(paid_count, cell_id, month_of(call.actor.today))
    tasks = month_tasks(progress, upcoming, dues, now)

    others = [one for one in schedule.ahead(sessions, now) if one is not at_hand]
    attention = [
        *notes.held_sessions([one for one in held if one is not at_hand], owed, returned),
        *notes.skipped_month(sessions, month, now),
        *[notes.other_session(await load_progress(call, one, None), now) for one in others],
        *await read(notes.from_committee, cell_id, call.actor.today),
        *await read(needs_attention, cell_id, call.actor.today),
    ]
    attention.sort(key=lambda line: not line.urgent)
    return m.MonthView(
        month=month_of(schedule.day_of(month)),
        is_new=all(one.stage == "draft" for one in sessions),
        session=await _session_card(call, at_hand) if at_hand else None,
        tasks=tasks,
        step=next_step(tasks, progress),
        next_starts_at=upcoming.starts_at,
        called_off=upcoming.broken_off.id if upcoming.broken_off else None,
        attention=[m.MonthNote(**asdict(line)) for line in attention],
    )


async def _upcoming(call: Call, sessions: Sequence[SessionRow]) -> Upcoming:
    """An adjourned session is proposed for the hour that its chair named."""
    rules = await call.services.database.read(rules_of_cell, call.path["cell_id"], call.actor.today)
    starts_at = schedule.next_start(sessions, rules, call.now)
    this = schedule.broken_off(sessions, schedule.month_number(call.now))
    if this and this.stage == "adjourned":
        until = from_text((await call.services.session.state(this.id)).adjourned_until)
        if until > call.now and not schedule.monthly_session(
            sessions, schedule.month_number(until)
        ):
            starts_at = until
    old = schedule.broken_off(sessions, schedule.month_number(starts_at))
    return Upcoming(starts_at, schedule.last_regular(sessions) is not None, old)


async def _session_card(call: Call, session: SessionRow) -> m.MonthSession:
    counts = None
    if session.stage in GATHERING:
        rows = await call.services.database.read(convening.summonses, session.id)
        counts = reply_counts(rows, call.principal.member_id, call.now)
        if session.starts_at <= call.now:
            counts = counts.model_copy(update={"to_remind": 0})
    return m.MonthSession.from_row(session, replies=counts)
