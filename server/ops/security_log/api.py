"""The administrator's view of the security log: search, export and what has been checked."""

from codecs import BOM_UTF8
from collections.abc import AsyncIterator, Sequence
from datetime import date, datetime, time, timedelta
from functools import cache
from ipaddress import ip_address

from starlette.responses import Response, StreamingResponse

from server.base.errors import BadInput
from server.base.keys import Keyring
from server.base.names import fold_for_matching, normalise_name, sign_in_number, stored_phone_forms
from server.base.texts import say, stored_text
from server.base.times import VIETNAM, date_vi, from_text, hour_vi
from server.base.user_text import one_line
from server.http.call import Call
from server.ops.security_log import chain, heads, queries
from server.ops.security_log.models import (
    Kind,
    LoggedPerson,
    SecurityLogFilter,
    SecurityLogLine,
    SecurityLogPage,
    SecurityLogSearch,
    SecurityLogStatus,
)
from server.ops.security_log.queries import Match, Selection
from server.oversight.desk.sheets import Value, as_csv
from server.store import key_values
from server.store.database import Connection
from server.store.tables.accounts import AuditRow
from signaling.shared.connection_limits import network

PAGE = 50
EXPORT_BATCH = 2000
MAX_PEOPLE = 30  # the most accounts that a typed name may match
# For each kind of entry, the first words of the actions that belong to it.
KINDS: dict[Kind, str] = {
    "sign_in": "sign_in",
    "failed": "failed",
    "access": "account approval enrolment factor followers grant invite link password reset role"
    " guest room room_system sso staff",
    "server": "command copy keys log peer",
}
COLUMNS = "seq at action actor actor_id about about_id subject address times"


async def search(call: Call[SecurityLogSearch]) -> SecurityLogPage:
    def read(conn: Connection) -> SecurityLogPage:
        rows = queries.newest(conn, _selection(conn, call.body), call.body.before, PAGE + 1)
        people = _people(conn, rows)
        lines = [
            SecurityLogLine.from_row(
                row,
                actor=people.get(row.account_id),
                about=people.get(row.about_id),
                command=row.origin == "command",
            )
            for row in rows[:PAGE]
        ]
        return SecurityLogPage(lines=lines, older=rows[PAGE - 1].n if len(rows) > PAGE else None)

    return await call.services.database.read(read)


def _selection(conn: Connection, log_filter: SecurityLogFilter) -> Selection:
    first_day = log_filter.first_day
    last_day = log_filter.last_day
    matches = []
    if first_day and last_day and first_day > last_day:
        raise BadInput("log_period")
    if person := log_filter.person.strip():
        matches.append(_person_match(conn, person))
    if address := log_filter.address.strip():
        matches.append(Match(("address",), _address_forms(conn, address)))
    if log_filter.kind:
        actions = [action for action in queries.actions(conn) if _kind(action) == log_filter.kind]
        matches.append(Match(("action",), actions))
    return Selection(matches, _midnight(first_day), _midnight(last_day, days_later=1))


def _person_match(conn: Connection, person: str) -> Match:
    """Selects the entries of the accounts that match, and of deleted members of that name."""
    deletions = _deletions_of(conn, person)
    ids = _account_ids(conn, person) | {row.about_id for row in deletions if row.about_id}
    # A member who never had an account is named only in the subjects of the roster's entries.
    names = {row.subject for row in deletions if not row.about_id}
    if len(ids) + len(names) > MAX_PEOPLE:
        raise BadInput("log_many_people")
    if not ids and not names:
        raise BadInput("log_unknown_person")
    if not names:
        return Match(("account_id", "about_id"), sorted(ids))
    subjects = queries.roster_subjects(conn, names)
    return Match(("account_id", "about_id", "subject"), [*sorted(ids), *subjects])


def _deletions_of(conn: Connection, person: str) -> list[AuditRow]:
    """Finds the deletions of members by name. Their subject is the name, then the cell's."""
    folded_name = fold_for_matching(person)
    if not folded_name[:1].isalpha():
        return []
    return [
        row
        for row in queries.member_deletions(conn)
        if folded_name in fold_for_matching(row.subject.partition(" (")[0])
    ]


def _account_ids(conn: Connection, person: str) -> set[str]:
    """Finds accounts by number or name. Accents are ignored if none are typed or none match."""
    numbers = stored_phone_forms(sign_in_number(person))
    ids = {*queries.find_accounts(conn, numbers, normalise_name(person) or person, MAX_PEOPLE + 1)}
    folded_name = fold_for_matching(person)
    if folded_name[:1].isalpha() and (person.isascii() or not ids):
        fold = cache(fold_for_matching)  # names share few words
        names = queries.account_names(conn)
        ids |= {id_ for id_, name in names if folded_name in " ".join(map(fold, name.split()))}
    if ids:
        return ids
    if queries.latest(conn, about_id=person) or queries.latest(conn, account_id=person):
        return {person}  # the id of a deleted account
    return set()


