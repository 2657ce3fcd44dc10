"""Queries for the browsers that wait for a recovery, and for what the leaders are warned of."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import Connection, delete, func, select, update

from server.accounts.identity.tables import RecoveryRequestRow, RecoveryState, recovery_request
from server.base.texts import say
from server.store.accounts.accounts import close_request_notices
from server.store.meeting import presence
from server.store.meeting.recoveries import seats_of
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.accounts import account, audit, reset
from server.store.tables.people import member

_IS_APPROVED_RECOVERY = reset.c.administrator_id.is_not(None) & (reset.c.verified_by != "")


def create(conn: Connection, row: RecoveryRequestRow) -> bool:
    """Stores a request. Returns False if another one has its code."""
    return insert_if_absent(conn, recovery_request, asdict(row))


def find(conn: Connection, **having: str) -> RecoveryRequestRow | None:
    return fetch_first(conn, RecoveryRequestRow, select(recovery_request).filter_by(**having))


def typed(conn: Connection, now: datetime, **having: str) -> list[RecoveryRequestRow]:
    """Returns the unexpired requests whose code somebody has typed, oldest first."""
    validity_conditions = (
        recovery_request.c.verified_at.is_not(None),
        recovery_request.c.expires_at > now,
    )
    query = select(recovery_request).filter_by(**having).where(*validity_conditions)
    return fetch_all(conn, RecoveryRequestRow, query.order_by(recovery_request.c.verified_at))


def advance(conn: Connection, row: RecoveryRequestRow, to: RecoveryState, **values: object) -> bool:
    """Moves a request to its next state. Returns False if somebody else has moved it."""
    guarded_update = update(recovery_request).filter_by(id=row.id, state=row.state)
    return conn.execute(guarded_update.values(state=to, **values)).rowcount == 1


def end(conn: Connection, row: RecoveryRequestRow, now: datetime) -> bool:
    """Ends a request and its notices. Returns False if somebody else has moved it."""
    close_request_notices(conn, "recovery_waits", row.id, now)
    return advance(conn, row, "ended")


def forget_expired(conn: Connection, before: datetime) -> None:
    conn.execute(delete(recovery_request).where(recovery_request.c.expires_at < before))


def latest_by_member(conn: Connection, cell_id: str) -> dict[str, datetime]:
    """Returns when each of a cell's members was last let back in, if ever."""
    query = (
        select(member.c.id, reset.c.approved_at)
        .join(reset, reset.c.account_id == member.c.account_id)
        .where(member.c.cell_id == cell_id, _IS_APPROVED_RECOVERY)
        .order_by(reset.c.approved_at)
    )
    return {row.id: row.approved_at for row in conn.execute(query)}


def latest_by_cell(conn: Connection) -> dict[str, datetime]:
    """Returns when a member of each cell was last let back in, if ever."""
    query = (
        select(member.c.cell_id, func.max(reset.c.approved_at).label("approved_at"))
        .select_from(reset)
        .join(member, member.c.account_id == reset.c.account_id)
        .where(_IS_APPROVED_RECOVERY)
        .group_by(member.c.cell_id)
    )
    return {row.cell_id: row.approved_at for row in conn.execute(query)}


def in_session(conn: Connection, account_ids: Collection[str]) -> set[str | None]:
    """Returns those of the accounts that have a device connected to a session."""
    seats = seats_of(conn, account_ids)
    devices = presence.devices(conn, {seat.session_id for seat in seats})
    connected_people = {(device.session, device.person) for device in devices}
    return {seat.account_id for seat in seats if (seat.session_id, seat.person) in connected_people}


def last_number_change(
    conn: Connection, account_id: str, since: datetime
) -> tuple[datetime, str] | None:
    """Returns when and by whom the account's number was last edited, from the security log."""
    names_number = audit.c.subject.contains(say("member_field.phone"), autoescape=True)
    in_roster = (audit.c.action == "member.change") & names_number
    query = (
        select(audit.c.at, account.c.name)
        .outerjoin(account, account.c.id == audit.c.account_id)
        .where(audit.c.about_id == account_id, audit.c.at > since)
        .where(in_roster | (audit.c.action == "staff.change"))
        .order_by(audit.c.at.desc())
    )
    row = conn.execute(query.limit(1)).first()
    return (row.at, row.name or "") if row else None
