"""The digest of the dispatches that passed between us and a peer, which both compare often."""

from collections.abc import Collection

from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatches

PREFIX = "dispatch_digest/"  # of a key in the key-value store; the peer's id follows
STORED_FROM = 1000  # dispatches; the digest of fewer is computed each time


async def dispatch_digest(
    services: CoreServices, peer_id: str, without: Collection[str] = ()
) -> str:
    """Of all ids except those of these kinds.

    Dispatches are only ever added, so a stored digest holds while their number stays the same.
    """
    key = PREFIX + peer_id

    def read(conn: Connection) -> tuple[str, dict[str, object] | None]:
        count = dispatches.count(conn, peer_id)
        state = {"count": count, "without": sorted(without)}
        if (stored := key_values.get(conn, key)) and state.items() <= stored[0].items():
            return stored[0]["digest"], None
        kinds = dispatches.kinds(conn, peer_id)
        digest = dispatch_envelopes.digest(one for one in kinds if kinds[one] not in without)
        worth_storing = len(kinds) == count >= STORED_FROM
        return digest, {**state, "digest": digest} if worth_storing else None

    digest, new = await services.database.read(read)
    if new:
        await services.database.write(key_values.put, key, new, services.clock())
    return digest
