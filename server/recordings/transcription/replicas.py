"""Sends a finished transcript to the committee after each correction, and receives it there."""

from urllib.parse import quote

from server.base.errors import BadInput, Conflict
from server.base.model import Done
from server.base.times import from_text
from server.federation.outbox import RetryLater, explain_error
from server.federation.protocol.client import PeerRefused
from server.federation.replication import (
    LONGEST_RETRY_DELAY,
    Link,
    Replica,
    query,
)
from server.http.call import Call
from server.recordings.keys.session_keys import require_not_destroyed
from server.recordings.queries import transcripts
from server.recordings.tables import TranscriptRow
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import HandedTranscript, Transcript
from server.recordings.transcription.transcript import transcript_digest
from server.store.accounts import assignments
from server.store.federation import peers
from server.store.rows import Values

MAX_TRANSCRIPT_BYTES = 8 * 1024 * 1024  # bytes; a day of talk is a quarter of it


async def _send(link: Link, session_id: str, revised_at: str) -> None:
    try:
        _, text = await transcription_storage.load_transcript(link.services, session_id)
        body = HandedTranscript(**{n: getattr(text, n) for n in HandedTranscript.model_fields})
        if text.utterances:
            await link.post(f"/api/peer/words/{session_id}?revised={quote(revised_at)}", body, Done)
    except (PeerRefused, Conflict) as error:
        if error.code == "recording_before_report":  # until the lost report has been sent again
            raise
        if error.code != "recording_destroyed":
            reason = explain_error(error) if isinstance(error, PeerRefused) else error.message
            raise RetryLater(reason, LONGEST_RETRY_DELAY) from error


TRANSCRIPTS = Replica(
    "transcript",
    "recordings",
    query(transcripts.finished_transcripts),
    query(transcripts.finished_transcripts),
    send=_send,
    versioned=True,
    bulk=True,
)


async def receive_transcript(call: Call[HandedTranscript]) -> Done:
    """Stores a cell's transcript. Later versions may change only the human corrections.

    `?revised=` is the time of the last correction.
    """
    services = call.services
    session_id = call.path["session_id"]
    try:
        revised = call.request.query_params.get("revised")
        revised_at = from_text(revised) if revised else None
    except ValueError:
        raise BadInput("bad_fields", fields="revised") from None
    report = await services.database.read(peers.received, session_id)
    cell = await services.database.read(assignments.cell_of, session_id)
    if report is None or cell is None or report.peer_id != call.principal.peer_id:
        raise Conflict("recording_before_report")
    await require_not_destroyed(services, session_id)
    await services.database.write(transcripts.begin, session_id, *cell, report.received_at)
    transcript = Transcript(**dict(call.body))

    def keep(_row: TranscriptRow, text: Transcript) -> tuple[Transcript, Values]:
        if text.utterances and transcript_digest(text) != transcript_digest(transcript):
            raise Conflict("words_changed")
        return transcript, {"revised_at": revised_at}

    await transcription_storage.update_transcript(services, session_id, keep)
    return Done()


REPLICAS = [TRANSCRIPTS]
