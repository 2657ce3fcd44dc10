"""Compares with the committee which secret votes it allows, and which ballots it has.

A ruling that only the cell has entered so raises an alarm before any session depends on it.
"""

from datetime import date, datetime, timedelta
from functools import cache

from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.cell.tree import sync_tree
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol import boxes as m
from server.federation.protocol.client import PeerClient, PeerRefused
from server.store import key_values
from server.store.accounts.rulings import RuleBook
from server.store.bodies.tree import placements_on
from server.store.boxes import ballots
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import routing

INTERVAL = timedelta(minutes=15)
RULING_MISSING = "ruling_missing"  # the flag, and the alarm that it raises


def box_status_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    lacking: set[str] = set()  # the committees that allow less than we do

    async def compare(to: Peer) -> None:
        database, now = services.database, services.clock()
        ours = await database.read(_allowed, to.id, vietnam_day(now))
        voted = await database.read(_voted, to.id, vietnam_day(now))
        theirs = m.TrusteeStatus(allowed=[], ballots={}, wanted_since=now)
        try:
            if ours or voted:
                theirs = await client.get(address(to), "/api/peer/boxes", m.TrusteeStatus)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
        if _is_lacking(ours, theirs):  # it may have withdrawn a binding ruling a moment ago
            await sync_tree(services, client, to)
            ours = await database.read(_allowed, to.id, vietnam_day(now))
        (lacking.add if _is_lacking(ours, theirs) else lacking.discard)(to.id)
        await database.write(key_values.set_flag, RULING_MISSING, bool(lacking), now)
        for session_id, held in theirs.ballots.items():
            if session_id in voted and voted[session_id] > theirs.wanted_since:
                await send_again(to, session_id, held)

    async def send_again(to: Peer, session_id: str, held: int) -> None:
        if held < await services.database.read(ballots.count_of_session, session_id):
            texts = await services.database.read(ballots.of_session, session_id)
            for batch in m.batches(texts.values()):
                body = m.SentBallots(session_id=session_id, ballots=batch)
                await client.post_model(address(to), "/api/peer/boxes", body, Done)

    return poll("secret_ballots", compare, INTERVAL)


def _allowed(conn: Connection, peer_id: str, today: date) -> dict[str, set[str]]:
    """The kinds of decision for each of that committee's cells that may vote on any."""
    book, placements = RuleBook(conn), placements_on(conn, today)
    kinds = cache(lambda body_id: set(m.allowed_kinds(book.of_body(body_id, today))))
    cells = routing.cells_of_committee(conn, peer_id, today)
    return {one: its for one in cells if (its := kinds(placements.body_of(("", one))))}


def _is_lacking(ours: dict[str, set[str]], theirs: m.TrusteeStatus) -> bool:
    return any(
        kinds.difference(theirs.allowed_by_cell.get(cell_id, theirs.allowed))
        for cell_id, kinds in ours.items()
    )


def _voted(conn: Connection, peer_id: str, today: date) -> dict[str, datetime]:
    """That committee's sessions with counted ballots, each with the time of its last one."""
    voted = ballots.sessions(conn)
    committees = routing.committees_of_sessions(conn, voted, today)
    return {one: voted[one] for one, committee in committees.items() if committee.id == peer_id}
