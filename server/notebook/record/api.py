"""HTTP handlers for a member's record.

Only a corrected day of the roster goes into the audit log, which administrators read.
"""

from collections.abc import Sequence

from server.accounts.identity.access_grants import notify_accounts
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.effective_days import correct_day
from server.accounts.people.models import EffectiveDayBody
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.model import Done
from server.http.call import Call
from server.notebook.record import models, queries
from server.notebook.record.reading import may_change, read_record, require_member
from server.store.accounts import people
from server.store.database import Connection
from server.store.tables.people import MemberRow

MAX_WAITING = 3  # unanswered requests of one member
OWN_PAGE = "/ho-so-cua-toi"


async def show_own_records(call: Call) -> models.OwnRecords:
    ids = await call.services.database.read(queries.memberships, call.account_id)
    return models.OwnRecords(records=await _logged_and_read(call, ids))


async def show_record(call: Call) -> models.MemberRecord:
    (record,) = await _logged_and_read(call, [call.path["member_id"]])
    return record


async def _logged_and_read(call: Call, member_ids: Sequence[str]) -> list[models.MemberRecord]:
    """Returns member records after committing the access log, so no read goes unlogged."""
    database = call.services.database
    for member_id in member_ids:
        await database.write(queries.log_reading, member_id, call.account_id, call.now)
    return [await database.read(read_record, member_id, call.actor) for member_id in member_ids]


async def correct_history(call: Call[EffectiveDayBody]) -> Done:
    """Corrects the day of a change in a member's standing, and with it the past figures."""

    def write(conn: Connection) -> None:
        member = _changeable(conn, call)
        correct_day(conn, call.actor, member, call.body)
        if call.body.day != call.body.before:
            _notify(conn, call, member, "record_changed")

    await call.services.database.write(write)
    return Done()


async def request_correction(call: Call[models.RecordRequestBody]) -> Done:
    member_id = call.body.member_id
    text = _required(call.body.text)

    def write(conn: Connection) -> None:
        if member_id not in queries.memberships(conn, call.account_id):
            raise NotFound
        people.lock_cell(conn, require_member(conn, member_id).cell_id)
        waiting = [row.text for row in queries.requests(conn, member_id) if not row.answered_at]
        if text in waiting:  # sent again after a lost response
            return
        if len(waiting) >= MAX_WAITING:
            raise Conflict("record_requests_many", most=MAX_WAITING)
        values = {"id": call.services.new_id(), "member_id": member_id, "text": text}
        queries.add_request(conn, {**values, "asked_at": call.now})

    await call.services.database.write(write)
    return Done()


async def answer_request(call: Call[models.RecordAnswerBody]) -> Done:
    by = {"answered_by": call.principal.account_id, "answered_at": call.now}
    values = {"answer": _required(call.body.text), **by}

    def write(conn: Connection) -> None:
        member = _changeable(conn, call)
        if not queries.answer_request(conn, member.id, call.path["request_id"], values):
            raise Conflict("record_request_answered")
        _notify(conn, call, member, "record_answered")

    await call.services.database.write(write)
    return Done()


async def add_entry(call: Call[models.RecordEntryBody]) -> Done:
    body = call.body
    values = {"kind": body.kind, "title": _required(body.title)}
    values |= validate_document(body, call.actor.today)

    def write(conn: Connection) -> None:
        member = _changeable(conn, call)
        for row in queries.entries(conn, member.id):
            if all(getattr(row, name) == value for name, value in values.items()):
                return  # sent again after a lost response
        by = {"entered_by": call.principal.account_id, "entered_at": call.now}
        queries.add_entry(
            conn, {"id": call.services.new_id(), "member_id": member.id, **values, **by}
        )
        _notify(conn, call, member, "record_changed")

    await call.services.database.write(write)
    return Done()


async def withdraw_entry(call: Call) -> Done:
    by = {"withdrawn_by": call.principal.account_id, "withdrawn_at": call.now}

    def write(conn: Connection) -> None:
        member = _changeable(conn, call)
        if not queries.withdraw_entry(conn, member.id, call.path["entry_id"], by):
            raise NotFound
        _notify(conn, call, member, "record_changed")

    await call.services.database.write(write)
    return Done()


def _required(text: str) -> str:
    if not text:
        raise BadInput("record_text_empty")
    return text


def _changeable(conn: Connection, call: Call) -> MemberRow:
    member = require_member(conn, call.path["member_id"])
    people.lock_cell(conn, member.cell_id)
    if not may_change(conn, member, call.principal.account_id):
        raise Forbidden("record_own")
    return member


def _notify(conn: Connection, call: Call, member: MemberRow, code: str) -> None:
    if member.account_id and member.account_id != call.principal.account_id:
        notify_accounts(conn, code, [member.account_id], {"link": OWN_PAGE}, call.now)
