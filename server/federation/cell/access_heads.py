"""Keeps at the cell the signed latest hash of the committee's log of who read each report.

The cell sends back a hash that differs, so the committee notices if it has lost entries.
"""

from server.accounts.access import queries as access_log
from server.federation.protocol.recovery_models import (
    MAX_HEADS,
    AccessHead,
    HeldAccessHeads,
    NewAccessHeads,
)
from server.federation.queries import holdings
from server.federation.replication import Inventory, Link, OlderPeers, Replica, query
from server.store.federation import subjects
from voting.signing import PublicKey

PATH = "/api/peer/access-heads"


async def _exchange(link: Link, sessions: list[str]) -> None:
    database = link.services.database
    key = PublicKey.from_text(link.peer.spki)
    held = await database.read(access_log.held_heads, sessions)
    heads = {
        session_id: AccessHead.model_validate_json(held[session_id]) if session_id in held else None
        for session_id in sessions
    }
    new = await link.post(PATH, HeldAccessHeads(heads=heads), NewAccessHeads)
    signed = {
        session_id: head.model_dump_json()
        for session_id, head in new.heads.items()
        if session_id in heads and key.verify(head.statement(session_id), head.signature)
    }
    if signed:
        await database.write(access_log.hold_heads, signed)


async def _exchange_one(link: Link, session_id: str, _head: str) -> None:
    await _exchange(link, [session_id])


async def _exchange_all(link: Link) -> Inventory:
    """Exchanges every reported session's access log hash with a committee on an older release."""
    sessions = list(await link.services.database.read(subjects.reported_sessions, link.peer.id))
    for start in range(0, len(sessions), MAX_HEADS):
        await _exchange(link, sessions[start : start + MAX_HEADS])
    return {}


ACCESS_HEADS = Replica(
    "access_heads",
    "documents",
    query(holdings.held_access_heads),
    query(holdings.last_access_entries),
    send=_exchange_one,
    fetch=_exchange_one,
    older=OlderPeers(_exchange_all),
)
