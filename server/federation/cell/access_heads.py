"""Keeps at the cell the signed latest hash of the committee's log of who read each report.

The cell sends back a hash that differs, so the committee notices if it has lost entries.
"""

from server.accounts.access import queries as access_log
from server.federation.protocol.recovery_models import (
    AccessHead,
    HeldAccessHeads,
    NewAccessHeads,
)
from server.federation.queries import holdings
from server.federation.replication import Link, Replica, query
from voting.signing import PublicKey

PATH = "/api/peer/access-heads"


async def _exchange(link: Link, session_id: str, _head: str) -> None:
    database = link.services.database
    key = PublicKey.from_text(link.peer.spki)
    held = await database.read(access_log.held_heads, [session_id])
    ours = AccessHead.model_validate_json(held[session_id]) if held else None
    answer = await link.post(PATH, HeldAccessHeads(heads={session_id: ours}), NewAccessHeads)
    new = answer.heads.get(session_id)
    if new and key.verify(new.statement(session_id), new.signature):
        await database.write(access_log.hold_heads, {session_id: new.model_dump_json()})


ACCESS_HEADS = Replica(
    "access_heads",
    "documents",
    query(holdings.held_access_heads),
    query(holdings.last_access_entries),
    send=_exchange,
    fetch=_exchange,
)
