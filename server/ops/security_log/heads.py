"""Exchanges signed heads of the security log between paired installations, as for access logs.

The peer's copy of our head reveals a log that was rolled back, or rewritten by somebody who has
the keys.
"""

from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from server.base.keys import Keyring
from server.base.settings.operations import MIN_SECURITY_LOG_DAYS
from server.base.texts import say
from server.base.times import from_text, hour_vi
from server.federation.committee.access_heads import is_own_head, sign_head
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol.client import PeerClient
from server.federation.protocol.recovery_models import AccessHead
from server.http.call import Call
from server.ops.security_log import chain, queries
from server.ops.security_log.models import SecurityLogHeads
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, restores

PATH = "/api/peer/security-log-heads"
NAME = "security-log"  # stands for the session in a head's statement; no session has this id
HELD = "security_log/held/"  # key prefix; a peer's id follows
WITNESSED = "security_log/witnessed"  # key: the last head that a peer showed, and the log had
INTERVAL = timedelta(minutes=5)


def heads_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    kind = poll("security_log", partial(_exchange, services, client), INTERVAL)
    return replace(kind, receivers=peers.committees_above)


async def _exchange(services: CoreServices, client: PeerClient, peer: Peer) -> None:
    """Sends the peer the head of its log that we store, and checks the head that it has of ours.

    If either log has grown, a second request hands over the new heads.
    """
    request = SecurityLogHeads(held=await services.database.read(_stored_peer_head, peer.id))
    for _ in range(2):
        response = await client.post_model(address(peer), PATH, request, SecurityLogHeads)
        request = await services.database.write(
            answer, services.keys, peer.id, response, services.clock()
        )
        if not (request.own or response.own):
            return


async def exchange_heads(call: Call[SecurityLogHeads]) -> SecurityLogHeads:
    services = call.services
    peer_id = call.peer_id
    return await services.database.write(answer, services.keys, peer_id, call.body, call.now)


def _stored_peer_head(conn: Connection, peer_id: str) -> AccessHead | None:
    entry = key_values.get(conn, HELD + peer_id)
    return AccessHead.model_validate(entry[0]) if entry else None


def answer(
    conn: Connection, keys: Keyring, peer_id: str, peer_heads: SecurityLogHeads, now: datetime
) -> SecurityLogHeads:
    """Stores the peer's head, checks the one that it holds of us, and offers a newer one."""
    state = chain.lock(conn, keys, now)
    if peer_heads.own:
        key_values.put(conn, HELD + peer_id, peer_heads.own.model_dump(), now)
    offers_new_head = state.seq > 0
    if peer_heads.held and is_own_head(keys, NAME, peer_heads.held):
        may_replace = _compare(conn, state, peer_heads.held, now)
        offers_new_head = offers_new_head and may_replace and peer_heads.held.head != state.head
    new_head = sign_head(keys, NAME, state.seq, state.head, now) if offers_new_head else None
    return SecurityLogHeads(held=_stored_peer_head(conn, peer_id), own=new_head)


def _compare(
    conn: Connection, state: chain.Chain, witnessed_head: AccessHead, now: datetime
) -> bool:
    """Checks the peer's copy of our head, and returns whether the peer may replace that copy.

    If our log lacks that head, an entry about the mismatch is logged. The peer keeps its copy until
    this entry is part of the chain, because removing the entry then contradicts the newer head.
    """
    row = queries.latest(conn, seq=witnessed_head.seq)
    signed_at = from_text(witnessed_head.at)
    if witnessed_head.head == (row.hash if row else state.base_hash):
        key_values.put(conn, WITNESSED, {"seq": witnessed_head.seq}, now)
        return True
    if witnessed_head.seq <= state.expired and now - signed_at > timedelta(
        days=MIN_SECURITY_LOG_DAYS
    ):
        return True
    own_restores = (*restores.own(conn), *restores.own(conn, restores.TAKEOVERS))
    if restore := next((period for period in own_restores if period.covers(signed_at)), None):
        subject = say("security_log.restored", at=hour_vi(restore.backup_at))
        return chain.log_once(conn, chain.RESTORED, subject, now)
    subject = say("security_log.fault.head", seq=witnessed_head.seq, at=hour_vi(signed_at))
    return chain.log_once(conn, chain.FAULT, subject, now)
