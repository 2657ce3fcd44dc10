"""Queries for other installations: peers, reports sent and what was received."""

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import (
    Connection,
    Table,
    and_,
    bindparam,
    delete,
    exists,
    func,
    insert,
    or_,
    select,
    update,
)
from sqlalchemy.exc import IntegrityError

from server.base.access_scope import AccessScope
from server.base.months import month_of
from server.base.times import from_text
from server.store import comparisons, revocations
from server.store.accounts.scopes import cell_filter, scope_filter
from server.store.federation.outbox import end_backoff
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.documents import signatures_owed
from server.store.tables.federation import PeerRow, SentReport, enrolment_code, outbox, peer
from server.store.tables.oversight import (
    FollowedRow,
    InboxFormerRow,
    InboxRow,
    ReviewState,
    followed,
    followed_header,
    former_decision,
    inbox,
    inbox_former,
)
from server.verify.malformed import DATA_ERRORS

_SENDER = (
    peer.c.name.label("peer_name"),
    peer.c.url,
    peer.c.spki,
    peer.c.key_id.label("peer_key_id"),
)
A_YEAR = timedelta(days=365)
# Prebuilt: they run for every live status, and building them costs more than running them.
_COMMITTEES = (
    select(peer)
    .where(peer.c.kind == "committee", peer.c.confirmed_at.is_not(None))
    .order_by(peer.c.enrolled_at)
)
_PEER = select(peer).where(peer.c.id == bindparam("peer"))
_OF_SESSION: Values = {"peer_id": bindparam("peer"), "session_id": bindparam("session")}
_LOCK_FOLLOWED = select(followed).filter_by(**_OF_SESSION).with_for_update()
_UPDATE_FOLLOWED = update(followed).filter_by(**_OF_SESSION)
_HASHES = (
    select(*followed_header.c["seq", "hash"])
    .filter_by(**_OF_SESSION)
    .where(followed_header.c.seq.between(bindparam("first"), bindparam("last")))
)


class WriteConflict(Exception):
    """Another process wrote the same row concurrently."""


# Peer installations and their pairing codes.


def peers(conn: Connection) -> Sequence[PeerRow]:
    return fetch_all(conn, PeerRow, select(peer).order_by(peer.c.enrolled_at, peer.c.id))


def peer_by_id(conn: Connection, peer_id: str) -> PeerRow | None:
    return fetch_first(conn, PeerRow, _PEER, {"peer": peer_id})


def lock_peer(conn: Connection, peer_id: str) -> PeerRow | None:
    return fetch_first(conn, PeerRow, select(peer).where(peer.c.id == peer_id).with_for_update())


def committees_above(conn: Connection) -> Sequence[PeerRow]:
    """Returns the confirmed installations that this one reports to, in order of pairing."""
    return fetch_all(conn, PeerRow, _COMMITTEES)


def committees(conn: Connection) -> Sequence[PeerRow]:
    """Returns the committees that countersign our sessions. Empty at a committee."""
    return [row for row in committees_above(conn) if row.witness]


def higher_committees(conn: Connection) -> Sequence[PeerRow]:
    """Returns the committee that this committee reports to. Empty at a cells' installation."""
    return [row for row in committees_above(conn) if not row.witness]


def put_peer(conn: Connection, values: Mapping[str, Any]) -> bool:
    """Adds a peer or replaces an unconfirmed one. False if a confirmed or removed one differs."""
    existing_peer = peer_by_id(conn, values["id"])
    if existing_peer is None:
        conn.execute(insert(peer).values(**values))
        return True
    if (
        existing_peer.confirmed_at or existing_peer.removed_at
    ):  # its reports are checked with the key it has
        return bool(existing_peer.key_id == values["key_id"] and existing_peer.url == values["url"])
    conn.execute(update(peer).where(peer.c.id == values["id"]).values(**values))
    return True


def set_peer_url(conn: Connection, peer_id: str, url: str, now: datetime) -> None:
    """Changes a peer's address and retries its postponed messages at once."""
    conn.execute(update(peer).where(peer.c.id == peer_id).values(url=url))
    end_backoff(conn, peer_id, now)


def set_peer_contact(conn: Connection, peer_id: str, contact: str, phone: str) -> None:
    conn.execute(update(peer).where(peer.c.id == peer_id).values(contact=contact, phone=phone))


