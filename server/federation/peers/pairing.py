"""Pairing: how two installations exchange keys and come to trust them.

One administrator creates a one-time code and reads it to the other, who enters it with
the address. Each side then holds the other's key, untrusted. Both administrators read
their fingerprints aloud and confirm. Until an administrator here has confirmed, nothing
is accepted from the peer or sent to it.

Of two committees, the one that created the code is the higher.
"""

import base64
import hashlib
import secrets
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import structlog

from server.accounts.identity import access_grants
from server.base.connection_failures import certificate_reason
from server.base.errors import BadInput, Conflict, Forbidden, NotFound, Unavailable
from server.base.keys import Keyring, fingerprint, normalise_typed_code
from server.base.model import Model
from server.config import Config, is_here
from server.federation.peers import hierarchy, key_rotation
from server.federation.protocol import statements
from server.federation.protocol.client import (
    PeerRefused,
    PeerUnavailable,
    parse_response,
    peer_http_client,
    send_bounded_request,
)
from server.federation.protocol.models import CommitteeHello, PeerCard, PeerHello, SeenKeyBody
from server.store.accounts import accounts
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers as store
from voting.errors import VotingError
from voting.signing import PublicKey, from_base64url, to_base64url

CODE_TTL = timedelta(minutes=10)
CODE_BYTES = 10  # 80 bits: 16 letters and digits, in groups of four
log = structlog.get_logger()


def new_code(random: bytes) -> str:
    letters = base64.b32encode(random).decode("ascii")
    return "-".join(letters[i : i + 4] for i in range(0, len(letters), 4))


def code_hash(code: str) -> str:
    """Hashes a pairing code, ignoring spaces, hyphens and letter case."""
    return hashlib.sha256(f"enrolment/{normalise_typed_code(code)}".encode()).hexdigest()


def issue_code(conn: Connection, actor: Actor, body_id: str, expires_at: datetime) -> str:
    """Creates a one-time pairing code, optionally for a body. Raises BadInput or Conflict."""
    name = ""
    if body_id:
        tree = tree_on(conn, actor.today)
        # A lower committee that has lost its keys pairs again for the body that it has.
        serving = tree.bodies[body_id].peer_id if body_id in tree.bodies else ""
        name = hierarchy.require_local_body(tree, body_id, serving).name
    code = new_code(secrets.token_bytes(CODE_BYTES))
    store.put_code(conn, code_hash(code), expires_at, body_id)
    actor.audit(conn, "peer.code", name)
    return code


def build_hello(services: CoreServices, code: str) -> PeerHello:
    """Builds the pairing request: this installation's identity, signed together with the code."""
    config = services.config
    keys = services.keys
    spki = to_base64url(keys.seal.public.spki)
    statement = statements.hello(
        code_hash(code),
        keys.installation_id,
        config.name,
        config.installation_kind,
        config.public_url,
        spki,
    )
    return PeerHello(
        code=code,
        id=keys.installation_id,
        name=config.name,
        kind="committee" if config.installation_kind == "committee" else "cell",
        url=config.public_url,
        spki=spki,
        signature=keys.seal.sign(statement),
    )


def build_card(services: CoreServices, code: str) -> PeerCard:
    """Builds the reply to a pairing request: our signed identity, without the used code."""
    hello = build_hello(services, code)
    return PeerCard(**hello.model_dump(exclude={"code"}))


def verify_card(
    card: PeerHello | PeerCard, code: str, keys: Keyring, refused_kind: str
) -> PublicKey:
    """Verifies a peer's signed identity for this code and returns its key. Raises BadInput."""
    try:
        key = PublicKey.from_text(card.spki)
    except VotingError:
        raise BadInput("peer_key") from None
    statement = statements.hello(
        code_hash(code), card.id, card.name, card.kind, card.url, card.spki
    )
    if not key.verify(statement, card.signature):
        raise BadInput("peer_key")
    if card.id == keys.installation_id or card.kind == refused_kind:
        raise BadInput("peer_kind")
    if len(card.id) > 40 or not card.id.isalnum() or len(card.name) > 200:
        raise BadInput("peer_card")
    validate_peer_url(card.url)
    return key


def validate_peer_url(url: str) -> str:
    """Returns a peer's bare origin, which must be HTTPS unless local. Raises BadInput."""
    url = url.strip().rstrip("/")
    try:
        parts = urlsplit(url)
        port = parts.port
    except ValueError:
        raise BadInput("peer_url") from None
    plain = f"{parts.scheme}://{parts.hostname}" + (f":{port}" if port else "")
    if parts.scheme not in ("http", "https") or not parts.hostname or plain != url.lower():
        raise BadInput("peer_url")
    if parts.scheme == "http" and not is_here(parts.hostname):
        raise BadInput("peer_url_plain")
    return url


