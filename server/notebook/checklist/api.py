"""Builds and serves the secretary's checklist, with the alerts from every source."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date, datetime, timedelta
from typing import Any

from server.base.months import month_number, month_of, month_vi
from server.base.texts import say
from server.base.times import VIETNAM, hour_vi
from server.base.user_text import shorten
from server.http.call import Call
from server.meeting.rounds.groups import group_name, stored_line
from server.notebook.attention import Attention, Source
from server.notebook.checklist import schedule
from server.notebook.checklist.models import MonthNote, MonthSession, MonthView
from server.notebook.checklist.preparing import adjourned_until, month_to_prepare
from server.notebook.checklist.progress import (
    is_fully_signed,
    load_progress,
    load_signatures,
    returned_reports,
)
from server.notebook.checklist.queries import cell_sessions
from server.notebook.checklist.replies import reply_counts
from server.notebook.checklist.tasks import Progress, Signatures, Upcoming, month_tasks, next_step
from server.notebook.dues.ledger import paid_count
from server.notebook.opinions.exchange import unanswered_opinions
from server.notebook.record.reading import waiting_requests
from server.notebook.review.assessments import assessments_missing
from server.notebook.roster.reminders import roster_attention
from server.notebook.tasks.listing import tasks_in_trouble
from server.session.log.stages import GATHERING
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import build_threads
from server.store.meeting import convening
from server.store.tables.meeting import SessionRow
from voting.translatable import join, transform

SESSIONS_BACK = 12  # the latest sessions, whose documents and reports are checked
MAX_UNSIGNED = 3  # unsigned sessions whose logs are read, which is slow
NEWS_LASTS = timedelta(days=31)  # committee news is shown until about the next session
MAX_DETAIL = 90  # characters
SOURCES: list[Source] = [
    unanswered_opinions,
    waiting_requests,
    tasks_in_trouble,
    roster_attention,
    assessments_missing,
]


async def show_month(call: Call) -> MonthView:
    cell_id = call.path["cell_id"]
    now = call.now
    read = call.services.database.read
    sessions = await read(cell_sessions, cell_id)
    held = [row for row in reversed(sessions) if schedule.was_held(row)][:SESSIONS_BACK]
    unsigned = [row for row in held if not await read(is_fully_signed, row)][:MAX_UNSIGNED]
    owed = {row.id: await load_signatures(call, row.id) for row in unsigned}
    returned = await read(returned_reports, [row.id for row in held])
    in_time = (key for key, due in owed.items() if due.titles and due.due_at and due.due_at >= now)
    current = schedule.session_at_hand(sessions, next(in_time, None), now)
    upcoming = await _upcoming(call, sessions)
    month = month_number((current or upcoming).month)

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
        *round_progress(sessions, current),
        *held_sessions([row for row in held if row is not current], owed, returned),
        *skipped_month(sessions, month, now),
        *unfinished_groups(sessions, now),
        *[other_session(await load_progress(call, row, None), now) for row in others],
        *await read(from_committee, cell_id, call.actor.today),
        *await read(needs_attention, cell_id, call.actor.today),
    ]
    attention.sort(key=lambda line: not line.urgent)
    return MonthView(
        month=month_of(month),
        is_new=all(row.stage == "draft" for row in sessions),
        session=await _session_card(call, current) if current else None,
        tasks=tasks,
        step=next_step(tasks, progress),
        next_starts_at=upcoming.starts_at,
        called_off=upcoming.broken_off.id if upcoming.broken_off else None,
        attention=[MonthNote(**asdict(line)) for line in attention],
    )


async def _upcoming(call: Call, sessions: Sequence[SessionRow]) -> Upcoming:
    """Proposes the next monthly session; after an adjournment, at the time the chair set."""
    rules = await call.services.database.read(rules_of_cell, call.path["cell_id"], call.actor.today)
    starts_at = schedule.next_start(sessions, rules, call.now)
    this = month_number(call.now)
    for month in (this, this - 1):
        until = await adjourned_until(call, schedule.broken_off(sessions, month))
        if until and until > call.now:
            wanted = await month_to_prepare(call, sessions, until)
            starts_at = starts_at if schedule.monthly_session(sessions, wanted) else until
    replaced = schedule.broken_off(sessions, await month_to_prepare(call, sessions, starts_at))
    has_model = schedule.last_regular(sessions) is not None
    return Upcoming(starts_at, has_model, replaced, any(row.round for row in sessions))


async def _session_card(call: Call, session: SessionRow) -> MonthSession:
    counts = None
    if session.stage in GATHERING:
        rows = await call.services.database.read(convening.summonses, session.id)
        counts = reply_counts(rows, call.principal.member_id, call.now)
        if session.starts_at <= call.now:
            counts = counts.model_copy(update={"to_remind": 0})
    return MonthSession.from_row(session, replies=counts, group_name=group_name(session))


def _note(code: str, link: str, *, urgent: bool = False, **words: object) -> Attention:
    title, detail = (say(f"month.note.{code}.{part}", **words) for part in ("title", "detail"))
    return Attention(title, transform(detail, lambda text: shorten(text, MAX_DETAIL)), link, urgent)


def _with_group(text: str, session: SessionRow) -> str:
    group = group_name(session)
    return say("round.title", title=text, group=group) if group else text


def round_progress(sessions: Sequence[SessionRow], shown: SessionRow | None) -> list[Attention]:
    """Says how far the round of the checklist's session has got, and links to its summary."""
    if shown is None or (line := stored_line(shown.round)) is None:
        return []
    closed = (row.round for row in sessions if row.round and row.stage == "closed")
    met = {other["group"] for other in closed if other["id"] == line.id}
    names = ", ".join(group.name for group in line.groups if group.id not in met)
    code = "groups_awaited" if names else "groups_met"
    link = f"/phien/{shown.id}/cac-to"
    return [_note(code, link, n=len(met), groups=len(line.groups), names=names)]


