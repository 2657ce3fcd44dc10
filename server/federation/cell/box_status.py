"""Compares with the committee which secret votes it allows, and which ballots it has.

A ruling that only the cell has entered so raises an alarm before any session depends on it.
"""

from datetime import date, datetime, timedelta

from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol import boxes as m
from server.federation.protocol.client import PeerClient, PeerRefused
from server.store import key_values
from server.store.accounts.rulings import rules_on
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
        ours = m.allowed_kinds(await database.read(rules_on, vietnam_day(now)))
        voted = await database.read(_voted, to.id, vietnam_day(now))
        theirs = m.TrusteeStatus(allowed=[], ballots={}, wanted_since=now)
        try:
            if ours or voted:
                theirs = await client.get(address(to), "/api/peer/boxes", m.TrusteeStatus)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
        (lacking.discard if set(ours) <= set(theirs.allowed) else lacking.add)(to.id)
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


def _voted(conn: Connection, peer_id: str, today: date) -> dict[str, datetime]:
    """That committee's sessions with counted ballots, each with the time of its last one."""
    voted = ballots.sessions(conn)
    committees = routing.committees_of_sessions(conn, voted, today)
    return {one: voted[one] for one, committee in committees.items() if committee.id == peer_id}
