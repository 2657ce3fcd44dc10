"""HTTP handlers for pairing installations and changing their keys."""

from collections.abc import Mapping

from server.base.errors import BadInput, NotFound
from server.base.keys import fingerprint
from server.base.model import Done
from server.base.names import normalise_phone
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.user_text import one_line
from server.federation.peers import addresses, hierarchy, key_rotation, pairing
from server.federation.peers.formats import remember_formats
from server.federation.protocol.formats import Formats, own_formats
from server.federation.protocol.models import (
    AddressBody,
    CommitteeHello,
    ContactBody,
    EnrolBody,
    EnrolmentCode,
    KeyRotations,
    NewKeyBody,
    OwnAddress,
    Peer,
    PeerCard,
    PeerHello,
    Peers,
    ProposedKey,
    RecordingsWaiting,
    RemovalBody,
    SeenKeyBody,
    WaitingMessage,
)
from server.http.call import Call
from server.store.database import Connection
from server.store.federation import handovers, outbox, peer_keys
from server.store.federation import peers as store
from server.store.federation.handovers import KIND as RECORDING
from server.store.federation.outbox import TitledMessage
from server.store.tables.federation import PeerRow, ProposedKeyRow
from voting.signing import from_base64url


async def list_peers(call: Call) -> Peers:
    own_fingerprint = fingerprint(call.services.keys.seal.public.spki)
    read = call.services.database.read
    at_committee = call.services.config.installation_kind != "cell"
    bodies = await read(hierarchy.pairable_bodies, call.actor.today) if at_committee else ()
    return Peers(ours=own_fingerprint, peers=await read(_peers_with_outbox), bodies=bodies)


def _peers_with_outbox(conn: Connection) -> list[Peer]:
    """Lists all peers with their undelivered outbox messages and the reasons."""
    proposed = peer_keys.proposals(conn)
    proposed_urls = addresses.proposed(conn)
    failing = outbox.failing(conn)
    recordings = handovers.count_waiting(conn)
    views = []
    for row in store.peers(conn):
        backoff = outbox.backoff(conn, row.id)
        waiting = tuple(_waiting_message(msg) for msg in failing if msg.peer_id == row.id)
        more: dict[str, object] = {
            "unreachable_since": backoff and backoff.since,
            "outbox": waiting,
            "proposed_url": proposed_urls.get(row.id) if row.confirmed_at else None,
        }
        if row.id in recordings:
            why = next((message.why for message in waiting if message.kind == RECORDING), "")
            more["recordings"] = RecordingsWaiting(sessions=recordings[row.id], why=why)
        views.append(_peer_view(row, proposed).model_copy(update=more))
    return views


def _waiting_message(row: TitledMessage) -> WaitingMessage:
    return WaitingMessage(
        id=row.id,
        kind=row.kind,
        name=say(f"outbox.kind.{row.kind}"),
        session=row.title or "",
        why=row.error,
        fault=row.fault,
        attempts=row.attempts,
        next_try_at=row.next_try_at,
    )


async def create_enrolment_code(call: Call) -> EnrolmentCode:
    """Creates a pairing code for the Party body in `?body=`, replacing its previous code."""
    services = call.services
    body_id = call.request.query_params.get("body", "")
    expires_at = call.now + pairing.CODE_TTL
    code = await services.database.write(pairing.issue_code, call.actor, body_id, expires_at)
    return EnrolmentCode(
        code=code,
        fingerprint=fingerprint(services.keys.seal.public.spki),
        expires_at=expires_at,
    )


async def enrol(call: Call[EnrolBody]) -> Peer:
    peer_id = await pairing.join(call.services, call.actor, call.body.url, call.body.code)
    return await _peer(call, peer_id)


async def confirm_peer_fingerprint(call: Call[SeenKeyBody]) -> Peer:
    """Confirms a pairing after the administrator has compared the peer's key fingerprint."""
    peer_id = call.path["peer_id"]
    await call.services.database.write(pairing.confirm, call.actor, peer_id, call.body)
    return await _peer(call, peer_id)


async def change_address(call: Call[AddressBody]) -> Peer:
    peer_id = call.path["peer_id"]
    url = pairing.validate_peer_url(call.body.url)

    def write(conn: Connection) -> None:
        _require_peer_revision(conn, peer_id, call.body.revision)
        pairing.change_peer_url(conn, call.actor, peer_id, url)
        addresses.mark_answered(conn, peer_id, url, call.now)

    await call.services.database.write(write)
    return await _peer(call, peer_id)


