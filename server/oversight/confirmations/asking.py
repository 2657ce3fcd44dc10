"""The job that asks members to confirm each session whose report arrives."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, NamedTuple

import structlog

from server.accounts.messages import direct
from server.accounts.messages.timing import LINK_LIFETIME
from server.base.errors import Unavailable
from server.base.threads import in_thread_pool
from server.base.times import from_text
from server.documents.reports.bundle import ReportPackage
from server.federation.committee.document_check import entries_of
from server.federation.committee.inbox import load_received_package
from server.federation.queries import register
from server.federation.queries.register import RegisteredMember
from server.oversight.confirmations import queries
from server.oversight.confirmations.links import contact_of, send_link
from server.oversight.confirmations.queries import ReportToConfirm
from server.oversight.confirmations.statement import (
    MemberStatement,
    statement_of,
    statement_of_outsider,
)
from server.oversight.confirmations.tables import ConfirmationRow
from server.oversight.confirmations.testimony import draw_sample
from server.oversight.enrolment.devices import devices_of, hold_after_recovery, independent_devices
from server.oversight.register.roster_grounds import SINCE_LAST_MONTH
from server.session.log.state import State
from server.session.minutes.facts import fold_ended_entries
from server.session.record.record import SessionRecord
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import verdicts
from voting.kinds import PARTIAL

ANSWER_PERIOD = timedelta(days=60)  # for an enrolled device; a link expires sooner
# Messages that the reports of one cell may cause in 24 hours.
DAILY_PER_ADDRESS = 12
DAILY_PER_CELL = 1000
# Column limits, checked so that one malformed log cannot stop the job for all other cells.
LOG_ID = re.compile(r"[!-~]{1,12}")
CELL_ID = re.compile(r"[!-~]{1,40}")
YEARS = range(2000, 3000)
log = structlog.get_logger()


class _PersonStatement(NamedTuple):
    person: str | None  # the member's id in the log; None if the member was not summoned
    statement: MemberStatement


Statements = Mapping[str, _PersonStatement]  # by the member's id in the cell


async def ask_members(services: CoreServices) -> None:
    """Asks members to confirm their attendance and votes in each newly reported session.

    Asks again if the report is corrected, or the cell's member list arrives late.
    """
    database = services.database
    for report in await database.read(queries.reports_to_confirm, services.clock() - LINK_LIFETIME):
        try:
            package = await load_received_package(services, report.blob)
        except Unavailable:
            continue  # until the next run
        members = await database.read(register.members_of, report.peer_id, report.cell_id, True)
        statements = await in_thread_pool(_statements, report.session_id, package, members)
        await database.write(_ask, services, report, statements, members)


def _statements(
    session_id: str, package: ReportPackage, members: Sequence[RegisteredMember]
) -> Statements:
    try:
        state = fold_ended_entries(session_id, tuple(entries_of(package))).whole
        if state.opened_at is None or state.opened_at.year not in YEARS:
            raise ValueError("a day that no message can name")
        if any(from_text(recovery.at).year not in YEARS for recovery in state.recoveries):
            raise ValueError("a recovery without a usable time")
        record = SessionRecord(state)
        roster_statements = {
            member.line.member_id: _PersonStatement(person, statement_of(state, person, record))
            for person, member in state.members.items()
            if LOG_ID.fullmatch(person) and CELL_ID.fullmatch(member.line.member_id)
        }
        return dict(_outsider_statements(state, members)) | roster_statements
    except Exception as error:  # another server wrote it; the verdict shows it as unreadable
        log.warning("members_not_asked", session=session_id, reason=type(error).__name__)
        return {}


def _outsider_statements(
    state: State, members: Sequence[RegisteredMember]
) -> Iterator[tuple[str, _PersonStatement]]:
    """Yields a "not summoned" statement per registered member, if the whole cell was to meet."""
    if state.convened.kind in PARTIAL:
        return
    for member in members:
        if member.left_at is None or member.left_at > state.starts_at - SINCE_LAST_MONTH:
            statement = statement_of_outsider(state, member.name)
            yield member.person_id, _PersonStatement(None, statement)


def _ask(
    conn: Connection,
    services: CoreServices,
    report: ReportToConfirm,
    statements: Statements,
    members: Sequence[RegisteredMember],
) -> None:
    """Stores a request for each new or changed statement, sends the links and draws the sample."""
    now = services.clock()
    session_id = report.session_id
    previous_round = queries.round_of(conn, session_id, lock=True)
    stored_requests = {row.person_id: row for row in queries.of_session(conn, session_id)}
    member_ids = {member.person_id: member.id for member in members}
    was_register_used = bool(stored_requests and previous_round and previous_round.with_register)
    requests = []
    for person_id, (person, statement) in statements.items():
        old_request = stored_requests.get(person_id)
        if old_request is None and person is None and was_register_used:
            continue  # joined the cell between the report and its correction
        statement_json = _statement_to_store(statement, old_request)
        member_id = member_ids.get(person_id)
        if old_request and (old_request.statement, old_request.member_id) == (
            statement_json,
            member_id,
        ):
            continue
        request = ConfirmationRow(
            id=old_request.id if old_request else services.new_id(),
            session_id=session_id,
            person_id=person_id,
            person=person or "",
            member_id=member_id,
            statement=statement_json,
            sampled=bool(old_request and old_request.sampled),
            expires_at=now + ANSWER_PERIOD,
        )
        requests.append(request)
        if old_request:
            queries.put(conn, request)
    queries.add(conn, [row for row in requests if row.person_id not in stored_requests])
    _send_links(conn, services, report, requests, stored_requests.keys(), now)
    _draw_calls(conn, services, report)
    asked_at: datetime | None = (previous_round and previous_round.asked_at) or (
        now if statements else None
    )
    round_fields = {
        "receipt_number": report.number,
        "with_register": bool(members),
        "asked_at": asked_at,
    }
    queries.put_round(conn, session_id, round_fields)
    verdicts.mark_stale(conn, report.peer_id, session_id)


def _statement_to_store(
    statement: MemberStatement, old_request: ConfirmationRow | None
) -> dict[str, Any]:
    """Keeps an earlier release's statement if the new one only adds details, so answers count."""
    if old_request:
        old_statement = MemberStatement.model_validate(old_request.statement)
        if statement.only_adds_to(old_statement):
            return old_request.statement
    return statement.model_dump(mode="json")