async def join(services: CoreServices, actor: Actor, url: str, code: str) -> str:
    """Requests pairing with the installation at `url`, audits that and returns the peer's id."""
    peer_id = await request_pairing(services, url, code, actor.now)
    await services.database.write(actor.audit, "peer.join", url.strip())
    return peer_id


async def request_pairing(services: CoreServices, url: str, code: str, now: datetime) -> str:
    """Pairs with the installation at `url` and stores it as an unconfirmed peer.

    Returns the peer's id. Raises BadInput or Unavailable with advice for the user.
    """
    url = validate_peer_url(url)
    try:
        card = await _present_code(services, url, code)
    except (PeerUnavailable, PeerRefused) as error:
        refusal = (
            explain_unavailable(error, url)
            if isinstance(error, PeerUnavailable)
            else _explain_refusal(error, url, services.config)
        )
        log.warning("enrolment_failed", url=url, reason=str(error), advice=refusal.message)
        raise refusal from None
    own_kind = services.config.installation_kind
    key = verify_card(card, code, services.keys, "cell" if own_kind == "cell" else "")
    place = {"kind": card.kind, "witness": card.kind != own_kind}
    await store_peer(services, card, key, now, place)
    return card.id


async def _present_code(services: CoreServices, url: str, code: str) -> PeerCard:
    """Sends the pairing code to the other installation and returns its signed identity.

    A committee first tries to pair as a subordinate committee. A cells' installation refuses that
    without using up the code; ordinary pairing follows.
    """
    hello = build_hello(services, code)
    if hello.kind == "committee":
        has_lower = await services.database.read(hierarchy.has_peer, "lower_committee")
        request = CommitteeHello(hello=hello, has_lower=has_lower)
        try:
            return await _post(f"{url}/api/peer/enrol/committee", request)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
    return await _post(f"{url}/api/peer/enrol", hello)


async def _post(address: str, body: Model) -> PeerCard:
    kind = {"content-type": "application/json"}
    data = body.model_dump_json().encode()
    async with peer_http_client() as http:
        answer = await send_bounded_request(http, "POST", address, kind, data)
    return parse_response(answer, PeerCard)


def explain_unavailable(error: PeerUnavailable, url: str) -> Unavailable:
    """Returns an error that tells the administrator why `url` is unreachable and what to do."""
    refusal = Unavailable(
        "peer_away", host=urlsplit(url).netloc, cause=error.cause, reason=certificate_reason(error)
    )
    return refusal.with_message(f"peer_away_{error.cause}") if error.cause else refusal


def _explain_refusal(error: PeerRefused, url: str, config: Config) -> BadInput:
    """Converts a pairing refusal to our own error text, since the peer is not trusted yet."""
    if error.code == "peer_code":
        return BadInput("peer_code")
    refusal = BadInput("peer_refused", reason=error.code[:40], own=config.public_url)
    match error.code:
        case "peer_kind" if url.lower() == config.public_url.lower():
            return refusal.with_message("peer_is_self")
        case "peer_kind":
            return refusal.with_message(f"peer_both_{config.installation_kind}")
        case "peer_url" | "peer_url_plain":
            return refusal.with_message("peer_own_url")
        case "peer_key" | "peer_known_otherwise" | "peer_rotation":
            return refusal.with_message(error.code)
        case "peer_cycle" | "peer_other_direction":
            return refusal.with_message(error.code)
    return refusal


async def store_peer(
    services: CoreServices,
    card: PeerHello | PeerCard,
    key: PublicKey,
    now: datetime,
    place: dict[str, Any],
) -> None:
    """Stores a peer. A new key of a confirmed peer is proposed to the administrator.

    `place` has its `kind`, and `witness` or `body_id`. Raises Conflict if that peer's address
    or kind differs, and BadInput if the key is already known.
    """
    values = {
        "id": card.id,
        "name": card.name,
        "url": card.url.rstrip("/"),
        "spki": card.spki,
        "key_id": key.key_id,
        "enrolled_at": now,
        **place,
    }
    await services.database.write(_store_peer, services, values, key)


