"""Signs log heads, acknowledgements and device certificates with the installation key."""

from typing import Any

from server.base.keys import Keyring
from server.base.times import from_text, to_text
from server.session.log.chain import Entry
from server.session.log.state import Certificate, State
from server.session.view.models import Ack, DeviceCertificate, EventHeader, Head
from voting.signing import to_base64url


def sign_head(keys: Keyring, state: State) -> Head:
    """Signs the log's current head, which clients keep as evidence against later changes."""
    time = to_text(state.time)
    statement = {"session": state.session, "seq": state.seq, "hash": state.head, "time": time}
    return Head(
        seq=state.seq,
        hash=state.head,
        time=state.time,
        key_id=keys.seal.key_id,
        signature=keys.seal.sign(statement),
    )


def header_of(entry: Entry) -> EventHeader:
    return EventHeader(
        seq=entry.seq,
        prev=entry.prev,
        type=entry.type,
        time=entry.time,
        actor=entry.actor,
        payload_hash=entry.payload_hash,
        hash=entry.hash,
    )


def sign_ack(keys: Keyring, entry: Entry, subject: str) -> Ack:
    """Signs the acknowledgement of a log entry. Call it only once the entry is durable."""
    statement: dict[str, Any] = {
        "purpose": "ack",
        "session": entry.session,
        "seq": entry.seq,
        "hash": entry.hash,
        "time": entry.time,
        "subject": subject,
    }
    return Ack(
        seq=entry.seq,
        hash=entry.hash,
        time=from_text(entry.time),
        key_id=keys.seal.key_id,
        signature=keys.seal.sign(statement),
        subject=subject,
    )


def sign_device_certificate(
    keys: Keyring, state: State, person: str, certificate: Certificate
) -> DeviceCertificate:
    """Signs the certificate that binds a device key to a member for this session."""
    statement = {
        "purpose": "device-certificate",
        "installation": state.convened.installation,
        "session": state.session,
        "member": person,
        "key_id": certificate.key_id,
        "spki": to_base64url(certificate.spki),
        "certified_at": to_text(certificate.at),
        "seq": certificate.seq,
    }
    return DeviceCertificate(
        key_id=certificate.key_id,
        session=state.session,
        member=person,
        certified_at=certificate.at,
        seq=certificate.seq,
        signature=keys.seal.sign(statement),
    )
