"""Holds the signed head of the committee's access log of each reported session.

The cell presents them regularly, so the committee notices if its database has lost entries.
"""

from datetime import timedelta

from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.recovery_models import (
    MAX_HEADS,
    AccessHead,
    HeldAccessHeads,
    NewAccessHeads,
)
from server.store.accounts import access_heads as store
from server.store.core import CoreServices
from server.store.federation import holdings
from voting.signing import PublicKey

PATH = "/api/peer/access-heads"
INTERVAL = timedelta(minutes=15)


def access_heads_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    async def exchange(to: Peer) -> None:
        database, key = services.database, PublicKey.from_text(to.spki)
        reports = await database.read(holdings.acknowledged, to.id)
        sessions = sorted({report.session_id for report in reports})
        for start in range(0, len(sessions), MAX_HEADS):
            held = await database.read(store.held_heads, sessions[start : start + MAX_HEADS])
            heads = {
                one: AccessHead.model_validate_json(held[one]) if one in held else None
                for one in sessions[start : start + MAX_HEADS]
            }
            try:
                new = await client.post_model(
                    address(to), PATH, HeldAccessHeads(heads=heads), NewAccessHeads
                )
            except PeerRefused as refusal:
                if refusal.is_unknown_route:
                    return
                raise
            signed = {
                one: head.model_dump_json()
                for one, head in new.heads.items()
                if one in heads and key.verify(head.statement(one), head.signature)
            }
            if signed:
                await database.write(store.hold_heads, signed)

    return poll("access_heads", exchange, INTERVAL)