async def receive_address(call: Call[OwnAddress]) -> Done:
    """Notes the address that a peer names for itself. A new one waits for an administrator."""
    url = pairing.validate_peer_url(call.body.url)
    peer_id = call.peer_id
    await call.services.database.write(addresses.record_announcement, peer_id, url, call.now)
    return Done()


async def refuse_address(call: Call[OwnAddress]) -> Peer:
    peer_id = call.path["peer_id"]
    url = pairing.validate_peer_url(call.body.url)
    await call.services.database.write(addresses.refuse, call.actor, peer_id, url)
    return await _peer(call, peer_id)


async def remove_peer(call: Call[RemovalBody]) -> Peer:
    peer_id = call.path["peer_id"]
    reason = one_line(call.body.reason)
    await call.services.database.write(pairing.remove, call.actor, peer_id, reason)
    return await _peer(call, peer_id)


async def set_peer_contact(call: Call[ContactBody]) -> Peer:
    """Sets the person whom officers phone when that installation's report is late."""
    name = one_line(call.body.name)
    phone = call.body.phone.strip()
    number = normalise_phone(phone) or ""
    if phone and not number:
        raise BadInput("bad_phone", phone=phone)
    if bool(name) != bool(number):
        raise BadInput("contact_half")

    def write(conn: Connection) -> None:
        _require_peer_revision(conn, call.path["peer_id"], call.body.revision)
        store.set_peer_contact(conn, call.path["peer_id"], name, number)
        call.actor.audit(conn, "peer.contact", name)

    await call.services.database.write(write)
    return await _peer(call, call.path["peer_id"])


async def accept_enrolment(call: Call[PeerHello]) -> PeerCard:
    card = await pairing.answer_pairing(call.services, call.body, call.now)
    await call.services.database.write(call.acting_as(None).audit, "peer.enrol", call.body.name)
    return card


async def accept_lower_committee(call: Call[CommitteeHello]) -> PeerCard:
    card = await pairing.answer_lower_committee(call.services, call.body, call.now)
    name = call.body.hello.name
    await call.services.database.write(call.acting_as(None).audit, "peer.enrol", name)
    return card


async def _peer(call: Call, peer_id: str) -> Peer:
    row = await call.services.database.read(store.peer_by_id, peer_id)
    if row is None:
        raise NotFound
    return _peer_view(row, await call.services.database.read(peer_keys.proposals))


def _peer_revision(row: PeerRow) -> str:
    return revision_of(row.url, row.contact, row.phone)


def _require_peer_revision(conn: Connection, peer_id: str, read: str | None) -> None:
    row = store.lock_peer(conn, peer_id)
    if row is None:
        raise NotFound
    require_revision(read, _peer_revision(row))


def _peer_view(row: PeerRow, proposed: Mapping[str, ProposedKeyRow]) -> Peer:
    return Peer(
        id=row.id,
        name=row.name,
        kind=row.kind,
        body_id=row.body_id,
        url=row.url,
        key_id=row.key_id,
        fingerprint=fingerprint(from_base64url(row.spki)),
        confirmed=row.confirmed_at is not None,
        enrolled_at=row.enrolled_at,
        removed_at=row.removed_at,
        proposed=_proposed_key(proposed.get(row.id)),
        contact=row.contact,
        phone=row.phone,
        revision=_peer_revision(row),
    )


def _proposed_key(row: ProposedKeyRow | None) -> ProposedKey | None:
    if row is None:
        return None
    return ProposedKey(
        key_id=row.key_id,
        fingerprint=fingerprint(from_base64url(row.spki)),
        proposed_at=row.proposed_at,
    )


async def receive_key_rotation(call: Call[KeyRotations]) -> Done:
    await key_rotation.apply_rotations(call.services, call.body, call.acting_as(None))
    return Done()


async def accept_key(call: Call[NewKeyBody]) -> Peer:
    """Accepts a peer's new key if the fingerprint that the administrator typed matches it."""
    peer_id = call.path["peer_id"]
    typed = call.body.fingerprint
    if not await call.services.database.write(
        key_rotation.accept, call.services.keys, call.actor, peer_id, typed
    ):
        raise BadInput("peer_fingerprint")
    return await _peer(call, peer_id)


async def refuse_key(call: Call) -> Peer:
    await call.services.database.write(key_rotation.refuse, call.actor, call.path["peer_id"])
    return await _peer(call, call.path["peer_id"])


async def exchange_formats(call: Call[Formats]) -> Formats:
    """Stores the data formats that a peer supports, and returns ours."""
    peer_id = call.peer_id
    await call.services.database.write(remember_formats, peer_id, call.body, call.now)
    return own_formats()
