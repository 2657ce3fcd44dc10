"""The log of withdrawn access and changed restrictions, and the copies held for peers."""

import hashlib
import json
from base64 import b64decode, b64encode
from collections.abc import Collection
from dataclasses import asdict, replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Connection, Select, Subquery, func, select

from server.base.keys import new_id
from server.store import comparisons, key_values
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.federation import (
    RevocationKind,
    RevocationRow,
    StateKind,
    held_revocation,
    revocation,
)

EPOCH = "revocation_epoch"  # key of a random id that changes with each restore
MAX_DETAIL = 720  # bytes of JSON, because a peer holds at most 1,000 bytes of a record
# Peers exchange all of a month's ids, and refuse too many. Card codes must not crowd out the rest.
CARD_CODES_UP_TO = 10_000  # records of any kind in one month


def record(
    conn: Connection, kind: RevocationKind, subject: str, now: datetime, **detail: str
) -> RevocationRow:
    """Logs a revocation of access. Call it in the transaction that withdraws the access."""
    row = RevocationRow(
        month=f"{now:%Y-%m}", id=new_id(), kind=kind, subject=subject, detail=detail, at=now
    )
    for piece in _split(row):
        add(conn, piece)
    return row


def _split(row: RevocationRow) -> list[RevocationRow]:
    """Moves a long detail into further records of the kind `part`."""
    detail = json.dumps(row.detail, ensure_ascii=False).encode()
    if len(detail) <= MAX_DETAIL:
        return [row]
    text = b64encode(detail).decode()
    texts = (text[start : start + MAX_DETAIL] for start in range(0, len(text), MAX_DETAIL))
    parts = [
        replace(row, id=f"{row.id}-{n}", kind="part", subject=row.id, detail={"text": part})
        for n, part in enumerate(texts)
    ]
    return [replace(row, detail={"parts": str(len(parts))}), *parts]


def whole(conn: Connection, row: RevocationRow) -> RevocationRow | None:
    """Returns the record that a stored row belongs to, or None while a part is missing."""
    if row.kind == "part":
        return next((whole(conn, first) for first in own(conn, row.month, [row.subject])), None)
    if "parts" not in row.detail:
        return row
    ids = [f"{row.id}-{n}" for n in range(int(row.detail["parts"]))]
    texts = {part.id: part.detail["text"] for part in own(conn, row.month, ids)}
    if len(texts) < len(ids):
        return None
    return replace(row, detail=json.loads(b64decode("".join(texts[id_] for id_ in ids))))


def history(conn: Connection, kind: RevocationKind, subject: str) -> list[RevocationRow]:
    """Returns a subject's complete records of one kind, oldest first."""
    query = select(revocation).filter_by(kind=kind, subject=subject)
    rows = fetch_all(conn, RevocationRow, query.order_by(revocation.c.at, revocation.c.id))
    return [complete for row in rows if (complete := whole(conn, row))]


def subjects(conn: Connection, kind: RevocationKind) -> list[str]:
    return list(conn.scalars(select(revocation.c.subject).filter_by(kind=kind).distinct()))


def record_state(
    conn: Connection, kind: StateKind, subject: str, now: datetime, **detail: str
) -> RevocationRow:
    """Logs a restriction's new state, dated after the earlier ones even if the clock went back."""
    return _record_last(conn, kind, subject, now, detail | {"epoch": _epoch(conn)})


def _record_last(
    conn: Connection, kind: RevocationKind, subject: str, now: datetime, detail: dict[str, str]
) -> RevocationRow:
    last = conn.scalar(select(func.max(revocation.c.at)).filter_by(kind=kind, subject=subject))
    at = max(now, last + timedelta(microseconds=1)) if last else now
    return record(conn, kind, subject, at, **detail)


