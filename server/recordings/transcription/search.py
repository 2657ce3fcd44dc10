"""Full-text search in transcripts."""

from collections.abc import Sequence

from server.accounts.access import audit_log
from server.base.errors import BadInput
from server.base.search_terms import Phrase, excerpt, matches, parse_query
from server.base.threads import in_thread_pool
from server.documents.search.api import search_scope
from server.http.call import Call
from server.recordings.queries import transcripts as store
from server.recordings.tables import TranscriptProgress
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import (
    SpeechHit,
    SpeechHits,
    SpeechOfSession,
    SpeechSearch,
    Transcript,
)
from server.recordings.transcription.transcript import display_lines
from server.store.accounts import assignments
from server.store.database import Connection

MAX_SEARCHED, MAX_SHOWN = 30, 5  # sessions, at most, for one answer
MAX_HITS_PER_SESSION = 5  # hits; the rest is found in that session's own transcript


async def search_speech(call: Call[SpeechSearch]) -> SpeechHits:
    """Searches the transcripts that the caller may access, newest first, and logs the search.

    An index would defeat the encryption, so each transcript is decrypted and scanned.
    """
    body = call.body
    phrases = parse_query(body.text)
    if not phrases:
        raise BadInput("search_empty")
    rows = await call.services.database.read(_within_reach, call)
    sessions, passed = list[SpeechOfSession](), body.skip
    for row in rows[passed : passed + MAX_SEARCHED]:
        text = await transcription_storage.try_load_transcript(call.services, row.session_id)
        passed += 1
        if text and (hits := await in_thread_pool(_hits, row, text, phrases)):
            sessions.append(hits)
        if len(sessions) == MAX_SHOWN:
            break
    await audit_log.log_cross_session_access(
        call, "searched", body.text, {hit.session_id for hit in sessions}
    )
    return SpeechHits(sessions=sessions, next=passed if passed < len(rows) else None)


def _within_reach(conn: Connection, call: Call) -> list[TranscriptProgress]:
    reach = search_scope(conn, call)

    def may_play(row: TranscriptProgress) -> bool:
        if row.peer_id:
            if (sight := reach.sight) is None:
                return False
            cell = row.peer_id, row.cell_id
            held = assignments.locate(conn, row.session_id) if cell in sight.former else None
            return sight.covers_session(cell, row.session_id, held[1] if held else None)
        return row.cell_id in reach.leads and row.session_id not in reach.shut_out

    return list(filter(may_play, store.with_text(conn)))


def _hits(
    row: TranscriptProgress, text: Transcript, phrases: Sequence[Phrase]
) -> SpeechOfSession | None:
    matching = [line for line in text.utterances if matches(line.said, phrases)]
    if not matching:
        return None
    session_id = row.session_id
    page = f"/ho-so/{session_id}" if row.peer_id else f"/phien/{session_id}/ban-ghi"
    hits = [
        SpeechHit(
            name=f"{line.name} ({line.late})" if line.late else line.name,
            at_ms=line.from_ms,
            pieces=excerpt(line.text, phrases),
            link=f"{page}?luc={line.from_ms}",
        )
        for line in display_lines(text, matching[:MAX_HITS_PER_SESSION])
    ]
    return SpeechOfSession(
        session_id=session_id,
        cell_name=text.cell_name,
        title=text.title,
        hits=hits,
        others=len(matching) - len(hits),
    )