def _send_links(
    conn: Connection,
    services: CoreServices,
    report: ReportToConfirm,
    requests: Sequence[ConfirmationRow],
    asked_before: Collection[str],
    now: datetime,
) -> None:
    """Sends each request's link within the daily limits.

    `asked_before` has the ids, in the cell, of the members who already had a request.
    """
    message_counts = queries.messages_since(
        conn, report.peer_id, report.cell_id, now - timedelta(days=1)
    )
    channels = direct.channels(services.config)
    for request in requests:
        _hold_devices(conn, request, now)
        addresses = list(contact_of(conn, request).addresses(channels).values())
        if (addresses or request.person_id in asked_before) and _is_within_limits(
            message_counts, addresses
        ):
            message_counts.update(addresses)
            send_link(conn, services, request, now)


def _hold_devices(conn: Connection, request: ConfirmationRow, now: datetime) -> None:
    if request.member_id is None:
        return
    for recovered_at in request.statement.get("recovered_at", ()):
        # The cell states the time, and one in the future would hold none of today's answers.
        hold_after_recovery(conn, request.member_id, min(from_text(recovered_at), now))


def _is_within_limits(message_counts: Counter[str], addresses: Sequence[str]) -> bool:
    """Checks the daily message limits. Beyond them, only an officer's reminder sends the link."""
    is_within_cell_limit = message_counts.total() + len(addresses) <= DAILY_PER_CELL
    return is_within_cell_limit and all(
        message_counts[address] < DAILY_PER_ADDRESS for address in addresses
    )


def _draw_calls(conn: Connection, services: CoreServices, report: ReportToConfirm) -> None:
    """Marks the members whom an officer is to telephone: a sample of those not reached safely."""
    channels = direct.channels(services.config)
    session_id = report.session_id
    independent_device_ids = independent_devices(conn, report.peer_id, report.cell_id)

    def is_reached(confirmation: ConfirmationRow) -> bool:
        """Checks if the member has a contact or device that the cell's operator cannot control."""
        contact = contact_of(conn, confirmation)
        if contact.way == "verified_contact" and contact.addresses(channels):
            return True
        devices = devices_of(conn, confirmation.member_id) if confirmation.member_id else []
        return any(device.id in independent_device_ids for device in devices)

    requests = queries.of_session(conn, session_id)
    unreached_requests = [row for row in requests if not is_reached(row)]
    sample_ids = draw_sample(
        unreached_requests,
        lambda person: services.keys.mac("sample", f"{session_id}/{person}".encode()),
    )
    for row in requests:
        # After a recovery, the enrolled phone may be lost, or in the hands of somebody else.
        is_called = row.id in sample_ids or "recovered_at" in row.statement
        if is_called and not row.sampled:
            queries.put(conn, replace(row, sampled=True))