def set_peer_body(conn: Connection, peer_id: str, body_id: str) -> None:
    conn.execute(update(peer).where(peer.c.id == peer_id).values(body_id=body_id))


def confirm_peer(conn: Connection, peer_id: str, now: datetime) -> PeerRow | None:
    conn.execute(
        update(peer)
        .where(peer.c.id == peer_id, peer.c.confirmed_at.is_(None))
        .values(confirmed_at=now, removed_at=None)
    )
    return peer_by_id(conn, peer_id)


def remove_peer(conn: Connection, peer_id: str, now: datetime) -> None:
    conn.execute(update(peer).where(peer.c.id == peer_id).values(confirmed_at=None, removed_at=now))
    revocations.record(conn, "peer", peer_id, now)


def put_code(conn: Connection, code_hash: str, expires_at: datetime, body_id: str = "") -> None:
    """Stores a server pairing code for a Party body, invalidating its earlier unused codes."""
    conn.execute(delete(enrolment_code).filter_by(used_at=None, body_id=body_id))
    values = {"code_hash": code_hash, "expires_at": expires_at, "body_id": body_id}
    conn.execute(insert(enrolment_code).values(**values))


def body_of_code(conn: Connection, code_hash: str) -> str:
    return conn.scalar(select(enrolment_code.c.body_id).filter_by(code_hash=code_hash)) or ""


def use_code(conn: Connection, code_hash: str, now: datetime) -> bool:
    """Consumes a pairing code. Returns False if it is unknown, expired or used."""
    result = conn.execute(
        update(enrolment_code)
        .where(
            enrolment_code.c.code_hash == code_hash,
            enrolment_code.c.used_at.is_(None),
            enrolment_code.c.expires_at > now,
        )
        .values(used_at=now)
    )
    return result.rowcount == 1


# What we send.


def report_message(conn: Connection, session_id: str) -> SentReport | None:
    query = (
        select(outbox, peer.c.url, peer.c.spki)
        .join(peer, peer.c.id == outbox.c.peer_id)
        .where(outbox.c.session_id == session_id, outbox.c.kind == "report")
        .order_by(outbox.c.created_at.desc())
    )
    return fetch_first(conn, SentReport, query.limit(1))


# What the cells have reported to the upper committee's installation.


def followed_row(conn: Connection, peer_id: str, session_id: str) -> FollowedRow | None:
    return fetch_first(conn, FollowedRow, _LOCK_FOLLOWED, {"peer": peer_id, "session": session_id})


def claimed_by_other_peer(conn: Connection, peer_id: str, session_id: str) -> bool:
    """Returns whether another installation has sent a status or a report of that session."""
    has_status, has_report = (
        exists().where(table.c.session_id == session_id, table.c.peer_id != peer_id)
        for table in (followed, inbox)
    )
    return bool(conn.execute(select(or_(has_status, has_report))).scalar())


def put_followed(conn: Connection, values: Values) -> None:
    """Stores the latest status that a cell's server sent about one of its sessions."""
    key = {"peer": values["peer_id"], "session": values["session_id"]}
    if conn.execute(_UPDATE_FOLLOWED, {**key, **values}).rowcount == 0:
        _insert(conn, followed, [values])


@dataclass(frozen=True, slots=True)
class BoardSession(FollowedRow):
    """A cell's session with the state of its report and signatures, if it has a report."""

    peer_name: str
    received_at: datetime | None
    review: ReviewState | None
    corrected: bool
    signatures: str | None
    sign_by: datetime | None


def all_followed(conn: Connection, since: datetime, scope: AccessScope) -> Sequence[BoardSession]:
    """Returns an officer's recent or unaccepted sessions, plus a year of readable older ones."""
    query = (
        select(
            followed,
            peer.c.name.label("peer_name"),
            inbox.c.received_at,
            inbox.c.state.label("review"),
            select(inbox_former.c.session_id)
            .where(
                inbox_former.c.peer_id == followed.c.peer_id,
                inbox_former.c.session_id == followed.c.session_id,
            )
            .exists()
            .label("corrected"),
            *signatures_owed.c["signatures", "sign_by"],
        )
        .outerjoin_from(
            followed, signatures_owed, signatures_owed.c.session_id == followed.c.session_id
        )
        .join(peer, peer.c.id == followed.c.peer_id)
        .outerjoin(
            inbox,
            and_(
                inbox.c.peer_id == followed.c.peer_id, inbox.c.session_id == followed.c.session_id
            ),
        )
        .where(
            or_(
                followed.c.starts_at >= since,
                followed.c.for_month >= month_of(since),
                inbox.c.state.is_(None),
                inbox.c.state != "accepted",
                (followed.c.starts_at >= since - A_YEAR) & scope_filter(scope, followed),
            )
        )
        .where(cell_filter(scope, followed, scope.in_own_body))
        # Nothing more is waited for from an installation that was removed.
        .where(or_(peer.c.removed_at.is_(None), inbox.c.state.is_not(None)))
        .order_by(followed.c.starts_at, followed.c.session_id)
    )
    return fetch_all(conn, BoardSession, query)


