"""Checklist alerts about sessions other than the current one, and about committee messages."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import Any

from server.base.shortening import shorten
from server.base.texts import say
from server.base.times import VIETNAM, hour_vi
from server.notebook.attention import Attention
from server.notebook.checklist import schedule
from server.notebook.checklist.tasks import Progress, Signatures
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import build_threads
from server.store.tables.meeting import SessionRow

NEWS_LASTS = timedelta(days=31)  # until the next session has heard it
MAX_DETAIL = 90  # characters


def _note(code: str, link: str, *, urgent: bool = False, **words: object) -> Attention:
    title, detail = (say(f"month.note.{code}.{part}", **words) for part in ("title", "detail"))
    return Attention(title, shorten(detail, MAX_DETAIL), link, urgent)


def other_session(progress: Progress, now: datetime) -> Attention:
    """Returns the alert for an unopened session other than the one on the checklist."""
    session = progress.session
    page = f"/phien/{session.id}"
    words: dict[str, Any] = {"session": session.title, "when": hour_vi(session.starts_at)}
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
        page, day = f"/phien/{session.id}", f"{session.starts_at.astimezone(VIETNAM):%d/%m}"
        if session.id in returned:
            yield _note("returned", page, urgent=True, day=day, note=returned[session.id])
        if (signatures := owed.get(session.id)) and signatures.impeded:
            yield _note("impeded", f"{page}/van-ban", urgent=True, day=day, name=signatures.impeded)
        elif signatures and signatures.titles:
            titles = ", ".join(signatures.titles).capitalize()
            yield _note("unsigned", f"{page}/ky", urgent=True, day=day, titles=titles)


def skipped_month(sessions: Sequence[SessionRow], shown: int, now: datetime) -> list[Attention]:
    """Warns if the checklist shows a later month although this month has no session.

    Applies only to a cell that has closed a session on this installation.
    """
    month = schedule.month_number(now)
    met_here = any(session.stage == "closed" for session in sessions)
    if not met_here or shown <= month or schedule.monthly_session(sessions, month):
        return []
    return [_note("skipped", "/buoi-hop/moi", urgent=True, month=f"{schedule.day_of(month):%m/%Y}")]


def from_committee(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns alerts for the committee's open findings and its recent conclusions and answers."""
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
