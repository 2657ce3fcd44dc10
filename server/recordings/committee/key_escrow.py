"""Committee side of key escrow: stores session keys and the recorder's statements."""

import gzip
import json
from contextlib import suppress
from typing import Any

from recording.encryption import encryptor
from recording.errors import BadConfig
from server.base.errors import BadInput
from server.base.threads import in_thread_pool
from server.recordings.keys import age_key, session_keys
from server.recordings.keys.session_keys import SessionKey
from server.recordings.retention_models import AuditKey, Deposit, Deposited
from server.store.archive import retention
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from voting.errors import VotingError
from voting.signing import PublicKey, canonical_bytes, from_base64url, to_base64url

MAX_IDENTITIES = 8  # of one session; a second comes only after a loss


def audit_statement(recipient: str, nonce: str) -> dict[str, str]:
    return {"purpose": "audit-key", "recipient": recipient, "nonce": nonce}


def deposit_statement(session_id: str, key: str) -> dict[str, str]:
    return {"purpose": "key-deposited", "session": session_id, "key": key}


def audit_key(services: CoreServices, nonce: str) -> AuditKey:
    key = age_key.recipient(services)
    return AuditKey(recipient=key, signature=services.keys.seal.sign(audit_statement(key, nonce)))


async def store_deposit(services: CoreServices, session_id: str, deposit: Deposit) -> Deposited:
    """Stores a cell's escrowed recording key. Keys are only added, so none can be withdrawn.

    The answer carries the key, which restores it to a cell that lost it. Raises BadInput.
    """
    try:
        encryptor(deposit.recipient)
        deposited_key = session_keys.unwrap_key(
            services, session_id, from_base64url(deposit.key) if deposit.key else b""
        )
        recorder = PublicKey.from_text(deposit.recorder) if deposit.recorder else None
    except VotingError, BadConfig:
        raise BadInput("deposit_unusable") from None
    await _store_statements(services, session_id, deposit, recorder)
    stored_key = await session_keys.segment_key(services, session_id)
    key = merge_session_keys(stored_key, deposited_key)
    if key and key != stored_key:
        await session_keys.store_key(services, key, session_keys.ESCROWED_KEY_FILE)
    pair = {"deposited_for": f"{deposit.recipient} {age_key.recipient(services)}"}
    await services.database.write(retention.change, session_id, pair)
    row = await services.database.read(retention.get_row, session_id)
    is_destroyed = row and (row.certificate or row.cells_certificate)
    wrapped_key = to_base64url(key.wrap_for(deposit.recipient)) if key and not is_destroyed else ""
    return Deposited(
        key=wrapped_key,
        signature=services.keys.seal.sign(deposit_statement(session_id, wrapped_key)),
    )


def merge_session_keys(
    stored_key: SessionKey | None, new_key: SessionKey | None
) -> SessionKey | None:
    if stored_key is None or new_key is None:
        return stored_key or new_key
    identities = tuple(dict.fromkeys((*stored_key.identities, *new_key.identities)))
    return SessionKey(stored_key.session_id, identities[:MAX_IDENTITIES])


async def load_recorder_statements(
    services: CoreServices, session_id: str
) -> tuple[bytes, dict[str, str] | None]:
    """Returns the recorder's deposited statements and public key, in the format of an export."""
    with suppress(BlobMissing):
        data = await in_thread_pool(gzip.decompress, await services.blobs.get(_blob(session_id)))
        recorder, _, lines = data.partition(b"\n")
        return lines, json.loads(recorder)
    return b"", None


async def _store_statements(
    services: CoreServices, session_id: str, deposit: Deposit, recorder: PublicKey | None
) -> None:
    """Stores the recorder's signed checkpoints sent with an escrowed key, the first time only.

    The recording is finished by then, so later ones could only corrupt them. The verifier
    checks them against the log.
    """
    if not deposit.statements:
        return
    key = recorder and {"key_id": recorder.key_id, "spki": deposit.recorder}
    rows: list[Any] = [key, *(statement.model_dump() for statement in deposit.statements)]
    data = await in_thread_pool(
        lambda: gzip.compress(b"".join(canonical_bytes(r) + b"\n" for r in rows))
    )
    await services.blobs.put_if_absent(_blob(session_id), data)


def _blob(session_id: str) -> str:
    return f"statements/{session_id}.jsonl.gz"
