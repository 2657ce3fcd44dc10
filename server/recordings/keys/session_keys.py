"""Envelope encryption of recordings: one key per session, wrapped in a small age file.

The cell's key and its committee's key can both unwrap it. At the cell the file is next
to the manifest, so it moves with the recording. A committee has two in its blob store:
the one the cell deposited, and one for files that it derives itself.
"""

import asyncio
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from typing import NamedTuple

import structlog
from pyrage import DecryptError, x25519

from recording.encryption import decrypt, encryptor
from server.base.errors import Conflict, Unavailable
from server.base.texts import say
from server.base.times import vietnam_day
from server.recordings.keys import age_key
from server.store import key_values
from server.store.accounts.security_log import write_audit
from server.store.archive import retention
from server.store.blobs import BlobMissing, LocalBlobs, translate_os_errors
from server.store.core import Blobs, CoreServices
from server.store.federation import routing
from signaling.shared.files import is_file
from voting.translatable import join

OWN_KEY_FILE = "key.age"
ESCROWED_KEY_FILE = "handed.age"
AUDIT = "audit_key/"  # key-value prefix of a committee's id; the value is its signed public key
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class SessionKey:
    """A session's private age keys. The first is current; others were lost and recovered."""

    session_id: str
    identities: tuple[str, ...] = field(repr=False)

    @property
    def recipient(self) -> str:
        return age_key.recipient_of_identity(self.identities[0])

    def encrypt(self, data: bytes) -> bytes:
        return encryptor(self.recipient)(data)

    def decrypt(self, data: bytes) -> bytes:
        """Decrypts data with the session's keys. Raises Conflict if none fits."""
        return decrypt_with(data, self.identities)

    def wrap_for(self, *recipients: str) -> bytes:
        """Returns an identity file for `age -i`, encrypted to `recipients`."""
        lines = "".join(f"{identity}\n" for identity in self.identities).encode()
        return encryptor(*recipients)(_heading(self.session_id) + lines)


def decrypt_with(data: bytes, identities: Sequence[str]) -> bytes:
    """Decrypts `data`. Raises Conflict if no identity fits or the data was altered."""
    try:
        return decrypt(data, *identities)
    except DecryptError:
        raise Conflict("recording_wrong_key") from None


def unwrap_key(services: CoreServices, session_id: str, data: bytes) -> SessionKey | None:
    """Unwraps a key file. Returns None unless our key decrypts it and it names this session.

    The name check stops a cell from passing off another cell's key as that of its own session.
    """
    try:
        text = decrypt_with(data, age_key.identities(services))
    except Conflict:
        return None
    keys = tuple(age_key.parse_identities(text)) if text.startswith(_heading(session_id)) else ()
    return SessionKey(session_id, keys) if keys else None


async def session_key(services: CoreServices, session_id: str) -> SessionKey:
    """Returns the session's key, creating it on first use.

    Raises Conflict if it was destroyed or our keys cannot unwrap it, or Unavailable.
    """
    await require_not_destroyed(services, session_id)
    data = await read_key_file(services, session_id)
    if not data:
        new_key = SessionKey(session_id, (str(x25519.Identity.generate()),))
        store, name = _key_location(services, session_id, OWN_KEY_FILE)
        await store.put_if_absent(
            name, new_key.wrap_for(*await _key_recipients(services, session_id))
        )
        data = await store.get(name)  # another process may have been first
    key = unwrap_key(services, session_id, data)
    if key is None:
        raise Conflict("recording_wrong_key")
    return key


async def recipient_for(services: CoreServices, session_id: str) -> str:
    """Returns the public key to which the recorder encrypts.

    If the session's key is unavailable, recording goes on, encrypted to the archive key.
    """
    try:
        fixed_recipient = services.config.recording_recipient
        return fixed_recipient or (await session_key(services, session_id)).recipient
    except (Conflict, Unavailable) as refusal:
        _warn(session_id, refusal.code)
        return age_key.recipient(services)


@lru_cache(maxsize=256)
def _warn(session_id: str, reason: str) -> None:
    """Logs a missing session key only once, because the recorder polls every second."""
    log.warning("no_session_key", session=session_id, reason=reason)


async def segment_key(services: CoreServices, session_id: str) -> SessionKey | None:
    """Returns the key of the session's recording, or None if it is missing or undecryptable."""
    file_name = OWN_KEY_FILE if is_cell(services) else ESCROWED_KEY_FILE
    return unwrap_key(services, session_id, await read_key_file(services, session_id, file_name))


async def has_key(services: CoreServices, session_id: str) -> bool:
    """Returns whether we have the session's key, or a configured key for all sessions."""
    has_shared_key = is_file(services.config.recording_identity_file)
    return has_shared_key or await segment_key(services, session_id) is not None