def settle_state(conn: Connection, returned: RevocationRow) -> bool:
    """Returns whether a state that a peer has returned is now the valid one.

    A decision made since the restore stays, whatever the clocks said. If it is dated earlier, it
    is logged again, so that it also stays after the next restore.
    """
    states = history(conn, returned.kind, returned.subject)
    epoch = _epoch(conn)
    since_restore = [row for row in states if row.detail["epoch"] == epoch]
    valid = (since_restore or states)[-1]
    if valid.id != states[-1].id:
        _record_last(conn, valid.kind, valid.subject, valid.at, valid.detail)
    return valid.id == returned.id


def begin_epoch(conn: Connection, now: datetime) -> None:
    key_values.put(conn, EPOCH, new_id(), now)


def _epoch(conn: Connection) -> str:
    entry = key_values.get(conn, EPOCH)
    if entry is None:
        return ""
    epoch, _stored_at = entry
    return str(epoch)


def record_card_code(conn: Connection, factor_id: str, number: int, now: datetime) -> None:
    count = select(func.count()).select_from(revocation).filter_by(month=f"{now:%Y-%m}")
    if conn.execute(count).scalar_one() < CARD_CODES_UP_TO:
        record(conn, "card_code", factor_id, now, number=str(number))


def omits_card_codes(conn: Connection, since: datetime) -> bool:
    """Returns whether a month since then had too many records to log every used card code."""
    recent = select(revocation.c.month).where(revocation.c.month >= f"{since:%Y-%m}")
    full = recent.group_by(revocation.c.month).having(func.count() >= CARD_CODES_UP_TO)
    return conn.scalar(full) is not None


def add(conn: Connection, row: RevocationRow) -> bool:
    """Stores a revocation and marks it for replication. Returns False if already stored."""
    if not insert_if_absent(conn, revocation, asdict(row)):
        return False
    comparisons.mark_for_all_peers(conn, row.month)
    return True


def add_returned(conn: Connection, row: RevocationRow) -> bool:
    """Like `add`, but for one peer at a time, so that each sees the states that others returned."""
    if conn.dialect.name != "sqlite":
        conn.execute(select(func.pg_advisory_xact_lock(func.hashtext("revocations"))))
    return add(conn, row)


def hold(conn: Connection, peer_id: str, month: str, record_id: str, encrypted: str) -> None:
    values = {"peer_id": peer_id, "month": month, "id": record_id, "encrypted": encrypted}
    insert_if_absent(conn, held_revocation, values)


def own(conn: Connection, month: str, ids: Collection[str]) -> list[RevocationRow]:
    query = select(revocation).filter_by(month=month).where(revocation.c.id.in_(ids))
    return fetch_all(conn, RevocationRow, query)


def held(conn: Connection, peer_id: str, month: str, ids: Collection[str]) -> dict[str, str]:
    query = select(held_revocation).filter_by(peer_id=peer_id, month=month)
    rows = conn.execute(query.where(held_revocation.c.id.in_(ids)))
    return {row.id: row.encrypted for row in rows}


def _select_shared_ids(peer_id: str) -> Subquery:
    """Returns a subquery of our and the peer's revocation ids, which both sides should hold."""
    peer_ids = select(*held_revocation.c["month", "id"]).filter_by(peer_id=peer_id)
    return select(*revocation.c["month", "id"]).union_all(peer_ids).subquery()


def months(peer_id: str) -> Select[Any]:
    return select(_select_shared_ids(peer_id).c.month).distinct()


def shared_ids(conn: Connection, peer_id: str, month: str) -> set[str]:
    subquery = _select_shared_ids(peer_id)
    return set(conn.scalars(select(subquery.c.id).where(subquery.c.month == month)))


def digests(conn: Connection, peer_id: str, of_months: Collection[str]) -> list[tuple[str, str]]:
    """Returns, for each month, a hash of the revocation ids shared with the peer."""
    ids_by_month = (
        (month, " ".join(sorted(shared_ids(conn, peer_id, month)))) for month in of_months
    )
    return [(month, hashlib.sha256(ids.encode()).hexdigest()) for month, ids in ids_by_month if ids]


def all_digests(conn: Connection, peer_id: str) -> dict[str, str]:
    return dict(digests(conn, peer_id, conn.scalars(months(peer_id)).all()))
