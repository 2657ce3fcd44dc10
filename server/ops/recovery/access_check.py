"""The outbox kind that re-synchronises access revocations after a restore of either side."""

from collections.abc import Callable, Sequence
from datetime import date, datetime
from itertools import combinations, islice

from server.base.texts import say
from server.base.times import vietnam_day
from server.federation.cell.formats import exchange_formats
from server.federation.cell.register import ROSTERS_PATH, build_roster, last_entries
from server.federation.outbox import Kind, Message, Peer, RetryLater
from server.federation.protocol.formats import ACCESS_REVOCATIONS, REGISTER
from server.federation.protocol.register import RostersHeld
from server.federation.protocol.revocations import Departures
from server.federation.replication import Link
from server.ops.recovery.revocations import exchange_all, reapply
from server.store import comparisons, key_values, revocations
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import peers, restore_waits, restores, routing

CHECKED = "access_checked/"  # and a peer's id; the value names the comparison that it followed
MAX_GUESSES = 5000  # rosters: any 3 departures from 30 members, or 2 from 99


def access_check_kind(link_to: Callable[[Peer], Link]) -> Kind[str]:
    """Returns the outbox kind that re-synchronises revocations after either side is restored."""
    return Kind(
        "access_check",
        _pending,
        lambda peer, restart: _check(link_to(peer), restart),
        receivers=peers.committees_above,
    )


def _pending(conn: Connection, peer: Peer) -> Sequence[Message[str]]:
    restart = comparisons.last_restart(conn, peer.id)
    checked = key_values.get(conn, CHECKED + peer.id)
    waits = restore_waits.is_awaited(conn, peer.id) or restore_waits.rosters_wait(conn, peer.id)
    return [Message("", restart)] if waits or restart != (checked[0] if checked else "") else []


async def _check(link: Link, restart: str) -> None:
    services, peer_id = link.services, link.peer.id
    formats = await exchange_formats(services, link.client, link.peer)
    is_current = not formats.lacks(ACCESS_REVOCATIONS)
    if is_current and not (await exchange_all(link) or await exchange_all(link)):
        raise RetryLater(say("recovery.revocations_differ"))
    restored = await services.database.read(restore_waits.rosters_wait, peer_id)
    if restored and not formats.lacks(REGISTER):
        await _follow_register(link, lists_departures=is_current)

    def finish(conn: Connection) -> None:
        restore_waits.record_answer(conn, peer_id, services.clock())
        restore_waits.release_rosters(conn, peer_id)
        key_values.put(conn, CHECKED + peer_id, restart, services.clock())

    await services.database.write(finish)


async def _follow_register(link: Link, *, lists_departures: bool) -> None:
    """Reapplies departures from the committee's register that an older release did not record."""
    database, now = link.services.database, link.services.clock()
    registered = await link.get(ROSTERS_PATH, RostersHeld)
    for cell_id in await database.read(routing.cells_of_committee, link.peer.id, vietnam_day(now)):
        roster = registered.cells.get(cell_id)
        known = await database.read(last_entries, link.peer.id, cell_id)
        if roster is None or roster.entries <= known.get(link.peer.id, 0):
            continue
        if lists_departures:
            departed = (await link.get(f"{ROSTERS_PATH}/{cell_id}/departures", Departures)).members
        else:
            missing = await database.read(_missing_from, cell_id, roster.digest)
            departed = dict.fromkeys(missing, vietnam_day(now))
        await database.write(_depart, cell_id, departed, now)


def _members_in_backup(conn: Connection, cell_id: str) -> set[str]:
    """Returns the ids of the cell's current members, except those added since the restore."""
    last, members = restores.own(conn)[-1:], people.current_members(conn, cell_id)
    return {row.id for row in members if not last or row.created_at < last[0].restored_at}


def _missing_from(conn: Connection, cell_id: str, digest: str) -> Sequence[str]:
    """Searches for the members whose removal gives this roster digest; 0.3.0 reveals no more."""
    roster, ids = build_roster(conn, cell_id), _members_in_backup(conn, cell_id)
    guesses = (left for count in range(len(ids)) for left in combinations(sorted(ids), count))
    for left in islice(guesses, MAX_GUESSES):
        staying = [row for row in roster.members if row.id in ids and row.id not in left]
        if roster.model_copy(update={"members": staying}).digest == digest:
            return left
    return ()


def _depart(conn: Connection, cell_id: str, left: dict[str, date], now: datetime) -> None:
    lost = [
        revocations.record(conn, "member", member_id, now, day=str(left[member_id]))
        for member_id in sorted(left.keys() & _members_in_backup(conn, cell_id))
    ]
    reapply(conn, lost, now)