def hashes(
    conn: Connection, peer_id: str, session_id: str, first: int, last: int
) -> dict[int, str]:
    """Returns the hashes of the entries we have countersigned, by seq."""
    params = {"peer": peer_id, "session": session_id, "first": first, "last": last}
    return {row.seq: row.hash for row in conn.execute(_HASHES, params)}


def arrivals(conn: Connection, peer_id: str, session_id: str) -> dict[int, datetime | None]:
    """Returns when each log header was received, by seq, or None where that was not recorded."""
    query = select(followed_header.c.seq, followed_header.c.told_at).where(
        followed_header.c.peer_id == peer_id, followed_header.c.session_id == session_id
    )
    return {row.seq: row.told_at for row in conn.execute(query)}


def put_headers(conn: Connection, rows: Sequence[Values]) -> None:
    """Stores received log headers. Raises WriteConflict if one exists already."""
    if rows:
        _insert(conn, followed_header, list(rows))


def reported_live_results(conn: Connection, peer_id: str, session_id: str) -> list[str]:
    """Returns the vote results that a cell sent live, if its final report contradicts them."""
    row = conn.execute(
        select(followed.c.status).where(
            followed.c.peer_id == peer_id, followed.c.session_id == session_id
        )
    ).scalar()
    return list((row or {}).get("told", ()))


def opened_around(
    conn: Connection, peer_id: str, session_id: str, within: timedelta
) -> Sequence[FollowedRow]:
    """Returns the cell's other opened sessions that start within `within` of this one."""
    this = conn.execute(
        select(followed.c.cell_id, followed.c.starts_at).where(
            followed.c.peer_id == peer_id, followed.c.session_id == session_id
        )
    ).first()
    if this is None:
        return []
    query = select(followed).where(
        followed.c.peer_id == peer_id,
        followed.c.cell_id == this.cell_id,
        followed.c.session_id != session_id,
        followed.c.starts_at.between(this.starts_at - within, this.starts_at + within),
    )
    rows = fetch_all(conn, FollowedRow, query.order_by(followed.c.starts_at))
    return [row for row in rows if row.status.get("opened")]


def opening_time(conn: Connection, session: FollowedRow) -> datetime:
    """Returns when a session opened: by its countersigned entry, its report, or its summons."""
    query = select(followed_header.c.header).filter_by(
        peer_id=session.peer_id, session_id=session.session_id
    )
    header = conn.scalar(query.where(followed_header.c.header.contains('"type": "opened"')))
    with suppress(*DATA_ERRORS):  # the cell wrote it
        time = from_text(json.loads(header or "{}")["time"])
        if abs(time.year - session.starts_at.year) <= 1:
            return time
    return session.meets_at


def reported_before(conn: Connection, peer_id: str, session_id: str, limit: int) -> Sequence[str]:
    """Returns the blob names of the reports of the cell's earlier sessions, newest first."""
    this = followed.alias()
    query = (
        select(inbox.c.blob)
        .join(
            followed,
            and_(
                followed.c.peer_id == inbox.c.peer_id, followed.c.session_id == inbox.c.session_id
            ),
        )
        .join(
            this,
            and_(this.c.peer_id == followed.c.peer_id, this.c.cell_id == followed.c.cell_id),
        )
        .where(
            this.c.peer_id == peer_id,
            this.c.session_id == session_id,
            followed.c.starts_at < this.c.starts_at,
        )
        .order_by(followed.c.starts_at.desc())
    )
    return conn.execute(query.limit(limit)).scalars().all()