def other_session(progress: Progress, now: datetime) -> Attention:
    """Returns an alert about an unopened session that the secretary's checklist does not show."""
    session = progress.session
    page = f"/phien/{session.id}"
    when = _with_group(hour_vi(session.starts_at), session)
    words: dict[str, Any] = {"session": session.title, "when": when}
    if progress.to_amend:
        return _note("amend", page, urgent=True, **words)
    if session.stage != "draft" and session.starts_at < now:
        return _note("missed", page, urgent=True, **words)
    if progress.waiting:
        return _note("absences", f"{page}/xin-vang", urgent=True, n=len(progress.waiting), **words)
    return _note("draft" if session.stage == "draft" else "convened", page, **words)


def held_sessions(
    held: Sequence[SessionRow], owed: Mapping[str, Signatures], returned: Mapping[str, str]
) -> Iterator[Attention]:
    for session in held:
        page = f"/phien/{session.id}"
        day = f"{session.meets_at.astimezone(VIETNAM):%d/%m}"
        day = _with_group(day, session)
        if session.id in returned:
            yield _note("returned", page, urgent=True, day=day, note=returned[session.id])
        if (signatures := owed.get(session.id)) and signatures.impeded:
            yield _note("impeded", f"{page}/van-ban", urgent=True, day=day, name=signatures.impeded)
        elif signatures and signatures.titles:
            titles = transform(join(signatures.titles, ", "), str.capitalize)
            yield _note("unsigned", f"{page}/ky", urgent=True, day=day, titles=titles)


def skipped_month(sessions: Sequence[SessionRow], shown: int, now: datetime) -> list[Attention]:
    """Warns if the checklist shows a later month although this month has no session.

    Applies only to a cell that has closed a session on this installation.
    """
    month = month_number(now)
    met_here = any(session.stage == "closed" for session in sessions)
    if not met_here or shown <= month or schedule.monthly_session(sessions, month):
        return []
    return [_note("skipped", "/buoi-hop/moi", urgent=True, month=f"{schedule.day_of(month):%m/%Y}")]


def unfinished_groups(sessions: Sequence[SessionRow], now: datetime) -> Iterator[Attention]:
    for month in range(month_number(now) - 1, month_number(now) + 2):
        for row in schedule.groups_to_reconvene(sessions, month):
            if line := stored_line(row.round):
                link = f"/phien/{row.id}/cac-to"
                yield _note(
                    "round", link, urgent=True, group=line.group_name, month=month_vi(row.month)
                )


def from_committee(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns a cell's alerts about messages from its upper committee.

    They cover unanswered findings, recent conclusions and recent answers to petitions.
    """
    alerts: list[Attention] = []
    link = "/thong-bao/cap-tren"
    for thread in build_threads(dispatches.find(conn, cell_id=cell_id)):
        dispatch = thread.dispatch
        is_recent = today - dispatch.at.astimezone(VIETNAM).date() <= NEWS_LASTS
        if dispatch.kind == "finding" and not (thread.answers or thread.concluded):
            alerts.append(
                _note("finding", link, urgent=True, about=dispatch.text or dispatch.title)
            )
        elif dispatch.kind in ("conclusion", "petition_answer") and is_recent:
            alerts.append(_note(dispatch.kind, link, about=dispatch.title))
    return alerts


def needs_attention(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns the cell's alerts from all sources, urgent ones first."""
    alerts = [line for source in SOURCES for line in source(conn, cell_id, today)]
    return sorted(alerts, key=lambda line: not line.urgent)
