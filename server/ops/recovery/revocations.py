"""Replicates access revocations to peers, and reapplies those lost in a restore.

A record is encrypted under its author's master key, so a peer can neither read nor forge it.
Both sides take records alike: one that decrypts is our own, and any other is held for the peer.
"""

from collections.abc import Collection, Iterable
from datetime import datetime

from pydantic import TypeAdapter, ValidationError

from server.base.keys import Keyring, KeysUnusable
from server.federation.protocol.revocations import (
    BATCH,
    MAX_MONTHLY,
    MonthsRevocations,
    RevocationDigests,
)
from server.federation.replication import Link, Replica, query
from server.http.call import Call
from server.ops.recovery import notices
from server.ops.recovery.queries import REAPPLY
from server.store import revocations as store
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import peers, restore_waits
from server.store.federation.subjects import Subjects
from server.store.tables.federation import RevocationRow

PATH = "/api/peer/revocations"
PADDED = 256  # bytes, so that a record's length does not tell its kind
_JSON = TypeAdapter(RevocationRow)


def _encrypt(keys: Keyring, row: RevocationRow) -> str:
    plain = _JSON.dump_json(row).ljust(PADDED)
    return keys.encrypt(plain, f"revocation/{row.month}/{row.id}").hex()


def _decrypt(keys: Keyring, month: str, record_id: str, encrypted: str) -> RevocationRow | None:
    """Decrypts our own revocation. Returns None for a peer's, or a kind from a later release."""
    try:
        plain = keys.decrypt(bytes.fromhex(encrypted), f"revocation/{month}/{record_id}")
        return _JSON.validate_json(plain)
    except (KeysUnusable, ValidationError):
        return None


def reapply(conn: Connection, lost: Iterable[RevocationRow], now: datetime) -> None:
    outcomes = [done for row in lost if (done := REAPPLY[row.kind](conn, row, now))]
    for outcome in outcomes:
        people.write_audit(conn, now, None, "copy.revoke", notices.describe([outcome]))
    notices.tell_reapplied(conn, now, outcomes)


def _take(
    conn: Connection, keys: Keyring, peer_id: str, sent: MonthsRevocations, now: datetime
) -> None:
    lost = []
    for record_id, encrypted in sent.records.items():
        if (row := _decrypt(keys, sent.month, record_id, encrypted)) is None:
            store.hold(conn, peer_id, sent.month, record_id, encrypted)
        elif store.add(conn, row):
            lost.append(row)
    reapply(conn, sorted(lost, key=lambda row: row.at), now)


def _offer(
    conn: Connection, keys: Keyring, peer_id: str, month: str, remote: Collection[str] | None
) -> MonthsRevocations:
    """Returns a month's revocation ids and a batch of the records the peer is known to lack."""
    local = store.shared_ids(conn, peer_id, month)
    lacking = [] if remote is None else sorted(local.difference(remote))[:BATCH]
    records = store.held(conn, peer_id, month, lacking)
    records |= {row.id: _encrypt(keys, row) for row in store.own(conn, month, lacking)}
    return MonthsRevocations(month=month, ids=sorted(local), records=records)


async def exchange_revocations(call: Call[MonthsRevocations]) -> MonthsRevocations:
    """Stores a peer's revocations of one month and returns a batch that it lacks. Idempotent."""
    database, keys, sent = call.services.database, call.services.keys, call.body
    peer_id = call.principal.peer_id or ""
    if sent.records:
        await database.write(_take, keys, peer_id, sent, call.now)
    return await database.read(_offer, keys, peer_id, sent.month, sent.ids)


async def compare_revocations(call: Call[RevocationDigests]) -> RevocationDigests:
    """Returns our monthly revocation digests. A match ends a restore's wait for this peer."""
    database, peer_id = call.services.database, call.principal.peer_id or ""
    digests = await database.read(store.all_digests, peer_id)
    if digests == call.body.months:
        await database.write(restore_waits.record_answer, peer_id, call.now)
    return RevocationDigests(months=digests)


async def _exchange_month(link: Link, month: str, _digest: str = "") -> None:
    database, keys, remote_ids = link.services.database, link.services.keys, None
    for _ in range(MAX_MONTHLY // BATCH + 2):
        offer = await database.read(_offer, keys, link.peer.id, month, remote_ids)
        if offer.ids == remote_ids:
            return
        answer = await link.post(PATH, offer, MonthsRevocations)
        await database.write(_take, keys, link.peer.id, answer, link.services.clock())
        remote_ids = answer.ids


async def exchange_all(link: Link) -> bool:
    """Synchronises all revocations with a peer. Returns True if they were already in sync."""
    local = await link.services.database.read(store.all_digests, link.peer.id)
    remote = await link.post(f"{PATH}/digests", RevocationDigests(months=local), RevocationDigests)
    for month in sorted({month for month, _ in local.items() ^ remote.months.items()}):
        await _exchange_month(link, month)
    return local == remote.months


REVOCATIONS = Replica(
    "access_revocation",
    "polls",
    below=query(store.digests),
    above=query(store.digests),
    send=_exchange_month,
    fetch=_exchange_month,
    subjects=Subjects(store.months, store.months, created_above=True),
    receivers=peers.committees_above,
)
