"""Key rotation between installations.

A peer's new key is accepted at once if its previous key signed it. Otherwise it waits
until an administrator types its fingerprint as the other side reads it out.
"""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import datetime, timedelta

import structlog

from server.accounts.identity import access_grants
from server.accounts.identity.models import KeyAcceptance, KeyRotation
from server.base.errors import BadInput, Conflict, NotFound, NotSignedIn
from server.base.keys import Keyring, fingerprint, normalise_typed_code
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.protocol import statements
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import KeyRotations
from server.store.accounts import accounts
from server.store.accounts.security_log import write_audit
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys
from server.store.federation import peers as store
from server.store.tables.federation import PeerRow, ProposedKeyRow
from voting.errors import BrokenSuccession
from voting.signing import PublicKey, from_base64url, to_base64url
from voting.succession import Rotation, successors

MAX_ROTATIONS = 20  # rotations in one message: a peer that missed more must pair again
log = structlog.get_logger()


async def apply_rotations(services: CoreServices, body: KeyRotations, sender: Actor) -> None:
    """Applies a peer's signed key rotations, starting from the key we know. Idempotent.

    Raises NotSignedIn for an unknown peer, and BadInput if the chain does not start from
    that key.
    """
    row = await services.database.read(store.peer_by_id, body.installation)
    if row is None or row.confirmed_at is None:
        raise NotSignedIn("peer_unknown")
    try:
        changes = [Rotation(**rotation.model_dump()) for rotation in body.rotations]
        later = successors(PublicKey.from_text(row.spki), row.id, changes)
    except BrokenSuccession as error:
        log.warning("key_rotation_refused", peer=row.id, reason=str(error))
        raise BadInput("peer_rotation") from None
    if later:
        signed = {rotation.spki: rotation for rotation in body.rotations}
        await services.database.write(_follow, services, row, later, signed, sender)
    elif not changes or changes[-1].spki != row.spki:
        log.warning("key_rotation_refused", peer=row.id, reason="not from the key we know")
        raise BadInput("peer_rotation")


def _follow(
    conn: Connection,
    services: CoreServices,
    row: PeerRow,
    later: tuple[PublicKey, ...],
    signed: Mapping[str, KeyRotation],
    sender: Actor,
) -> None:
    now = sender.now
    for order, key in enumerate(later):
        _require_unknown(conn, services.keys, key)
        current = store.peer_by_id(conn, row.id)
        spki = to_base64url(key.spki)
        at = now + timedelta(microseconds=order)  # distinct times preserve the order
        if current is None or not peer_keys.replace_key(
            conn, current, key.key_id, spki, "rotation", at, rotation=signed[spki].model_dump_json()
        ):
            raise Conflict("peer_busy")
    _notify_administrators(conn, services, row, "peer_key_rotated", later[-1], now)
    sender.audit(conn, "peer.key.rotate", _change(row, later[-1]))


def propose_peer_key(
    conn: Connection, services: CoreServices, row: PeerRow, key: PublicKey, now: datetime
) -> None:
    """Stores a peer's new, unsigned key for an administrator to accept or refuse."""
    _require_unknown(conn, services.keys, key)
    peer_keys.propose(conn, row.id, key.key_id, to_base64url(key.spki), now)
    _notify_administrators(conn, services, row, "peer_key_proposed", key, now)
    write_audit(conn, now, None, "peer.key.propose", _change(row, key))


def _require_unknown(conn: Connection, keys: Keyring, key: PublicKey) -> None:
    """Raises BadInput if the key is, or ever was, used by this or another installation."""
    if key in keys.public_keys or peer_keys.is_key_known(conn, key.key_id):
        raise BadInput("peer_rotation")


def accept(conn: Connection, keys: Keyring, actor: Actor, peer_id: str, typed: str) -> bool:
    """Accepts a peer's proposed key if the typed fingerprint matches; else returns False.

    The acceptance is signed, so that devices that knew the old key can show who accepted the new
    one, and when. Raises NotFound or Conflict.
    """
    row, proposal = _peer_and_proposal(conn, peer_id)
    if normalise_typed_code(typed) != normalise_typed_code(
        fingerprint(from_base64url(proposal.spki))
    ):
        actor.audit(conn, "peer.key.mistyped", str(row.name))
        return False
    key = PublicKey.from_text(proposal.spki)
    account = accounts.by_id(conn, actor.account_id) if actor.account_id else None
    statement = statements.key_acceptance(
        row.id, row.spki, proposal.spki, actor.now, str(account.name) if account else ""
    )
    fields = {name: value for name, value in statement.items() if name != "purpose"}
    acceptance = KeyAcceptance(
        **fields, key_id=keys.seal.key_id, signature=keys.seal.sign(statement)
    )
    if not peer_keys.replace_key(
        conn,
        row,
        key.key_id,
        proposal.spki,
        "administrator",
        actor.now,
        acceptance=acceptance.model_dump_json(),
    ):
        raise Conflict("peer_busy")
    taken = fingerprint(key.spki)
    access_grants.notify_administrators(
        conn, access_grants.PEER_NEXT_KEY, actor, peer=row.name, fingerprint=taken
    )
    actor.audit(conn, "peer.key.accept", _change(row, key))
    return True


def refuse(conn: Connection, actor: Actor, peer_id: str) -> None:
    row, proposal = _peer_and_proposal(conn, peer_id)
    peer_keys.drop_proposal(conn, peer_id)
    actor.audit(conn, "peer.key.refuse", _change(row, PublicKey.from_text(proposal.spki)))


def _peer_and_proposal(conn: Connection, peer_id: str) -> tuple[PeerRow, ProposedKeyRow]:
    row = store.peer_by_id(conn, peer_id)
    proposal = peer_keys.proposals(conn).get(peer_id)
    if row is None or proposal is None:
        raise NotFound
    return row, proposal


def _change(row: PeerRow, key: PublicKey) -> str:
    old = fingerprint(from_base64url(row.spki))
    return f"{row.name}: {old} → {fingerprint(key.spki)}"


def _notify_administrators(
    conn: Connection,
    services: CoreServices,
    row: PeerRow,
    code: str,
    key: PublicKey,
    now: datetime,
) -> None:
    params = {"name": row.name, "fingerprint": fingerprint(key.spki)}
    accounts.notify(
        conn,
        [
            {
                "id": services.new_id(),
                "account_id": account_id,
                "code": code,
                "params": params,
                "created_at": now,
            }
            for account_id in accounts.administrator_ids(conn)
        ],
    )


def key_rotation_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    """Returns the outbox kind that sends our key rotations to peers that lack our current key."""
    keys = services.keys

    def receivers(conn: Connection) -> Sequence[Peer]:
        return peer_keys.peers_unaware_of_key(conn, keys.seal.key_id) if keys.rotations else []

    async def send(to: Peer, _: None) -> None:
        last = [KeyRotation.model_validate(asdict(key)) for key in keys.rotations[-MAX_ROTATIONS:]]
        body = KeyRotations(installation=keys.installation_id, rotations=last)
        await client.announce_key_rotation(address(to), body)
        await services.database.write(peer_keys.mark_key_delivered, to.id, keys.seal.key_id)

    return Kind(
        "key_rotation",
        lambda _conn, _to: [Message("", None)],
        send,
        receivers=receivers,
        to_any_release=True,
    )
