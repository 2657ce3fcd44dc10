"""Encrypted storage of transcripts.

A transcript is one encrypted value. It is decrypted in memory for each request, and its
plaintext is never stored.
"""

import asyncio
import zlib
from collections.abc import Callable

from server.base.errors import Conflict, NotFound, Unavailable
from server.recordings.keys.session_keys import SessionKey, session_key
from server.recordings.queries import transcripts
from server.recordings.tables import TranscriptRow
from server.recordings.transcription.models import Transcript
from server.store.core import CoreServices
from server.store.rows import Values

MAX_ATTEMPTS = 8  # recogniser, secretary and chair may write at the same time
Change = Callable[[TranscriptRow, Transcript], tuple[Transcript, Values] | None]


async def load_transcript(
    services: CoreServices, session_id: str
) -> tuple[TranscriptRow, Transcript]:
    """Returns a transcript's row and decrypted text. Raises NotFound, or Conflict with no key."""
    row = await services.database.read(transcripts.get_transcript, session_id)
    if row is None:
        raise NotFound("no_words")
    return row, await decrypt_transcript(services, row)


async def decrypt_transcript(services: CoreServices, row: TranscriptRow) -> Transcript:
    if row.sealed is None:
        return Transcript()
    key = await session_key(services, row.session_id)
    return await asyncio.to_thread(_decrypt, key, row.sealed)


async def try_load_transcript(services: CoreServices, session_id: str) -> Transcript | None:
    """Loads a transcript, or returns None, so that one failure does not stop a scan of many."""
    try:
        return (await load_transcript(services, session_id))[1]
    except NotFound, Conflict:
        return None


async def update_transcript(services: CoreServices, session_id: str, how: Change) -> None:
    """Updates a transcript with optimistic concurrency control.

    `how` returns the new transcript and other column values, or None for no change. It is
    called again if another writer came first.
    """
    for _ in range(MAX_ATTEMPTS):
        row, text = await load_transcript(services, session_id)
        changed = await asyncio.to_thread(how, row, text)
        if changed is None:
            return
        key = await session_key(services, session_id)
        encrypted = await asyncio.to_thread(_encrypt, key, changed[0])
        if await services.database.write(
            transcripts.replace, row, {**changed[1], "sealed": encrypted}
        ):
            return
    raise Unavailable("words_busy")


def _decrypt(key: SessionKey, sealed: bytes) -> Transcript:
    return Transcript.model_validate_json(zlib.decompress(key.decrypt(sealed)))


def _encrypt(key: SessionKey, text: Transcript) -> bytes:
    return key.encrypt(zlib.compress(text.model_dump_json().encode(), 1))