async def decryption_identities(services: CoreServices, session_id: str) -> list[str]:
    """Returns every identity that may decrypt the session's segments.

    Some segments were encrypted to a key shared by all sessions.
    """
    return with_shared_identities(services, await segment_key(services, session_id))


def with_shared_identities(services: CoreServices, key: SessionKey | None) -> list[str]:
    return [*(key.identities if key else ()), *age_key.identities(services)]


async def read_key_file(
    services: CoreServices, session_id: str, file_name: str = OWN_KEY_FILE
) -> bytes:
    """Returns the wrapped key file as stored; empty if there is none."""
    store, name = _key_location(services, session_id, file_name)
    with suppress(BlobMissing):
        return await store.get(name)
    return b""


async def store_key(services: CoreServices, key: SessionKey, file_name: str = OWN_KEY_FILE) -> None:
    """Wraps the key to the current recipients and replaces the stored file."""
    store, name = _key_location(services, key.session_id, file_name)
    await store.put(name, key.wrap_for(*await _key_recipients(services, key.session_id)))
    if services.config.recording_url:  # the key's copy in that store must be renewed too
        await services.database.write(retention.change, key.session_id, {"moved_at": None})
    # The recording may have been destroyed while the key was being stored.
    if await services.database.read(retention.destroyed, key.session_id):
        await destroy_keys(services, key.session_id)


async def destroy_keys(services: CoreServices, session_id: str) -> None:
    for file_name in (OWN_KEY_FILE, ESCROWED_KEY_FILE):
        store, name = _key_location(services, session_id, file_name)
        await store.delete(name)


async def require_not_destroyed(services: CoreServices, session_id: str) -> None:
    """Raises Conflict if this installation has certified the recording's destruction."""
    if await services.database.read(retention.destroyed, session_id):
        raise Conflict("recording_destroyed")


def is_cell(services: CoreServices) -> bool:
    return services.config.installation_kind == "cell"


async def _key_recipients(services: CoreServices, session_id: str) -> list[str]:
    """Returns the public keys that wrap a session's key: ours and its committee's audit key."""
    read = services.database.read
    today = vietnam_day(services.clock())
    committee = await read(routing.committee_of_session, session_id, today)
    audit_key = await read(key_values.get, AUDIT + committee.id) if committee else None
    return [age_key.recipient(services), *([audit_key[0]["recipient"]] if audit_key else [])]


def _key_location(services: CoreServices, session_id: str, file_name: str) -> tuple[Blobs, str]:
    if not is_cell(services):
        return services.blobs, f"key/{session_id}/{file_name}"
    with translate_os_errors():
        return LocalBlobs(services.config.recording_dir), f"{session_id}/{file_name}"


def _heading(session_id: str) -> bytes:
    return f"# session: {session_id}\n".encode()


class _IssuedKey(NamedTuple):
    recorder: str
    recipient: str  # the public key that the recorder was given


class RecipientCache:
    """Caches recording encryption keys, as a recorder polls every second but needs each once."""

    def __init__(self) -> None:
        self._issued_keys: dict[str, _IssuedKey] = {}  # by session id

    async def recipient_of(self, services: CoreServices, session_id: str, recorder: str) -> str:
        """Returns the session's public encryption key. Not cached for an unnamed recorder."""
        entry = self._issued_keys.get(session_id)
        if recorder and entry is not None and entry.recorder == recorder:
            return entry.recipient
        recipient = await recipient_for(services, session_id)
        self._issued_keys[session_id] = _IssuedKey(recorder, recipient)
        return recipient

    def evict_except(self, running: Collection[str]) -> None:
        self._issued_keys = {
            session: key for session, key in self._issued_keys.items() if session in running
        }


async def rotate(services: CoreServices) -> str:
    """Creates a new age key, rewraps each session's key and returns a summary.

    No segment is touched and the server may keep running. An interruption loses nothing.
    """
    database = services.database
    folder = services.config.keys_dir
    await asyncio.to_thread(age_key.rotate_archive_key, folder)
    await database.write(write_audit, services.clock(), None, "recording.rotate", "", command=True)
    rewrapped_count = 0
    failed_sessions = list[str]()
    for session_id in await database.read(retention.all_sessions):
        for file_name in (OWN_KEY_FILE, ESCROWED_KEY_FILE):
            data = await read_key_file(services, session_id, file_name)
            if key := unwrap_key(services, session_id, data):
                await store_key(services, key, file_name)
                rewrapped_count += 1
            elif data:
                failed_sessions.append(session_id)
    failure_text = (
        say("vault.not_rotated", sessions=", ".join(failed_sessions)) if failed_sessions else ""
    )
    return join(
        [say("vault.rotated", count=rewrapped_count, file=folder / age_key.FILE), failure_text]
    )
