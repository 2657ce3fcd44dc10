"""An installation tells its committees its address, and their administrators confirm a new one.

The request is signed, but nothing is sent to a new address before a person has agreed: whoever
holds a cell's key must not be able to point the committee's server at any host.
"""

from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.peers.pairing import validate_peer_url
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import OwnAddress
from server.store import key_values
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers

PATH = "/api/peer/address"
INTERVAL = timedelta(hours=1)  # it is also sent at each start
PREFIX = "address/"  # of a key; the peer's id follows. The value has `url` and `answered`


def address_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    async def send(committee: Peer) -> None:
        with suppress(BadInput):  # no peer would accept this address
            own = OwnAddress(url=validate_peer_url(services.config.public_url))
            await client.post_model(address(committee), PATH, own, Done)

    return replace(poll("address", send, INTERVAL), receivers=peers.committees_above)


def record_announcement(conn: Connection, peer_id: str, url: str, now: datetime) -> None:
    """Stores the address that a peer names. One that was already answered is not asked again."""
    peer = peers.lock_peer(conn, peer_id)
    stored = key_values.get(conn, PREFIX + peer_id)
    if peer is None or (stored and stored[0]["url"] == url):
        return
    answered = url.lower() == peer.url.lower()
    key_values.put(conn, PREFIX + peer_id, {"url": url, "answered": answered}, now)


def proposed(conn: Connection) -> dict[str, str]:
    """Returns the new addresses that await an administrator, by the peer's id."""
    announced = key_values.with_prefix(conn, PREFIX)
    return {peer_id: value["url"] for peer_id, value in announced.items() if not value["answered"]}


def names_of_moved_peers(conn: Connection) -> tuple[str, ...]:
    moved = (peers.peer_by_id(conn, peer_id) for peer_id in proposed(conn))
    return tuple(sorted(peer.name for peer in moved if peer and not peer.removed_at))


def mark_answered(conn: Connection, peer_id: str, url: str, now: datetime) -> None:
    """Ends the proposal of this address. Another one that has come meanwhile still waits."""
    if proposed(conn).get(peer_id) == url:
        key_values.put(conn, PREFIX + peer_id, {"url": url, "answered": True}, now)


def refuse(conn: Connection, actor: Actor, peer_id: str, url: str) -> None:
    """Keeps the peer's present address instead of `url`. Raises NotFound."""
    peer = peers.lock_peer(conn, peer_id)
    if peer is None:
        raise NotFound
    mark_answered(conn, peer_id, url, actor.now)
    actor.audit(conn, "peer.move.refuse", f"{peer.name}: {url}")
