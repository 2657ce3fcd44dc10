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

SESSIONS_BACK = 12  # documents and reports are checked for this many of the latest sessions
MAX_UNSIGNED = 3  # only this many unsigned sessions are examined, as reading a log is slow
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
    """Returns the checklist of the cell's current session, with alerts about other matters."""
    cell_id = call.path["cell_id"]
    now = call.now
    read = call.services.database.read
    sessions = await read(convening.cell_sessions, cell_id)
    past_sessions = [row for row in reversed(sessions) if schedule.was_held(row)][:SESSIONS_BACK]
    unsigned_sessions = [row for row in past_sessions if not await read(is_fully_signed, row)][
        :MAX_UNSIGNED
    ]
    signatures_by_session = {
        row.id: await load_signatures(call, row.id) for row in unsigned_sessions
    }
    return_notes = await read(returned_reports, [row.id for row in past_sessions])
    current_session = schedule.session_at_hand(
        sessions, _session_to_sign(signatures_by_session, now), now
    )
    upcoming = await _propose_next_session(call, sessions)
    month = month_number((current_session or upcoming).month)

    progress = None
    if current_session:
        previous_session = schedule.last_regular(
            [row for row in past_sessions if row is not current_session]
        )
        progress = replace(
            await load_progress(call, current_session, previous_session),
            signatures=signatures_by_session.get(current_session.id, Signatures()),
            returned=current_session.id in return_notes,
        )
    dues = await read(paid_count, cell_id, month_of(call.actor.today))
    tasks = month_tasks(progress, upcoming, dues, now)

    other_sessions = [row for row in schedule.ahead(sessions, now) if row is not current_session]
    attention = [
        *round_progress(sessions, current_session),
        *held_sessions(
            [row for row in past_sessions if row is not current_session],
            signatures_by_session,
            return_notes,
        ),
        *skipped_month(sessions, month, now),
        *unfinished_groups(sessions, now),
        *[other_session(await load_progress(call, row, None), now) for row in other_sessions],
        *await read(from_committee, cell_id, call.actor.today),
        *await read(needs_attention, cell_id, call.actor.today),
    ]
    attention.sort(key=lambda line: not line.urgent)
    return MonthView(
        month=month_of(month),
        is_new=all(row.stage == "draft" for row in sessions),
        session=await _session_card(call, current_session) if current_session else None,
        tasks=tasks,
        step=next_step(tasks, progress),
        next_starts_at=upcoming.starts_at,
        called_off=upcoming.broken_off.id if upcoming.broken_off else None,
        attention=[MonthNote(**asdict(line)) for line in attention],
    )


def _session_to_sign(signatures_by_session: Mapping[str, Signatures], now: datetime) -> str | None:
    """Returns the id of the first session that has unsigned documents and is not yet overdue."""
    for session_id, signatures in signatures_by_session.items():
        if signatures.titles and signatures.due_at and signatures.due_at >= now:
            return session_id
    return None


async def _propose_next_session(call: Call, sessions: Sequence[SessionRow]) -> Upcoming:
    """Proposes the next monthly session; after an adjournment, at the time the chair set."""
    rules = await call.services.database.read(rules_of_cell, call.path["cell_id"], call.actor.today)
    starts_at = schedule.next_start(sessions, rules, call.now)
    this_month = month_number(call.now)
    for month in (this_month, this_month - 1):
        resumes_at = await adjourned_until(call, schedule.broken_off(sessions, month))
        if resumes_at and resumes_at > call.now:
            target_month = await month_to_prepare(call, sessions, resumes_at)
            if not schedule.monthly_session(sessions, target_month):
                starts_at = resumes_at
    replaced_session = schedule.broken_off(
        sessions, await month_to_prepare(call, sessions, starts_at)
    )
    has_model = schedule.last_regular(sessions) is not None
    return Upcoming(starts_at, has_model, replaced_session, any(row.round for row in sessions))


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


def round_progress(
    sessions: Sequence[SessionRow], shown_session: SessionRow | None
) -> list[Attention]:
    """Says how far the round of the checklist's session has got, and links to its summary."""
    if shown_session is None or (line := stored_line(shown_session.round)) is None:
        return []
    closed_rounds = (row.round for row in sessions if row.round and row.stage == "closed")
    finished_group_ids = {other["group"] for other in closed_rounds if other["id"] == line.id}
    awaited_names = ", ".join(
        group.name for group in line.groups if group.id not in finished_group_ids
    )
    code = "groups_awaited" if awaited_names else "groups_met"
    link = f"/phien/{shown_session.id}/cac-to"
    return [
        _note(code, link, n=len(finished_group_ids), groups=len(line.groups), names=awaited_names)
    ]


def other_session(progress: Progress, now: datetime) -> Attention:
    """Returns an alert about an unopened session that the secretary's checklist does not show."""
    session = progress.session
    page = f"/phien/{session.id}"
    start_time = _with_group(hour_vi(session.starts_at), session)
    words: dict[str, Any] = {"session": session.title, "when": start_time}
    if progress.to_amend:
        return _note("amend", page, urgent=True, **words)
    if session.stage != "draft" and session.starts_at < now:
        return _note("missed", page, urgent=True, **words)
    if progress.waiting:
        return _note("absences", f"{page}/xin-vang", urgent=True, n=len(progress.waiting), **words)
    return _note("draft" if session.stage == "draft" else "convened", page, **words)


def held_sessions(
    sessions: Sequence[SessionRow],
    signatures_by_session: Mapping[str, Signatures],
    return_notes: Mapping[str, str],
) -> Iterator[Attention]:
    """Yields alerts about past sessions with a returned report or unsigned documents."""
    for session in sessions:
        page = f"/phien/{session.id}"
        day = f"{session.meets_at.astimezone(VIETNAM):%d/%m}"
        day = _with_group(day, session)
        if session.id in return_notes:
            yield _note("returned", page, urgent=True, day=day, note=return_notes[session.id])
        if (signatures := signatures_by_session.get(session.id)) and signatures.impeded:
            yield _note("impeded", f"{page}/van-ban", urgent=True, day=day, name=signatures.impeded)
        elif signatures and signatures.titles:
            titles = transform(join(signatures.titles, ", "), str.capitalize)
            yield _note("unsigned", f"{page}/ky", urgent=True, day=day, titles=titles)


def skipped_month(
    sessions: Sequence[SessionRow], shown_month: int, now: datetime
) -> list[Attention]:
    """Warns if the checklist shows a later month although this month has no session.

    Applies only to a cell that has closed a session on this installation.
    """
    month = month_number(now)
    has_met_here = any(session.stage == "closed" for session in sessions)
    if not has_met_here or shown_month <= month or schedule.monthly_session(sessions, month):
        return []
    return [_note("skipped", "/buoi-hop/moi", urgent=True, month=month_vi(month_of(month)))]


def unfinished_groups(sessions: Sequence[SessionRow], now: datetime) -> Iterator[Attention]:
    """Yields an alert for each party group to reconvene in the last, this or the next month."""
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