def inbox_row(
    conn: Connection, peer_id: str, session_id: str, lock: bool = False
) -> InboxRow | None:
    """Returns the report received from a peer for a session, optionally locking its row."""
    query = select(inbox).where(inbox.c.peer_id == peer_id, inbox.c.session_id == session_id)
    if lock:
        query = query.with_for_update()
    return fetch_first(conn, InboxRow, query)


def inbox_rows(conn: Connection, peer_id: str, sessions: Sequence[str]) -> Sequence[InboxRow]:
    query = select(inbox).where(inbox.c.peer_id == peer_id, inbox.c.session_id.in_(sessions))
    return fetch_all(conn, InboxRow, query)


@dataclass(frozen=True, slots=True)
class ReceivedReport(InboxRow):
    """A received report with its sender's name, address and key."""

    peer_name: str
    url: str
    spki: str
    peer_key_id: str


def received(conn: Connection, session_id: str) -> ReceivedReport | None:
    """Returns a session's received report with its sender, looked up by session id alone."""
    query = (
        select(inbox, *_SENDER)
        .join(peer, peer.c.id == inbox.c.peer_id)
        .where(inbox.c.session_id == session_id)
        .order_by(inbox.c.received_at)
    )
    return fetch_first(conn, ReceivedReport, query.limit(1))


@dataclass(frozen=True, slots=True)
class RecentReport(ReceivedReport):
    status: dict[str, Any]


def received_since(conn: Connection, since: datetime) -> Sequence[RecentReport]:
    """Returns the reports received since then, with their sender and the session's status."""
    is_same_session = and_(
        followed.c.peer_id == inbox.c.peer_id, followed.c.session_id == inbox.c.session_id
    )
    query = (
        select(inbox, *_SENDER, followed.c.status)
        .join(peer, peer.c.id == inbox.c.peer_id)
        .join(followed, is_same_session)
        .where(inbox.c.received_at >= since)
    )
    return fetch_all(conn, RecentReport, query.order_by(inbox.c.received_at))


def lock_receipts(conn: Connection) -> None:
    """Serialises the issuing of receipt numbers until the transaction ends."""
    if conn.dialect.name != "sqlite":
        conn.execute(select(func.pg_advisory_xact_lock(func.hashtext("receipts"))))


def next_number(conn: Connection) -> int:
    """Returns the next running number of receipts. Take it after `lock_receipts`."""
    last = conn.execute(select(func.max(inbox.c.number))).scalar()
    return int(last or 0) + 1


def put_received(conn: Connection, values: Values) -> None:
    """Inserts a received report. Raises WriteConflict if it or its receipt number exists."""
    _insert(conn, inbox, [values])


def _insert(conn: Connection, table: Table, rows: Sequence[Values]) -> None:
    try:
        conn.execute(insert(table), [dict(row) for row in rows])
    except IntegrityError:
        raise WriteConflict from None


def save_returned_report(conn: Connection, row: InboxRow) -> None:
    """Archives a report that was sent back to its cell, before the correction replaces it."""
    names = inbox_former.c.keys()
    conn.execute(insert(inbox_former).values(**{name: getattr(row, name) for name in names}))


def save_former_decision(conn: Connection, values: Values) -> None:
    insert_if_absent(conn, former_decision, values)


def returned_reports(conn: Connection, peer_id: str, session_id: str) -> Sequence[InboxFormerRow]:
    """Returns a session's earlier reports that were sent back for correction, oldest first."""
    query = select(inbox_former).where(
        inbox_former.c.peer_id == peer_id, inbox_former.c.session_id == session_id
    )
    return fetch_all(conn, InboxFormerRow, query.order_by(inbox_former.c.received_at))


def correct_received(conn: Connection, values: Values) -> None:
    conn.execute(
        update(inbox)
        .where(inbox.c.peer_id == values["peer_id"], inbox.c.session_id == values["session_id"])
        .values(**values)
    )


def review(
    conn: Connection,
    report: InboxRow,
    state: str,
    note: str,
    account_id: str,
    now: datetime,
) -> bool:
    """Records an officer's review. Returns False if the report was replaced or accepted."""
    done = conn.execute(
        update(inbox)
        .where(
            inbox.c.peer_id == report.peer_id,
            inbox.c.session_id == report.session_id,
            inbox.c.sha256 == report.sha256,
            inbox.c.state != "accepted",
        )
        .values(state=state, review_note=note, reviewed_by=account_id, reviewed_at=now)
    )
    comparisons.mark_changed(conn, report.peer_id, report.session_id)
    return done.rowcount == 1
