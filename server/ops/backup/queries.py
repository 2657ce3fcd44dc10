"""Queries that describe and check a restored database, and end its sign-ins, links and codes.

Any of those credentials may have been used or withdrawn after the backup.
"""

from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Connection, Delete, Update, delete, func, select, update
from sqlalchemy.exc import DatabaseError

from server.accounts.identity.tables import recovery_request
from server.notebook.opinions.tables import opinion_link
from server.oversight.confirmations.tables import confirmation_link, confirmation_round
from server.oversight.enrolment.tables import enrolment_invitation
from server.session.log.chain import GENESIS, Entry, hash_payload
from server.store.meeting.events import entries_after
from server.store.tables.accounts import (
    account,
    app_device,
    factor,
    installation,
    one_time_link,
    sign_in,
)
from server.store.tables.federation import enrolment_code, peer, proposed_key
from server.store.tables.meeting import guest_link, room_device, session, telephone_code
from server.store.tables.messages import message
from server.store.tables.oversight import inbox
from voting.signing import statement_hash


@dataclass(frozen=True, slots=True)
class Contents:
    installation_id: str
    name: str
    created_at: datetime
    accounts: int
    sessions: int  # its own, and those that cells have reported


def count_contents(conn: Connection) -> Contents | None:
    """Summarises a database of any release's schema. Returns None before the first start."""
    row = conn.execute(select(*installation.c["id", "name", "created_at"])).first()
    if row is None:
        return None
    accounts = conn.execute(select(func.count(account.c.id))).scalar_one()
    own_sessions = conn.execute(select(func.count(session.c.id))).scalar_one()
    reported_sessions = conn.execute(select(func.count(inbox.c.session_id))).scalar_one()
    return Contents(row.id, row.name, row.created_at, accounts, own_sessions + reported_sessions)


def is_in_use(conn: Connection) -> bool:
    """Returns whether the installation has an account or a peer, and so anything to lose."""
    return any(conn.execute(select(table.c.id).limit(1)).first() for table in (account, peer))


def ending_statements(now: datetime) -> list[Update | Delete]:
    """Returns the statements that end every outstanding sign-in, link and code."""
    links = select(confirmation_link.c.id).union(select(opinion_link.c.id))
    carries_link = message.c.id.in_(links) & (message.c.state == "waiting")
    unused_invitations = update(enrolment_invitation).filter_by(used_at=None, revoked_at=None)
    unexpired_links = update(confirmation_link).where(confirmation_link.c.expires_at > now)
    return [
        delete(message).where(carries_link | message.c.recipient.in_(select(app_device.c.id))),
        update(sign_in).filter_by(revoked_at=None).values(revoked_at=now),
        delete(app_device),
        update(factor).filter_by(confirmed_at=None, revoked_at=None).values(revoked_at=now),
        update(one_time_link).filter_by(used_at=None).values(used_at=now),
        delete(recovery_request),
        update(room_device).filter_by(ended_at=None).values(ended_at=now),
        delete(enrolment_code).filter_by(used_at=None),
        delete(proposed_key),
        delete(telephone_code),
        delete(guest_link),
        unused_invitations.values(revoked_at=now),
        unexpired_links.values(expires_at=now),
        update(confirmation_round).values(reminders=0, reminded_at=None),  # to send new links
        delete(opinion_link),
    ]


def end_outstanding(conn: Connection, now: datetime) -> None:
    for statement in ending_statements(now):
        conn.execute(statement)


def check_integrity(conn: Connection) -> str:
    """Returns a description of the first damage found in an SQLite database, or ""."""
    try:
        return _damage(conn)
    except DatabaseError as error:
        return str(error.orig)


def _damage(conn: Connection) -> str:
    for pragma in ("integrity_check", "foreign_key_check"):
        for row in conn.exec_driver_sql(f"PRAGMA {pragma}"):
            if row[0] != "ok":
                return f"{pragma}: {row[0]}"
    return check_logs(conn)


def _continues_chain(entry: Entry, seq: int, previous_hash: str) -> bool:
    """Returns whether the entry has the expected place in the chain and a correct hash."""
    is_in_place = entry.seq == seq and entry.prev == previous_hash
    return is_in_place and statement_hash(entry.header()) == entry.hash


def _payload_matches(entry: Entry) -> bool:
    try:  # a destroyed payload is empty
        return not entry.body or hash_payload(entry.salt, entry.body) == entry.payload_hash
    except ValueError:
        return False


def check_logs(conn: Connection, *, with_payloads: bool = False) -> str:
    """Returns the place of the first break in a session's hash chain, or ""."""
    for head in conn.execute(select(session.c.id, session.c.head_seq, session.c.head_hash)).all():
        seq = 0
        previous_hash = GENESIS
        for entry in entries_after(conn, head.id, 0):
            seq += 1
            if not _continues_chain(entry, seq, previous_hash):
                return f"session {head.id}, line {seq}"
            if with_payloads and not _payload_matches(entry):
                return f"session {head.id}, payload {seq}"
            previous_hash = entry.hash
        if head.head_seq != seq or (seq and head.head_hash != previous_hash):
            return f"session {head.id}, head {head.head_seq}"
    return ""
