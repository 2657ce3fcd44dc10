"""Compares with the committee which secret votes it allows, and which ballots it has.

A ruling that only the cell has entered so raises an alarm before any session depends on it.
"""

from datetime import timedelta

from server.base.model import Done
from server.base.times import VIETNAM
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol import boxes as m
from server.federation.protocol.client import PeerClient, PeerRefused
from server.store import key_values
from server.store.accounts.rulings import rules_on
from server.store.boxes import ballots
from server.store.core import CoreServices

INTERVAL = timedelta(minutes=15)
RULING_MISSING = "ruling_missing"  # the flag, and the alarm that it raises


def box_status_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    async def compare(to: Peer) -> None:
        database, now = services.database, services.clock()
        ours = m.allowed_kinds(await database.read(rules_on, now.astimezone(VIETNAM).date()))
        voted = await database.read(ballots.sessions)
        theirs = m.TrusteeStatus(allowed=[], ballots={}, wanted_since=now)
        try:
            if ours or voted:
                theirs = await client.get(address(to), "/api/peer/boxes", m.TrusteeStatus)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
        missing = not set(ours) <= set(theirs.allowed)
        await database.write(key_values.set_flag, RULING_MISSING, missing, now)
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
