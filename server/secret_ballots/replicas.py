"""Checks that cell and committee allow the same secret votes and store the same ballots.

A ruling that only the cell has entered thus raises an alarm before a session needs it.
"""

from datetime import date, timedelta
from functools import cache

from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.cell.tree import sync_tree
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol.client import PeerClient
from server.federation.queries import holdings
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope, query
from server.secret_ballots import protocol
from server.secret_ballots.queries import ballots
from server.store import key_values
from server.store.accounts.rulings import RuleBook
from server.store.bodies.tree import placements_on
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import routing

PATH = "/api/peer/boxes"
RULES_PATH = f"{PATH}?ballots=0"  # or release 0.6.0 counts all ballots
INTERVAL = timedelta(minutes=15)
RULING_MISSING = "ruling_missing"  # the flag, and the alarm that it raises


def box_status_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    lacking: set[str] = set()  # the committees that allow less than we do

    async def compare(to: Peer) -> None:
        database = services.database
        now = services.clock()
        local = await database.read(_allowed_kinds_by_cell, to.id, vietnam_day(now))
        remote = protocol.TrusteeStatus(allowed=[])
        if local:
            remote = await client.get(address(to), RULES_PATH, protocol.TrusteeStatus)
        if _is_lacking(local, remote):  # it may have withdrawn a binding ruling a moment ago
            await sync_tree(services, client, to)
            local = await database.read(_allowed_kinds_by_cell, to.id, vietnam_day(now))
        (lacking.add if _is_lacking(local, remote) else lacking.discard)(to.id)
        await database.write(key_values.set_flag, RULING_MISSING, bool(lacking), now)

    return poll("secret_ballots", compare, INTERVAL)


def _allowed_kinds_by_cell(conn: Connection, peer_id: str, today: date) -> dict[str, set[str]]:
    """Returns, by cell, the kinds of decision for which secret ballots are allowed."""
    book = RuleBook(conn)
    placements = placements_on(conn, today)
    kinds = cache(lambda body_id: set(protocol.allowed_kinds(book.of_body(body_id, today))))
    cells = routing.cells_of_committee(conn, peer_id, today)
    return {id_: allowed for id_ in cells if (allowed := kinds(placements.body_of(("", id_))))}


def _is_lacking(local: dict[str, set[str]], remote: protocol.TrusteeStatus) -> bool:
    return any(
        kinds.difference(remote.allowed_by_cell.get(cell_id, remote.allowed))
        for cell_id, kinds in local.items()
    )


async def _send_ballots(link: Link, session_id: str, _count: str) -> None:
    stored = await link.services.database.read(ballots.of_session, session_id)
    for batch in protocol.batches(stored.values()):
        await link.post(PATH, protocol.SentBallots(session_id=session_id, ballots=batch), Done)


def _held_by_committee(conn: Connection, scope: Scope) -> Held:
    destroyed_subjects = holdings.disposed(conn, scope.subjects, "ballots")
    yield from holdings.for_each_session(destroyed_subjects, holdings.EVERYTHING)
    yield from ballots.counted_ballots(conn, scope.peer_id, scope.subjects)


LOST_BALLOTS = Replica(
    "lost_ballots",
    "documents",
    query(ballots.counted_ballots),
    _held_by_committee,
    send=_send_ballots,
    versioned=True,
)
REPLICAS = [LOST_BALLOTS]
