"""Replicates revocations and restrictions to peers, and reapplies those lost in a restore.

A record is encrypted under its author's master key, so a peer can neither read nor forge it.
Both sides treat a received record in the same way: one that decrypts is our own, and any other
is stored for the peer.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import date, datetime
from itertools import combinations, islice
from typing import get_args

from pydantic import TypeAdapter, ValidationError

from server.base.keys import Keyring, KeysUnusable
from server.base.texts import say
from server.base.times import vietnam_day
from server.federation.cell.register import ROSTERS_PATH, build_roster, last_entries
from server.federation.outbox import Kind, Message, Peer, RetryLater
from server.federation.protocol.register import RostersHeld
from server.federation.protocol.revocations import (
    BATCH,
    MAX_MONTHLY,
    Departures,
    MonthsRevocations,
    RevocationDigests,
)
from server.federation.replication import Link, Replica, query
from server.http.call import Call
from server.ops.recovery import notices, outcomes
from server.ops.recovery.queries import REAPPLY
from server.store import comparisons, key_values
from server.store import revocations as store
from server.store.accounts import people
from server.store.accounts.security_log import write_audit
from server.store.database import Connection
from server.store.federation import peers, restore_waits, restores, routing
from server.store.federation.subjects import Subjects
from server.store.tables.federation import RevocationRow, StateKind

PATH = "/api/peer/revocations"
# A record is padded to one of two sizes, so that its length reveals little.
SHORT_RECORD_BYTES = 256
LONG_RECORD_BYTES = 960
_JSON = TypeAdapter(RevocationRow)
CHECKED = "access_checked/"  # key prefix of a peer id; the value names the preceding comparison
MAX_SUSPENSION_GUESSES = 500  # any 2 of 30 members


def _encrypt(keys: Keyring, row: RevocationRow) -> str:
    plaintext = _JSON.dump_json(row)
    padded_text = plaintext.ljust(
        SHORT_RECORD_BYTES if len(plaintext) <= SHORT_RECORD_BYTES else LONG_RECORD_BYTES
    )
    return keys.encrypt(padded_text, f"revocation/{row.month}/{row.id}").hex()


def _decrypt(keys: Keyring, month: str, record_id: str, ciphertext: str) -> RevocationRow | None:
    """Decrypts a record of revoked access that this installation wrote.

    Returns None if another installation wrote it, or if only a later release knows its kind.
    """
    try:
        plaintext = keys.decrypt(bytes.fromhex(ciphertext), f"revocation/{month}/{record_id}")
        return _JSON.validate_json(plaintext)
    except KeysUnusable, ValidationError:
        return None


def reapply(conn: Connection, lost_records: Iterable[RevocationRow], now: datetime) -> None:
    effects = []
    for row in lost_records:
        if row.kind in get_args(StateKind) and not store.settle_state(conn, row):
            continue
        if outcome := REAPPLY[row.kind](conn, row, now):
            write_audit(conn, now, None, "copy.revoke", notices.describe(conn, [outcome]))
            outcomes.keep(conn, row, outcome, now)
            effects.append(outcome)
    notices.tell_reapplied(conn, now, effects)


def _receive(
    conn: Connection, keys: Keyring, peer_id: str, batch: MonthsRevocations, now: datetime
) -> None:
    lost_records = []
    for record_id, ciphertext in batch.records.items():
        if (row := _decrypt(keys, batch.month, record_id, ciphertext)) is None:
            store.hold(conn, peer_id, batch.month, record_id, ciphertext)
        elif store.add_returned(conn, row) and (full_record := store.whole(conn, row)):
            lost_records.append(full_record)
    reapply(conn, sorted(lost_records, key=lambda row: row.at), now)


def _offer(
    conn: Connection, keys: Keyring, peer_id: str, month: str, remote_ids: Collection[str] | None
) -> MonthsRevocations:
    """Returns a month's revocation ids and a batch of the records the peer is known to lack."""
    local_ids = store.shared_ids(conn, peer_id, month)
    missing_ids = [] if remote_ids is None else sorted(local_ids.difference(remote_ids))[:BATCH]
    records = store.held(conn, peer_id, month, missing_ids)
    records |= {row.id: _encrypt(keys, row) for row in store.own(conn, month, missing_ids)}
    return MonthsRevocations(month=month, ids=sorted(local_ids), records=records)


async def exchange_revocations(call: Call[MonthsRevocations]) -> MonthsRevocations:
    """Stores a peer's revocations of one month and returns a batch that it lacks. Idempotent."""
    database = call.services.database
    keys = call.services.keys
    batch = call.body
    peer_id = call.peer_id
    if batch.records:
        await database.write(_receive, keys, peer_id, batch, call.now)
    return await database.read(_offer, keys, peer_id, batch.month, batch.ids)


async def compare_revocations(call: Call[RevocationDigests]) -> RevocationDigests:
    """Returns monthly hashes of our access revocations, for another installation to compare.

    If they match the caller's, a restored installation stops waiting for the caller's records.
    """
    database = call.services.database
    peer_id = call.peer_id
    digests = await database.read(store.all_digests, peer_id)
    if digests == call.body.months:
        await database.write(restore_waits.record_answer, peer_id, call.now)
        await database.write(outcomes.record_answer, peer_id)
    return RevocationDigests(months=digests)


