"""Keeps each installation's revocations at its peers, and applies those that come back.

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
from server.store import revocations as store
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import peers, restore_waits
from server.store.federation.subjects import Subjects
from server.store.ops.reapplying import REAPPLY
from server.store.revocations import RevocationRow

PATH = "/api/peer/revocations"
PADDED = 256  # bytes, so that a record's length does not tell its kind
_JSON = TypeAdapter(RevocationRow)


def _encrypt(keys: Keyring, row: RevocationRow) -> str:
    plain = _JSON.dump_json(row).ljust(PADDED)
    return keys.encrypt(plain, f"revocation/{row.month}/{row.id}").hex()


def _decrypt(keys: Keyring, month: str, record_id: str, encrypted: str) -> RevocationRow | None:
    """None for a peer's record, and for ours of a kind that only a later release knows."""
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
    conn: Connection, keys: Keyring, peer_id: str, month: str, theirs: Collection[str] | None
) -> MonthsRevocations:
    """Without records until we know which ids the peer holds."""
    ours = store.shared_ids(conn, peer_id, month)
    lacking = [] if theirs is None else sorted(ours.difference(theirs))[:BATCH]
    records = store.held(conn, peer_id, month, lacking)
    records |= {row.id: _encrypt(keys, row) for row in store.own(conn, month, lacking)}
    return MonthsRevocations(month=month, ids=sorted(ours), records=records)


async def exchange_revocations(call: Call[MonthsRevocations]) -> MonthsRevocations:
    """Takes the caller's records of one month, and returns some that it lacks. Idempotent."""
    database, keys, sent = call.services.database, call.services.keys, call.body
    peer_id = call.principal.peer_id or ""
    if sent.records:
        await database.write(_take, keys, peer_id, sent, call.now)
    return await database.read(_offer, keys, peer_id, sent.month, sent.ids)


async def compare_revocations(call: Call[RevocationDigests]) -> RevocationDigests:
    """Equal digests tell a restored committee that the caller has nothing more to return."""
    database, peer_id = call.services.database, call.principal.peer_id or ""
    ours = await database.read(store.all_digests, peer_id)
    if ours == call.body.months:
        await database.write(restore_waits.record_answer, peer_id, call.now)
    return RevocationDigests(months=ours)


async def _exchange_month(link: Link, month: str, _digest: str = "") -> None:
    database, keys, theirs = link.services.database, link.services.keys, None
    for _ in range(MAX_MONTHLY // BATCH + 2):
        offer = await database.read(_offer, keys, link.peer.id, month, theirs)
        if offer.ids == theirs:
            return
        answer = await link.post(PATH, offer, MonthsRevocations)
        await database.write(_take, keys, link.peer.id, answer, link.services.clock())
        theirs = answer.ids


async def exchange_all(link: Link) -> bool:
    """Returns whether both sides held the same already."""
    ours = await link.services.database.read(store.all_digests, link.peer.id)
    theirs = await link.post(f"{PATH}/digests", RevocationDigests(months=ours), RevocationDigests)
    for month in sorted({month for month, _ in ours.items() ^ theirs.months.items()}):
        await _exchange_month(link, month)
    return ours == theirs.months


REVOCATIONS = Replica(
    "access_revocation",
    below=query(store.digests),
    above=query(store.digests),
    send=_exchange_month,
    fetch=_exchange_month,
    subjects=Subjects(store.months, store.months, created_above=True),
    receivers=peers.committees_above,
)
