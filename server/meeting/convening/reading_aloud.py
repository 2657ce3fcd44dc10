"""HTTP handlers for an attachment's text, and for reading it aloud passage by passage."""

import asyncio
import hashlib
from contextlib import suppress
from pathlib import Path
from weakref import WeakKeyDictionary

import structlog
from starlette.responses import Response

from server.base.errors import NotFound, Unavailable
from server.base.model import Model
from server.base.scratch import scratch_folder
from server.base.settings.transcription import voice_in
from server.base.threads import in_thread_pool
from server.documents.papers.spoken_form import Passage, passages
from server.documents.papers.stored_text import paper_text
from server.documents.papers.text import PaperText
from server.documents.papers.voice import VoiceFailed, piper_program, synthesise
from server.http.call import Call
from server.meeting.convening.attachments import find_paper
from server.store.attachment_blobs import speech_blob
from server.store.blobs import BlobMissing

MAX_WAIT = 45.0  # seconds for one's turn; only one passage is synthesised at a time
_turns: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Lock] = WeakKeyDictionary()
log = structlog.get_logger()


class SpokenPassages(Model):
    blocks: list[int]  # for each passage, the block of the text that it reads; none without a voice


async def list_passages(call: Call) -> SpokenPassages:
    document = await find_paper(call)
    spoken_passages = await _passages(call, document.id) if _voice(call) else []
    return SpokenPassages(blocks=[passage.block for passage in spoken_passages])


async def passage_sound(call: Call) -> Response:
    """Returns a passage (counted from 0) as MP3, synthesised on the first request."""
    document = await find_paper(call)
    number = call.path["number"]
    voice = _voice(call)
    spoken_passages = await _passages(call, document.id) if voice else []
    if voice is None or number not in map(str, range(len(spoken_passages))):
        raise NotFound()
    words = spoken_passages[int(number)].words
    digest = hashlib.sha256(f"{voice[1].stem}\n{words}".encode()).hexdigest()
    blob = speech_blob(document.id, digest)
    try:
        sound = await call.services.blobs.get(blob)
    except BlobMissing:
        sound = await _make(call, voice, words, blob)
    return Response(sound, media_type="audio/mpeg")


def _voice(call: Call) -> tuple[str, Path] | None:
    """Returns the text-to-speech program and voice model, or None unless both are installed."""
    model = voice_in(call.services.config.voice.folder)
    program = piper_program() if model else None
    return (program, model) if program and model else None


async def _passages(call: Call, document_id: str) -> list[Passage]:
    text = await paper_text(call.services, document_id)
    return await in_thread_pool(passages, text.blocks, text.unread)


async def _make(call: Call, voice: tuple[str, Path], words: str, blob: str) -> bytes:
    blobs = call.services.blobs
    turn = _turns.setdefault(asyncio.get_running_loop(), asyncio.Lock())
    try:
        await asyncio.wait_for(turn.acquire(), MAX_WAIT)
    except TimeoutError:
        raise Unavailable("voice_busy") from None
    try:
        with suppress(BlobMissing):
            return await blobs.get(blob)  # made for somebody else meanwhile
        with scratch_folder(call.services.config.data_dir.absolute()) as folder:
            sound = await synthesise(*voice, words, folder)
        await blobs.put(blob, sound)
    except VoiceFailed as failure:
        log.error("voice_failed", reason=str(failure))
        raise Unavailable("voice_failed") from None
    finally:
        turn.release()
    try:
        await find_paper(call)
    except NotFound:  # withdrawn meanwhile
        await blobs.delete(blob)
        raise
    return sound


async def show_text(call: Call) -> PaperText:
    document = await find_paper(call)
    return await paper_text(call.services, document.id)