def _store_peer(
    conn: Connection, services: CoreServices, values: dict[str, Any], key: PublicKey
) -> None:
    peer = store.peer_by_id(conn, values["id"])
    settled = peer and (peer.confirmed_at or peer.removed_at)
    if peer and settled and {peer.kind, values["kind"]} == {"committee", "lower_committee"}:
        raise Conflict("peer_other_direction")
    if not values.get("witness", True):
        hierarchy.require_none_above(conn, values["id"])
    if store.put_peer(conn, values):
        return
    if peer is None or (peer.url, peer.kind) != (values["url"], values["kind"]):
        raise Conflict("peer_known_otherwise")
    key_rotation.propose_peer_key(conn, services, peer, key, values["enrolled_at"])


def confirm(conn: Connection, actor: Actor, peer_id: str, seen: SeenKeyBody) -> None:
    """Trusts the peer, provided that its key has the fingerprint the administrator saw.

    The comparison is needed because anyone who presents our next code can claim the same
    id. Raises NotFound, BadInput or Conflict.
    """
    peer = store.peer_by_id(conn, peer_id)
    if peer is None:
        raise NotFound
    key = fingerprint(from_base64url(peer.spki))
    if normalise_typed_code(seen.fingerprint) != normalise_typed_code(key):
        raise Conflict("peer_changed")
    if peer.confirmed_at is None:
        hierarchy.place_peer(conn, actor, peer, seen.body_id, seen.level)
        store.confirm_peer(conn, peer_id, actor.now)
        access_grants.notify_administrators(
            conn, access_grants.PEER_KEY, actor, peer=peer.name, fingerprint=key
        )
        actor.audit(conn, "peer.confirm", f"{peer.name}: {key}")


def change_peer_url(conn: Connection, actor: Actor, peer_id: str, url: str) -> None:
    """Changes a confirmed peer's address, keeping its key. Raises NotFound or Conflict."""
    peer = store.peer_by_id(conn, peer_id)
    if peer is None:
        raise NotFound
    if peer.confirmed_at is None:
        raise Conflict("peer_not_confirmed")
    store.set_peer_url(conn, peer_id, url, actor.now)
    access_grants.notify_administrators(
        conn, access_grants.PEER_ADDRESS, actor, peer=peer.name, url=url
    )
    actor.audit(conn, "peer.move", f"{peer.name}: {peer.url} → {url}")


def remove(conn: Connection, actor: Actor, peer_id: str, reason: str) -> None:
    """Stops accepting data from a peer until it is confirmed again.

    Its data and keys are kept. A cell cannot remove the committee that countersigns for it. Raises
    NotFound, Conflict or BadInput.
    """
    peer = store.peer_by_id(conn, peer_id)
    if peer is None:
        raise NotFound
    if peer.kind == "committee" and peer.witness:
        raise Conflict("peer_not_removable")
    if not reason:
        raise BadInput("removal_reason")
    if peer.removed_at is None:
        hierarchy.release_body(conn, peer, actor.today)
        store.remove_peer(conn, peer_id, actor.now)
        params = {
            "by": accounts.name_of(conn, actor.account_id),
            "peer": peer.name,
            "reason": reason,
        }
        others = set(accounts.administrator_ids(conn)) - {actor.account_id}
        access_grants.notify_accounts(conn, "others_peer_removed", others, params, actor.now)
        actor.audit(conn, "peer.remove", f"{peer.name}: {reason}")


async def answer_pairing(services: CoreServices, hello: PeerHello, now: datetime) -> PeerCard:
    """Answers a peer's pairing request. The code is used up even if the rest is invalid."""
    body_id = await _use_code(services, hello.code, now)
    key = verify_card(hello, hello.code, services.keys, services.config.installation_kind)
    await store_peer(services, hello, key, now, {"kind": hello.kind, "body_id": body_id})
    return build_card(services, hello.code)


async def answer_lower_committee(
    services: CoreServices, request: CommitteeHello, now: datetime
) -> PeerCard:
    """Handles a subordinate committee's pairing request, and returns our signed identity."""
    if services.config.installation_kind != "committee":
        raise NotFound
    hello = request.hello
    body_id = await _use_code(services, hello.code, now)
    key = verify_card(hello, hello.code, services.keys, "cell")
    await services.database.read(hierarchy.require_room_below, request.has_lower)
    await store_peer(services, hello, key, now, {"kind": "lower_committee", "body_id": body_id})
    return build_card(services, hello.code)


async def _use_code(services: CoreServices, code: str, now: datetime) -> str:
    """Consumes a pairing code and returns the body it was issued for. Raises Forbidden."""
    if not await services.database.write(store.use_code, code_hash(code), now):
        raise Forbidden("peer_code")
    return await services.database.read(store.body_of_code, code_hash(code))
