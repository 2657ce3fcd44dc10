"""The replica of a finished transcript, which is sent again after each correction."""

from urllib.parse import quote

from server.base.errors import Conflict
from server.base.model import Done
from server.federation.outbox import RetryLater, explain_error
from server.federation.protocol.client import PeerRefused
from server.federation.replication import (
    LONGEST_RETRY_DELAY,
    SENT_AFTER_EACH_CHANGE,
    Link,
    Replica,
    query,
)
from server.recordings.queries import transcripts
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import HandedTranscript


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
    older=SENT_AFTER_EACH_CHANGE,
    bulk=True,
)
REPLICAS = [TRANSCRIPTS]