def _address_forms(conn: Connection, typed_address: str) -> list[str]:
    """Returns the forms in which an address may be stored. A proxy can report any text."""
    if queries.latest(conn, address=typed_address):
        return sorted({typed_address, network(typed_address)})
    try:
        address = str(
            ip_address(typed_address.removesuffix("/64") if ":" in typed_address else typed_address)
        )
    except ValueError:
        raise BadInput("log_address") from None
    return sorted({address, network(address)})


def _midnight(day: date | None, days_later: int = 0) -> datetime | None:
    if day is None:
        return None
    day = min(max(day, date(1970, 1, 1)), date(2999, 12, 31))  # the calendar's ends overflow
    return datetime.combine(day + timedelta(days=days_later), time(), VIETNAM)


def _kind(action: str) -> Kind:
    word = action.partition(".")[0]
    return next((kind for kind, words in KINDS.items() if word in words.split()), "other")


def _people(conn: Connection, rows: Sequence[AuditRow]) -> dict[str | None, LoggedPerson]:
    ids = {id_ for row in rows for id_ in (row.account_id, row.about_id) if id_}
    deleted_name = say("security_log.deleted")
    people: dict[str | None, LoggedPerson] = {
        id_: LoggedPerson(name=deleted_name, number=id_) for id_ in ids
    }
    for account in queries.accounts(conn, ids):
        people[account.id] = LoggedPerson(name=account.name, number=account.phone or account.id)
    return people


async def export(call: Call[SecurityLogFilter]) -> Response:
    """Streams the selected entries as CSV, newest first. The export is logged before it begins."""
    database = call.services.database
    selection = await database.read(_selection, call.body)
    # Names the filters only: a subject is no place for an address or a telephone number.
    filter_names = [
        say(f"security_log.filter.{name}", value=value) for name, value in call.body if value
    ]
    await database.write(call.actor.audit, "log.export", ", ".join(filter_names))

    async def parts() -> AsyncIterator[bytes]:
        yield as_csv([[say(f"security_log.column.{name}") for name in COLUMNS.split()]])
        before = None
        while rows := await database.read(queries.newest, selection, before, EXPORT_BATCH):
            yield await database.read(_csv_lines, rows)
            before = rows[-1].n

    headers = {
        "Content-Disposition": 'attachment; filename="nhat-ky-an-ninh.csv"',
        "Cache-Control": "no-store",
    }
    return StreamingResponse(parts(), headers=headers, media_type="text/csv; charset=utf-8")


def _csv_lines(conn: Connection, rows: Sequence[AuditRow]) -> bytes:
    names = {id_: person.name for id_, person in _people(conn, rows).items()}
    lines: list[list[Value]] = [
        [
            *(row.seq, row.at.astimezone(VIETNAM).isoformat(timespec="seconds"), row.action),
            *(names.get(row.account_id), row.account_id, names.get(row.about_id), row.about_id),
            one_line(row.subject),
            say("security_log.command") if row.origin == "command" else row.address,
            row.times,
        ]
        for row in rows
    ]
    return as_csv(lines).removeprefix(BOM_UTF8)


async def show_status(call: Call) -> SecurityLogStatus:
    days = call.services.config.upkeep.security_log_days
    return await call.services.database.read(status, call.services.keys, days)


def status(conn: Connection, keys: Keyring, days: int) -> SecurityLogStatus:
    """Describes the stored results of the last check and the last comparison with a peer."""
    state = chain.load(conn, keys)
    fault = queries.latest(conn, action=chain.FAULT)
    sentences = [say("security_log.unchecked")]
    if state and state.checked > state.base:
        at = hour_vi(from_text(state.checked_at))
        since = date_vi(from_text(state.started))
        code = "security_log.checked" if fault else "security_log.intact"
        sentences = [say(code, at=at, since=since, first=state.base + 1, last=state.checked)]
    if not (witness_entry := key_values.get(conn, heads.WITNESSED)):
        sentences.append(say("security_log.unwitnessed"))
    elif not fault:
        head, witnessed_at = witness_entry
        sentences.append(say("security_log.witnessed", seq=head["seq"], at=hour_vi(witnessed_at)))
    if restore_entry := queries.latest(conn, action=chain.RESTORED):
        sentences.append(stored_text(restore_entry.subject, "security_log.restored"))
    sentences.append(say("security_log.kept", n=days) if days else say("security_log.unlimited"))
    fault_text = ""
    if fault:
        description = stored_text(fault.subject, "security_log.fault.")
        fault_text = say("security_log.found", at=hour_vi(fault.at), what=description)
    return SecurityLogStatus(fault=fault_text, sentences=sentences)
