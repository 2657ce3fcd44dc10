"""Cell side of key escrow: deposits each reported recording's key with the committee.

The recorder's statements go with it. The deposit is repeated whenever either side's age
key changes. That is how a committee enrolled or upgraded later gets the keys, and how a
side that lost its keys regains access.
"""

import asyncio
import hashlib
import json
import secrets
from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import partial

from recording.encryption import encryptor
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol.client import PeerClient, PeerUnavailable
from server.federation.queries import holdings
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.recordings.committee.key_escrow import (
    audit_statement,
    deposit_statement,
    merge_session_keys,
)
from server.recordings.keys import age_key, session_keys
from server.recordings.retention_models import AuditKey, Deposit, Deposited, RecorderStatement
from server.recordings.statements import enrolled_key
from server.store import comparisons, key_values
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import subjects
from server.store.meeting import sessions
from voting.signing import PublicKey, from_base64url, to_base64url

PATH = "/api/peer/vault"
AUDIT_KEY_REFRESH = timedelta(minutes=10)


def audit_key_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    return poll("audit_key", partial(fetch_audit_key, services, client), AUDIT_KEY_REFRESH)


async def fetch_audit_key(services: CoreServices, client: PeerClient, committee: Peer) -> str:
    """Fetches, verifies and stores the committee's public key for escrowing recording keys.

    Raises PeerUnavailable or PeerRefused.
    """
    nonce = secrets.token_hex(16)
    committee_address = address(committee)
    audit_key = await client.get(committee_address, f"{PATH}?nonce={nonce}", AuditKey)
    _require_signed(committee, audit_statement(audit_key.recipient, nonce), audit_key.signature)
    encryptor(audit_key.recipient)  # an invalid key must not block the creation of session keys
    keys = {"recipient": audit_key.recipient, "ours": age_key.recipient(services)}
    await services.database.write(_remember_keys, committee.id, keys, services.clock())
    return audit_key.recipient


async def deposit(
    services: CoreServices, client: PeerClient, committee: Peer, session_id: str
) -> None:
    """Escrows a recording's key and signed checkpoints with the committee.

    Merges in the key that comes back. Raises PeerUnavailable, PeerRefused or Unavailable.
    """
    audit_recipient = await fetch_audit_key(services, client, committee)
    own_key = await session_keys.segment_key(services, session_id)
    # A key file that we can no longer decrypt may still be encrypted to the committee.
    key_file = (
        own_key.wrap_for(audit_recipient)
        if own_key
        else await session_keys.read_key_file(services, session_id)
    )
    recorder = await asyncio.to_thread(enrolled_key, services.config.recorder_spki_file)
    deposit_body = Deposit(
        key=to_base64url(key_file),
        recipient=age_key.recipient(services),
        recorder=to_base64url(recorder.spki) if recorder else "",
        statements=await services.database.read(_statements, session_id),
    )
    committee_address = address(committee)
    reply = await client.post_model(
        committee_address, f"{PATH}/{session_id}", deposit_body, Deposited
    )
    _require_signed(committee, deposit_statement(session_id, reply.key), reply.signature)
    returned_key = session_keys.unwrap_key(
        services, session_id, from_base64url(reply.key) if reply.key else b""
    )
    if key := merge_session_keys(own_key, returned_key):
        await session_keys.store_key(services, key)


def _remember_keys(conn: Connection, peer_id: str, keys: dict[str, str], now: datetime) -> None:
    """Stores cell's and committee's public keys. On a change, recording keys are escrowed anew."""
    stored_entry = key_values.get(conn, session_keys.AUDIT + peer_id)
    if stored_entry is None or stored_entry[0] != keys:
        key_values.put(conn, session_keys.AUDIT + peer_id, keys, now)
        comparisons.mark_all(conn, peer_id, subjects.REPORTED_SESSIONS.below(peer_id))


def _keys_below(conn: Connection, scope: Scope) -> Held:
    """Lists finished recordings with the cell's public key, to find those not yet escrowed."""
    recipient = age_key.recipient(scope.services)
    recordings = holdings.finished_recordings(conn, scope.peer_id, scope.subjects)
    return [(session_id, recipient) for session_id, _ in recordings]


def _keys_above(conn: Connection, scope: Scope) -> Held:
    """Lists escrowed recording keys. Those under an old committee key will compare as missing."""
    audit_recipient = age_key.recipient(scope.services)
    deposits = holdings.deposited_keys(conn, scope.peer_id, scope.subjects)
    return [(session_id, pair.removesuffix(f" {audit_recipient}")) for session_id, pair in deposits]


async def _send(link: Link, session_id: str, _recipient: str) -> None:
    await deposit(link.services, link.client, link.peer, session_id)


def _require_signed(committee: Peer, statement: Mapping[str, str], signature: str) -> None:
    """Verifies the committee's signature on a statement.

    Responses are otherwise unsigned, so a man in the middle could substitute a key.
    """
    if not PublicKey.from_text(committee.spki).verify(statement, signature):
        raise PeerUnavailable("not signed by the committee")


def _statements(conn: Connection, session_id: str) -> list[RecorderStatement]:
    """Returns the checkpoints that the log names, and the recorder's final statements.

    The final ones vouch for the end of the manifest.
    """
    logged_hashes = {
        data["hash"] for data in retention.logged_payloads(conn, session_id, "checkpointed")
    }
    rows = sessions.checkpoints(conn, session_id)
    statements = [
        RecorderStatement(body=row.body, key_id=row.key_id, signature=row.signature)
        for row in rows
        if row is rows[-1] or hashlib.sha256(row.body.encode()).hexdigest() in logged_hashes
    ]
    retention_row = retention.get_row(conn, session_id)
    if retention_row and retention_row.end_statement:
        statements.append(RecorderStatement(**json.loads(retention_row.end_statement)))
    return statements


SESSION_KEYS = Replica(
    "session_key",
    "recordings",
    _keys_below,
    _keys_above,
    send=_send,
    bulk=True,
)
