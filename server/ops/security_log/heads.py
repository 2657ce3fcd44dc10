"""Paired installations hold each other's signed head of the security log, as for access logs.

That shows a log which was rolled back, or rewritten by somebody who has the keys.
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
from server.federation.protocol.client import PeerClient, PeerRefused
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


async def _exchange(services: CoreServices, client: PeerClient, to: Peer) -> None:
    """Shows what we hold. A second request, if either log has grown, hands over the new heads."""
    ours = SecurityLogHeads(held=await services.database.read(_held, to.id))
    for _ in range(2):
        try:
            theirs = await client.post_model(address(to), PATH, ours, SecurityLogHeads)
        except PeerRefused as refusal:
            if refusal.is_unknown_route:
                return
            raise
        ours = await services.database.write(answer, services.keys, to.id, theirs, services.clock())
        if not (ours.own or theirs.own):
            return


async def exchange_heads(call: Call[SecurityLogHeads]) -> SecurityLogHeads:
    services = call.services
    peer_id = call.peer_id
    return await services.database.write(answer, services.keys, peer_id, call.body, call.now)


def _held(conn: Connection, peer_id: str) -> AccessHead | None:
    stored = key_values.get(conn, HELD + peer_id)
    return AccessHead.model_validate(stored[0]) if stored else None


def answer(
    conn: Connection, keys: Keyring, peer_id: str, theirs: SecurityLogHeads, now: datetime
) -> SecurityLogHeads:
    """Stores the peer's head, checks the one that it holds of us, and offers a newer one."""
    state = chain.lock(conn, keys, now)
    if theirs.own:
        key_values.put(conn, HELD + peer_id, theirs.own.model_dump(), now)
    shown = theirs.held if theirs.held and is_own_head(keys, NAME, theirs.held) else None
    offer = state.seq > 0
    if shown:
        offer = _compare(conn, state, shown, now) and offer and shown.head != state.head
    own = sign_head(keys, NAME, state.seq, state.head, now) if offer else None
    return SecurityLogHeads(held=_held(conn, peer_id), own=own)


def _compare(conn: Connection, state: chain.Chain, shown: AccessHead, now: datetime) -> bool:
    """Logs a head that the log lacks. Returns whether the peer may replace it.

    It may once that entry is chained: removing the entry then contradicts the newer head.
    """
    row = queries.latest(conn, seq=shown.seq)
    signed_at = from_text(shown.at)
    if shown.head == (row.hash if row else state.base_hash):
        key_values.put(conn, WITNESSED, {"seq": shown.seq}, now)
        return True
    if shown.seq <= state.expired and now - signed_at > timedelta(days=MIN_SECURITY_LOG_DAYS):
        return True
    known = (*restores.own(conn), *restores.own(conn, restores.TAKEOVERS))
    if restore := next((each for each in known if each.covers(signed_at)), None):
        subject = say("security_log.restored", at=hour_vi(restore.backup_at))
        return chain.log_once(conn, chain.RESTORED, subject, now)
    subject = say("security_log.fault.head", seq=shown.seq, at=hour_vi(signed_at))
    return chain.log_once(conn, chain.FAULT, subject, now)
