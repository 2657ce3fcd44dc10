"""Collects a member's own data, as `download_tables.py` says, and serves it as a download."""

from collections.abc import Iterable
from datetime import date

from starlette.responses import HTMLResponse, Response

from server.accounts.identity.sign_in_history import attempts_of
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.http.call import Call
from server.notebook.notices.queries import received
from server.notebook.privacy import queries
from server.notebook.privacy.download_tables import COPIED, LEFT_OUT
from server.notebook.privacy.models import Entry, OwnData
from server.notebook.privacy.page import render_page
from server.notebook.record.queries import memberships
from server.notebook.record.reading import read_record, require_member
from server.notebook.review import assessments
from server.notebook.review.queries import assessment, latest_review
from server.store.accounts import permissions
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import MemberRow

MAX_ROWS = 5000  # of notices, and of the security log; the newest are taken
Sections = dict[str, list[Entry]]


async def download_own_data(call: Call) -> Response:
    """Serves the caller's own data as one HTML page, with the same data as JSON inside it."""
    database = call.services.database
    await database.write(call.actor.audit, "account.data_downloaded")
    page = await in_thread_pool(render_page, await database.read(_collect, call.actor))
    name = f"du-lieu-cua-toi-{call.actor.today}.html"
    headers = {"Content-Disposition": f'attachment; filename="{name}"', "Cache-Control": "no-store"}
    return HTMLResponse(page, headers=headers)


def _collect(conn: Connection, actor: Actor) -> OwnData:
    account_id = actor.required_account_id
    account = {
        copied.table: queries.copy_rows(conn, copied, account_id)
        for copied in COPIED
        if copied.scope == "account"
    }
    attempts = attempts_of(conn, account_id, MAX_ROWS)
    account["security_log"] = _pick(attempts, "at outcome address times")
    notices = received(conn, account_id, MAX_ROWS, unread=False)
    account["notices"] = _pick(notices, "sent_at title read_at")
    members = [require_member(conn, member_id) for member_id in memberships(conn, account_id)]
    reasons = (*LEFT_OUT, "closed", "older")
    return OwnData(
        made_at=actor.now,
        account=account,
        cells=[_record(conn, row, actor) | _own_writing(conn, row, actor) for row in members],
        left_out={reason: say(f"own_data.left_out.{reason}", most=MAX_ROWS) for reason in reasons},
    )


def _record(conn: Connection, member: MemberRow, actor: Actor) -> Sections:
    record = read_record(conn, member.id, actor)
    standing = record.standing.model_dump(exclude={"id", "offices"})
    standing |= {"circumstance": member.circumstance, "honour": member.honour}
    if member.left_at is None:
        standing["left_reason"] = None
    tasks = [task.model_copy(update={"due": date.fromisoformat(task.due)}) for task in record.tasks]
    return {
        "member": [standing],
        "history": _pick(record.history, "day title"),
        "attendance": _pick(record.attendance, "meets_at title mark"),
        "dues": _pick(record.dues, "month mark"),
        "decisions": _pick(record.decisions, "date kind title source"),
        "requests": _pick(record.requests, "asked_at text due_on answer answered_by answered_at"),
        "readers": _pick(record.readers, "name times last_at"),
        "privacy_notices": queries.showings(conn, member.id),
        "tasks": _pick(tasks, "text due outcome"),
    }


def _own_writing(conn: Connection, member: MemberRow, actor: Actor) -> Sections:
    """Returns what the member wrote in the cell. The routes give a former member none of it."""
    if member.left_at is not None:
        return {}
    account_id = actor.required_account_id
    session_ids = queries.summoned_to(conn, member.id)
    roles = permissions.roles_held(conn, account_id)
    relations = permissions.session_relations(conn, [(s, account_id, roles) for s in session_ids])
    readable = [s for s, to in zip(session_ids, relations, strict=True) if to and to.may_read]
    sections = {
        copied.table: queries.copy_rows(conn, copied, member.id, readable)
        for copied in COPIED
        if copied.scope != "account"
    }
    return sections | {"self_assessment": _self_assessment(conn, member, actor.today)}


def _self_assessment(conn: Connection, member: MemberRow, today: date) -> list[Entry]:
    review = latest_review(conn, member.cell_id)
    if review is None or review.due_on < today - assessments.RETENTION:
        return []
    row = assessment(conn, member.id, review.year)
    text = {} if assessments.is_barred(conn, member.cell_id, today) else row.draft
    return [{"year": row.year, "handed_at": row.handed_at, "on_paper": row.on_paper, **text}]


def _pick(rows: Iterable[object], names: str) -> list[Entry]:
    return [{name: getattr(row, name) for name in names.split()} for row in rows]
