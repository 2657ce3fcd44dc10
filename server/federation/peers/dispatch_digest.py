"""The digest that peers use to compare their signed messages, and the limit on replies."""

from collections.abc import Collection

from server.base.errors import Conflict
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatches

PREFIX = "dispatch_digest/"  # of a key in the key-value store; the peer's id follows
STORED_FROM = 1000  # dispatches; the digest of fewer is computed each time
MAX_REPLIES = 20  # of one kind to one dispatch


async def dispatch_digest(
    services: CoreServices, peer_id: str, without: Collection[str] = ()
) -> str:
    """Hashes the ids of the signed messages exchanged with a peer, except kinds in `without`.

    Messages are only ever added, so a cached digest holds while their number stays the same.
    """
    key = PREFIX + peer_id

    def read(conn: Connection) -> tuple[str, dict[str, object] | None]:
        count = dispatches.count(conn, peer_id)
        state = {"count": count, "without": sorted(without)}
        if (stored := key_values.get(conn, key)) and state.items() <= stored[0].items():
            return stored[0]["digest"], None
        kinds = dispatches.kinds(conn, peer_id)
        digest = dispatch_envelopes.digest(name for name in kinds if kinds[name] not in without)
        worth_storing = len(kinds) == count >= STORED_FROM
        return digest, {**state, "digest": digest} if worth_storing else None

    digest, new = await services.database.read(read)
    if new:
        await services.database.write(key_values.put, key, new, services.clock())
    return digest


def require_reply_quota(conn: Connection, about: str, kind: str) -> None:
    if len(dispatches.find(conn, about=about, kind=kind)) >= MAX_REPLIES:
        raise Conflict("dispatch_answers", most=MAX_REPLIES)
