"""Request signing between installations, with replay protection.

A signature is valid for one receiver, for a short time, and only once.
"""

import hashlib
import hmac
import secrets
from datetime import datetime, timedelta

from starlette.requests import Request

from server.base.errors import NotSignedIn
from server.base.keys import Keyring
from server.http.rate_limits import RateLimiter
from server.http.routing import Route, Who
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, peer_releases, peers
from server.store.tables.federation import PeerRow
from voting.errors import VotingError
from voting.signing import PublicKey

SKEW = timedelta(minutes=5)


def signed_headers(
    keys: Keyring, receiver: str, method: str, path: str, body: bytes, now: datetime
) -> dict[str, str]:
    """Returns the headers that sign a request to `receiver`. `path` includes the query."""
    time = now.isoformat()
    nonce = secrets.token_hex(16)
    return {
        "X-Peer": keys.installation_id,
        "X-Receiver": receiver,
        "X-Key-Id": keys.seal.key_id,
        "X-Time": time,
        "X-Nonce": nonce,
        "X-Body": hashlib.sha256(body).hexdigest(),
        "X-Signature": keys.seal.sign(
            _statement(receiver, method, path, time, nonce, hashlib.sha256(body).hexdigest())
        ),
    }


async def authenticate_peer(
    core: CoreServices, rates: RateLimiter, request: Request, route: Route, now: datetime
) -> Principal:
    """Returns the paired installation that signed a request. Raises NotSignedIn or TooMany.

    The request body is not read before the sender is authenticated.
    """
    headers = request.headers
    row, must_upgrade = await core.database.read(_read_sender, headers.get("x-peer", ""), route)
    if row is None or row.key_id != headers.get("x-key-id"):
        raise NotSignedIn("peer_unknown")
    if row.confirmed_at is None:
        raise NotSignedIn("peer_removed" if row.removed_at else "peer_unknown")
    # One installation may hold keys of many; what was signed for another must not count here.
    receiver = core.keys.installation_id
    if headers.get("x-receiver") != receiver:
        raise NotSignedIn("peer_receiver")
    time = headers.get("x-time", "")
    nonce = headers.get("x-nonce", "")
    try:
        key = PublicKey.from_text(row.spki)
        sent_at = datetime.fromisoformat(time)
    except ValueError, VotingError:
        raise NotSignedIn("peer_signature") from None
    # Not request.url, which would cut a path at an escaped "#" or "?".
    query = request.scope["query_string"].decode("latin-1")
    path = request.scope["path"] + (f"?{query}" if query else "")
    digest = headers.get("x-body", "")
    statement = _statement(receiver, request.method, path, time, nonce, digest)
    if not 16 <= len(nonce) <= 64 or not key.verify(statement, headers.get("x-signature", "")):
        raise NotSignedIn("peer_signature")
    if sent_at.tzinfo is None or abs(now - sent_at) > SKEW:
        raise NotSignedIn("peer_time")
    rates.require(row.id, route.rate)  # before anything is written
    first = await core.database.write(peer_keys.remember_nonce, row.id, nonce, now)
    if not first:
        raise NotSignedIn("peer_replayed")
    return Principal("peer", peer_id=row.id, peer_kind=row.kind, must_upgrade=must_upgrade)


def _read_sender(conn: Connection, peer_id: str, route: Route) -> tuple[PeerRow | None, bool]:
    """Returns a peer, and whether its release is too old for the route.

    Its running sessions are still served, because a countersignature cannot be added later.
    """
    row = peers.peer_by_id(conn, peer_id)
    if row is None or route.urgent or route.any_release or route.who is Who.OWN_COMMITTEE:
        return row, False
    return row, peer_releases.is_too_old(conn, peer_id)


async def forget_old_nonces(core: CoreServices) -> None:
    """Deletes nonces so old that a replayed request would fail the time check anyway."""
    await core.database.write(peer_keys.forget_nonces, core.clock() - 3 * SKEW)


async def require_signed_body(request: Request) -> None:
    """Raises NotSignedIn unless the request body has the hash that was signed."""
    digest = hashlib.sha256(await request.body()).hexdigest()
    if not hmac.compare_digest(digest.encode(), request.headers.get("x-body", "").encode()):
        raise NotSignedIn("peer_signature")


def _statement(
    receiver: str, method: str, path: str, time: str, nonce: str, digest: str
) -> dict[str, str]:
    """Builds the statement that a peer signs; `digest` is the request body's hex SHA-256."""
    return {
        "purpose": "peer-request",
        "receiver": receiver,
        "method": method,
        "path": path,
        "time": time,
        "nonce": nonce,
        "body": digest,
    }