async def _exchange_month(link: Link, month: str, _digest: str = "") -> None:
    database = link.services.database
    keys = link.services.keys
    remote_ids = None
    for _ in range(MAX_MONTHLY // BATCH + 2):
        offer = await database.read(_offer, keys, link.peer.id, month, remote_ids)
        if offer.ids == remote_ids:
            return
        answer = await link.post(PATH, offer, MonthsRevocations)
        await database.write(_receive, keys, link.peer.id, answer, link.services.clock())
        remote_ids = answer.ids


async def exchange_all(link: Link) -> bool:
    """Synchronises all revocations with a peer. Returns True if they were already in sync."""
    local_digests = await link.services.database.read(store.all_digests, link.peer.id)
    answer = await link.post(
        f"{PATH}/digests", RevocationDigests(months=local_digests), RevocationDigests
    )
    for month in sorted({month for month, _ in local_digests.items() ^ answer.months.items()}):
        await _exchange_month(link, month)
    return local_digests == answer.months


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


def access_check_kind(link_to: Callable[[Peer], Link]) -> Kind[str]:
    """Defines the outgoing message that resyncs access revocations after a restore."""
    return Kind(
        "access_check",
        _pending_checks,
        lambda peer, restart: _check(link_to(peer), restart),
        receivers=peers.committees_above,
    )


def _pending_checks(conn: Connection, peer: Peer) -> Sequence[Message[str]]:
    restart = comparisons.last_restart(conn, peer.id)
    entry = key_values.get(conn, CHECKED + peer.id)
    last_checked_restart = entry[0] if entry else ""
    is_waiting = restore_waits.is_awaited(conn, peer.id) or restore_waits.rosters_wait(
        conn, peer.id
    )
    if is_waiting or restart != last_checked_restart:
        return [Message("", restart)]
    return []


async def _check(link: Link, restart: str) -> None:
    services = link.services
    peer_id = link.peer.id
    # The first exchange may find differences and repair them. The second must then find none.
    if not (await exchange_all(link) or await exchange_all(link)):
        raise RetryLater(say("recovery.revocations_differ"))
    if await services.database.read(restore_waits.rosters_wait, peer_id):
        await _follow_register(link)

    def finish(conn: Connection) -> None:
        restore_waits.record_answer(conn, peer_id, services.clock())
        outcomes.record_answer(conn, peer_id)
        restore_waits.release_rosters(conn, peer_id)
        key_values.put(conn, CHECKED + peer_id, restart, services.clock())

    await services.database.write(finish)


async def _follow_register(link: Link) -> None:
    """After a restore, takes departures and suspensions from the committee's roster.

    A backup of an older release has records of neither.
    """
    database = link.services.database
    now = link.services.clock()
    register = await link.get(ROSTERS_PATH, RostersHeld)
    for cell_id in await database.read(routing.cells_of_committee, link.peer.id, vietnam_day(now)):
        roster = register.cells.get(cell_id)
        entry_counts = await database.read(last_entries, link.peer.id, cell_id)
        if roster is None or roster.entries <= entry_counts.get(link.peer.id, 0):
            continue
        departures = await link.get(f"{ROSTERS_PATH}/{cell_id}/departures", Departures)
        await database.write(_depart, cell_id, departures.members, now)
        if suspended_ids := await database.read(_guess_suspensions, cell_id, roster.digest):
            await database.write(_suspend, suspended_ids, now)


def _members_in_backup(conn: Connection, cell_id: str) -> set[str]:
    """Returns the ids of the cell's current members, except those added since the restore."""
    own_restores = restores.own(conn)
    members = people.current_members(conn, cell_id)
    if not own_restores:
        return {row.id for row in members}
    return {row.id for row in members if row.created_at < own_restores[-1].restored_at}


def _guess_suspensions(conn: Connection, cell_id: str, digest: str) -> Sequence[str]:
    """Finds unrecorded suspensions, by trying members until the roster's hash equals `digest`."""
    roster = build_roster(conn, cell_id)
    ids = _members_in_backup(conn, cell_id)
    members = [row for row in roster.members if row.id in ids]
    suspended_variants = {
        row.id: row.model_copy(
            update={"standing": row.standing.model_copy(update={"suspended": True})}
        )
        for row in members
        if not store.history(conn, "suspended", row.id)
    }
    guesses = (
        subset
        for n in range(len(suspended_variants) + 1)
        for subset in combinations(suspended_variants, n)
    )
    for guess in islice(guesses, MAX_SUSPENSION_GUESSES):
        trial_members = [suspended_variants[row.id] if row.id in guess else row for row in members]
        if roster.model_copy(update={"members": trial_members}).digest == digest:
            return guess
    return ()


def _suspend(conn: Connection, member_ids: Sequence[str], now: datetime) -> None:
    for member_id in member_ids:
        people.change_member(conn, member_id, {"suspended": True}, vietnam_day(now))
        people.record_suspensions(conn, member_id, ["suspended"], now)
    reapply(conn, [store.history(conn, "suspended", id_)[-1] for id_ in member_ids], now)


def _depart(conn: Connection, cell_id: str, departure_days: dict[str, date], now: datetime) -> None:
    lost_records = [
        store.record(conn, "member", member_id, now, day=str(departure_days[member_id]))
        for member_id in sorted(departure_days.keys() & _members_in_backup(conn, cell_id))
    ]
    reapply(conn, lost_records, now)
