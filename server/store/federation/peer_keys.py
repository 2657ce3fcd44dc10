"""Queries for other installations' keys: current, former and proposed."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Literal

from sqlalchemy import Connection, delete, exists, insert, or_, select, update

from server.store import revocations
from server.store.federation.routing import committee_of_session
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.federation import (
    PeerRow,
    ProposedKeyRow,
    former_key,
    peer,
    peer_nonce,
    proposed_key,
)

How = Literal["rotation", "administrator"]


def replace_key(
    conn: Connection,
    old: PeerRow,
    key_id: str,
    spki: str,
    how: How,
    now: datetime,
    *,
    rotation: str = "",
    acceptance: str = "",
) -> bool:
    """Replaces a peer's key and archives the old one. Returns False on a concurrent change.

    The proof, as JSON, is either a `rotation` signed by the old key or our signed `acceptance`.
    """
    result = conn.execute(
        update(peer)
        .where(
            peer.c.id == old.id,
            peer.c.key_id == old.key_id,
            peer.c.confirmed_at.is_not(None),
        )
        .values(key_id=key_id, spki=spki)
    )
    if result.rowcount == 0:
        return False
    old_key = {"peer_id": old.id, "key_id": old.key_id, "spki": old.spki}
    proofs = {"rotation": rotation, "acceptance": acceptance}
    conn.execute(insert(former_key).values(**old_key, **proofs, ended_at=now, how=how))
    drop_proposal(conn, old.id)
    successor = {"next_key_id": key_id, "next_spki": spki}
    revocations.record(conn, "peer_key", old.id, now, how=how, **old_key, **proofs, **successor)
    return True


def replace_again(conn: Connection, peer_id: str) -> bool:
    """Follows the logged replacements from a peer's present key. Returns whether there was one."""
    replacements = {
        row.detail["key_id"]: row for row in revocations.history(conn, "peer_key", peer_id)
    }
    current_key_query = select(peer.c.key_id).filter_by(id=peer_id)
    was_replaced = False
    while row := replacements.pop(conn.scalar(current_key_query) or "", None):
        old_key = dict(row.detail)
        successor = {"key_id": old_key.pop("next_key_id"), "spki": old_key.pop("next_spki")}
        conn.execute(update(peer).filter_by(id=peer_id).values(**successor))
        insert_if_absent(conn, former_key, {**old_key, "ended_at": row.at})
        drop_proposal(conn, peer_id)
        was_replaced = True
    return was_replaced


def is_key_known(conn: Connection, key_id: str) -> bool:
    """Returns whether any installation has, or had, that key."""
    has = exists().where(peer.c.key_id == key_id)
    had = exists().where(former_key.c.key_id == key_id)
    return bool(conn.execute(select(or_(has, had))).scalar())


def keys_of(conn: Connection, peer_id: str) -> list[str]:
    """Returns a peer's current and former public keys as SPKI, newest first."""
    current_key = select(peer.c.spki).where(peer.c.id == peer_id)
    former_keys = select(former_key.c.spki).where(former_key.c.peer_id == peer_id)
    ordered_former_keys = former_keys.order_by(former_key.c.ended_at.desc())
    return [*conn.execute(current_key).scalars(), *conn.execute(ordered_former_keys).scalars()]


def rotations(conn: Connection, peer_id: str) -> Sequence[str]:
    """Returns the signed changes of that installation's key, in JSON, the oldest first."""
    query = select(former_key.c.rotation).where(
        former_key.c.peer_id == peer_id, former_key.c.rotation != ""
    )
    return conn.execute(query.order_by(former_key.c.ended_at)).scalars().all()


def acceptances(conn: Connection, peer_id: str) -> Sequence[str]:
    """Returns our signed acceptances of a peer's unsigned key changes as JSON, oldest first."""
    query = select(former_key.c.acceptance).where(
        former_key.c.peer_id == peer_id, former_key.c.acceptance != ""
    )
    return conn.execute(query.order_by(former_key.c.ended_at)).scalars().all()


@dataclass(frozen=True, slots=True)
class CommitteeKey:
    name: str
    key_id: str
    spki: str


def of_sessions_committee(conn: Connection, session_id: str, day: date) -> Sequence[CommitteeKey]:
    """Returns the current and former keys of the committee that a session reports to."""
    if (committee := committee_of_session(conn, session_id, day)) is None:
        return []
    ours = peer.c.id == committee.id
    now = select(peer.c.name, peer.c.key_id, peer.c.spki).where(ours)
    before = (
        select(peer.c.name, former_key.c.key_id, former_key.c.spki)
        .join(peer, peer.c.id == former_key.c.peer_id)
        .where(ours)
    )
    rows = [*fetch_all(conn, CommitteeKey, now), *fetch_all(conn, CommitteeKey, before)]
    return sorted(rows, key=lambda row: row.key_id)


def ids_of_other_committees(conn: Connection, peer_id: str) -> list[str]:
    """Returns the ids of the current and former keys of all other upper committees."""
    is_other_committee = (
        (peer.c.kind == "committee") & peer.c.confirmed_at.is_not(None) & (peer.c.id != peer_id)
    )
    former_key_ids = select(former_key.c.key_id).join(peer, peer.c.id == former_key.c.peer_id)
    return sorted(
        conn.scalars(
            select(peer.c.key_id)
            .where(is_other_committee)
            .union(former_key_ids.where(is_other_committee))
        )
    )


def propose(conn: Connection, peer_id: str, key_id: str, spki: str, now: datetime) -> None:
    """Stores a peer's new key for an administrator's approval, replacing any pending one."""
    drop_proposal(conn, peer_id)
    values = {"peer_id": peer_id, "key_id": key_id, "spki": spki, "proposed_at": now}
    conn.execute(insert(proposed_key).values(**values))


def proposals(conn: Connection) -> dict[str, ProposedKeyRow]:
    """Returns the proposed new keys that await an administrator, by peer id."""
    return {row.peer_id: row for row in fetch_all(conn, ProposedKeyRow, select(proposed_key))}


def drop_proposal(conn: Connection, peer_id: str) -> bool:
    done = conn.execute(delete(proposed_key).where(proposed_key.c.peer_id == peer_id))
    return done.rowcount == 1


def peers_unaware_of_key(conn: Connection, key_id: str) -> Sequence[PeerRow]:
    """Returns the confirmed peers that have not acknowledged this key of ours."""
    query = select(peer).where(
        peer.c.confirmed_at.is_not(None),
        or_(peer.c.told_key_id.is_(None), peer.c.told_key_id != key_id),
    )
    return fetch_all(conn, PeerRow, query.order_by(peer.c.id))


def mark_key_delivered(conn: Connection, peer_id: str, key_id: str) -> None:
    conn.execute(update(peer).where(peer.c.id == peer_id).values(told_key_id=key_id))


def remember_nonce(conn: Connection, peer_id: str, nonce: str, now: datetime) -> bool:
    """Records a peer request's nonce. Returns False if it was already used."""
    return insert_if_absent(conn, peer_nonce, {"peer_id": peer_id, "nonce": nonce, "at": now})


def forget_nonces(conn: Connection, before: datetime) -> None:
    conn.execute(delete(peer_nonce).where(peer_nonce.c.at < before))
