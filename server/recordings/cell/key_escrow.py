"""Cell side of key escrow: deposits each reported recording's key with the committee.

The recorder's statements go with it. The deposit is repeated whenever either side's age
key changes. That is how a committee enrolled or upgraded later gets the keys, and how a
side that lost its keys regains access.
"""

import asyncio
import hashlib
import json
import secrets
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from recording.encryption import encryptor
from server.federation.outbox import Kind, Message, Peer, address, poll
from server.federation.protocol.client import PeerClient, PeerUnavailable
from server.recordings.committee.key_escrow import (
    audit_statement,
    deposit_statement,
    merge_session_keys,
)
from server.recordings.keys import age_key, session_keys
from server.recordings.retention_models import AuditKey, Deposit, Deposited, RecorderStatement
from server.recordings.statements import enrolled_key
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import sessions
from server.store.recordings import retention
from voting.signing import PublicKey, from_base64url, to_base64url

PATH = "/api/peer/vault"
AUDIT_KEY_REFRESH = timedelta(minutes=10)


class KeyEscrowSender:
    """Deposits session keys with the upper committee."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._audit: dict[str, str] = {}  # by committee: its key, once this worker has fetched it

    def kinds(self) -> list[Kind[Any]]:
        return [
            poll("audit_key", self._refresh_audit_key, AUDIT_KEY_REFRESH),
            Kind("session_key", self._pending, self._send, bulk=True),
        ]

    async def _refresh_audit_key(self, committee: Peer) -> None:
        self._audit.pop(committee.id, None)
        self._audit[committee.id] = await self.fetch_audit_key(committee)

    def _pending(self, conn: Connection, committee: Peer) -> Sequence[Message[str]]:
        if committee.id not in self._audit:
            return []
        between = self._recipient_pair(self._audit[committee.id])
        found = retention.without_escrowed_key(conn, committee.id, between)
        return [Message(one, one, one) for one in found]

    async def _send(self, committee: Peer, session_id: str) -> None:
        await self.deposit(committee, self._audit[committee.id], session_id)

    async def fetch_audit_key(self, committee: Peer) -> str:
        """Fetch, verify and store the committee's audit key, to which keys are then wrapped.

        Raises PeerUnavailable or PeerRefused.
        """
        nonce, to = secrets.token_hex(16), address(committee)
        audit_key = await self.client.get(to, f"{PATH}?nonce={nonce}", AuditKey)
        _require_signed(committee, audit_statement(audit_key.recipient, nonce), audit_key.signature)
        encryptor(audit_key.recipient)  # an invalid key must not block the creation of session keys
        known, now = {"recipient": audit_key.recipient}, self.services.clock()
        name = session_keys.AUDIT + committee.id
        await self.services.database.write(key_values.put, name, known, now)
        return audit_key.recipient

    async def deposit(self, committee: Peer, audit: str, session_id: str) -> None:
        """Deposit one session's key and statements, and merge in the key that comes back.

        Raises PeerUnavailable, PeerRefused or Unavailable.
        """
        services, between = self.services, self._recipient_pair(audit)
        ours = await session_keys.segment_key(services, session_id)
        # A key file that we can no longer decrypt may still be encrypted to the committee.
        file = (
            ours.wrap_for(audit) if ours else await session_keys.read_key_file(services, session_id)
        )
        recorder = await asyncio.to_thread(enrolled_key, services.config.recorder_spki_file)
        deposit_body = Deposit(
            key=to_base64url(file),
            recipient=age_key.recipient(services),
            recorder=to_base64url(recorder.spki) if recorder else "",
            statements=await services.database.read(_statements, session_id),
        )
        to = address(committee)
        back = await self.client.post_model(to, f"{PATH}/{session_id}", deposit_body, Deposited)
        _require_signed(committee, deposit_statement(session_id, back.key), back.signature)
        theirs = session_keys.unwrap_key(
            services, session_id, from_base64url(back.key) if back.key else b""
        )
        if key := merge_session_keys(ours, theirs):
            await session_keys.store_key(services, key)
        await services.database.write(retention.change, session_id, {"escorted": between})

    def _recipient_pair(self, audit: str) -> str:
        return f"{age_key.recipient(self.services)} {audit}"


def _require_signed(committee: Peer, statement: Mapping[str, str], signature: str) -> None:
    """Verify the committee's signature on a statement.

    Responses are otherwise unsigned, so a man in the middle could substitute a key.
    """
    if not PublicKey.from_text(committee.spki).verify(statement, signature):
        raise PeerUnavailable("not signed by the committee")


def _statements(conn: Connection, session_id: str) -> list[RecorderStatement]:
    """Return the checkpoints that the log names, and the recorder's final statements.

    The final ones vouch for the end of the manifest.
    """
    named = {one["hash"] for one in retention.logged_payloads(conn, session_id, "checkpointed")}
    rows = sessions.checkpoints(conn, session_id)
    found = [
        RecorderStatement(body=row.body, key_id=row.key_id, signature=row.signature)
        for row in rows
        if row is rows[-1] or hashlib.sha256(row.body.encode()).hexdigest() in named
    ]
    retention_row = retention.get_row(conn, session_id)
    if retention_row and retention_row.end_statement:
        found.append(RecorderStatement(**json.loads(retention_row.end_statement)))
    return found
