"""Cell side of key escrow: deposits each reported recording's key with the committee.

The recorder's statements go with it. The deposit is repeated whenever either side's age
key changes. That is how a committee enrolled or upgraded later gets the keys, and how a
side that lost its keys regains access.
"""

import asyncio
import hashlib
import json
import secrets
import time
from collections.abc import Mapping

import structlog

from recording.encryption import encryptor
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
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
from server.store.database import Connection, RowMapping
from server.store.federation import peers
from server.store.meeting import sessions
from server.store.recordings import handovers, retention
from voting.signing import PublicKey, from_base64url, to_base64url

PATH = "/api/peer/vault"
AUDIT_KEY_REFRESH = (
    600.0  # seconds between two questions for the audit key, and before what was refused
)
RETRY_DELAY = 15.0  # seconds, while the committee is away, or nothing was to be done
BATCH_SIZE = 5  # sessions in one step
log = structlog.get_logger()


class KeyEscrowSender:
    """Deposits session keys with the upper committee. There is one per worker."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._audit = ""
        self._learn_at = self._look_at = 0.0  # of the steady clock
        self._refused: set[str] = set()

    async def step(self) -> None:
        read = self.services.database.read
        committee = await read(peers.committee)
        if committee is None:
            return
        try:
            if time.monotonic() >= self._learn_at:
                self._audit, self._learn_at = "", time.monotonic() + AUDIT_KEY_REFRESH
                self._refused.clear()
                self._audit = await self.fetch_audit_key(committee)
            if self._audit:
                await self._next(committee)
        except PeerUnavailable:
            self._audit, self._learn_at = "", time.monotonic() + RETRY_DELAY
        except PeerRefused as refusal:
            if refusal.status not in (404, 405):  # else of a version that has no audit key
                self._learn_at = time.monotonic() + RETRY_DELAY

    async def _next(self, committee: RowMapping) -> None:
        read = self.services.database.read
        if await read(sessions.running):  # the line is theirs
            return
        if time.monotonic() < self._look_at and not await read(
            handovers.due, self.services.clock()
        ):
            return
        asked = committee["id"], self._recipient_pair(self._audit), self._refused, BATCH_SIZE
        found = await read(retention.without_escrowed_key, *asked)
        self._look_at = 0.0 if found else time.monotonic() + RETRY_DELAY
        for session_id in found:
            self._refused.add(session_id)  # whatever fails, the others go on
            try:
                await self.deposit(committee, self._audit, session_id)
            except PeerRefused as refusal:
                log.warning("key_not_deposited", session=session_id, reason=refusal.code)
            else:
                self._refused.discard(session_id)

    async def fetch_audit_key(self, committee: RowMapping) -> str:
        """Fetch, verify and store the committee's audit key, to which keys are then wrapped.

        Raises PeerUnavailable or PeerRefused.
        """
        nonce, to = secrets.token_hex(16), PeerAddress(committee["id"], committee["url"])
        told = await self.client.get(to, f"{PATH}?nonce={nonce}", AuditKey)
        _require_signed(committee, audit_statement(told.recipient, nonce), told.signature)
        encryptor(told.recipient)  # one that is none must not keep sessions from getting their keys
        known, now = {"recipient": told.recipient}, self.services.clock()
        await self.services.database.write(key_values.put, session_keys.AUDIT, known, now)
        return told.recipient

    async def deposit(self, committee: RowMapping, audit: str, session_id: str) -> None:
        """Deposit one session's key and statements, and merge in the key that comes back.

        Raises PeerUnavailable, PeerRefused or Unavailable.
        """
        services, between = self.services, self._recipient_pair(audit)
        ours = await session_keys.segment_key(services, session_id)
        # A file that we can open no more may still be wrapped to the committee.
        file = (
            ours.wrap_for(audit) if ours else await session_keys.read_key_file(services, session_id)
        )
        recorder = await asyncio.to_thread(enrolled_key, services.config.recorder_spki_file)
        told = Deposit(
            key=to_base64url(file),
            recipient=age_key.recipient(services),
            recorder=to_base64url(recorder.spki) if recorder else "",
            statements=await services.database.read(_statements, session_id),
        )
        to = PeerAddress(committee["id"], committee["url"])
        back = await self.client.post_model(to, f"{PATH}/{session_id}", told, Deposited)
        _require_signed(committee, deposit_statement(session_id, back.key), back.signature)
        theirs = session_keys.unwrap_key(
            services, session_id, from_base64url(back.key) if back.key else b""
        )
        if key := merge_session_keys(ours, theirs):
            await session_keys.store_key(services, key)
        await services.database.write(retention.change, session_id, {"escorted": between})

    def _recipient_pair(self, audit: str) -> str:
        return f"{age_key.recipient(self.services)} {audit}"


def _require_signed(committee: RowMapping, statement: Mapping[str, str], signature: str) -> None:
    """Verify the committee's signature on a statement.

    Responses are otherwise unsigned, so a man in the middle could substitute a key.
    """
    if not PublicKey.from_text(committee["spki"]).verify(statement, signature):
        raise PeerUnavailable("not signed by the committee")


def _statements(conn: Connection, session_id: str) -> list[RecorderStatement]:
    """Return the checkpoints that the log names, and the recorder's final statements.

    The final ones vouch for the end of the manifest.
    """
    named = {one["hash"] for one in retention.logged_payloads(conn, session_id, "checkpointed")}
    rows = sessions.checkpoints(conn, session_id)
    found = [
        RecorderStatement(body=row["body"], key_id=row["key_id"], signature=row["signature"])
        for row in rows
        if row is rows[-1] or hashlib.sha256(row["body"].encode()).hexdigest() in named
    ]
    kept = retention.get_row(conn, session_id)
    if kept and kept["end_statement"]:
        found.append(RecorderStatement(**json.loads(kept["end_statement"])))
    return found
