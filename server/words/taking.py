"""Committee handler that receives a cell's transcript.

It is stored encrypted with the committee's own key for that session.
"""

from server.http.call import Call
from server.http.errors import Conflict
from server.http.model import Done
from server.store import need_to_know, submission
from server.store import transcripts as store
from server.store.people import Line
from server.vault.keys import require_not_destroyed
from server.words import keeping
from server.words.models import Transcript
from server.words.transcript import transcript_digest

MAX_TRANSCRIPT_BYTES = 8 * 1024 * 1024  # bytes; a day of talk is a quarter of it


async def receive_transcript(call: Call) -> Done:
    """From the cell that reported the session. Corrections may follow; what the machine heard
    stays as it first came."""
    services, session_id = call.services, call.path["session_id"]
    report = await services.database.read(submission.received, session_id)
    cell = await services.database.read(need_to_know.cell_of, session_id)
    if report is None or cell is None or report["peer_id"] != call.principal.peer_id:
        raise Conflict("recording_before_report")
    await require_not_destroyed(services, session_id)
    await services.database.write(store.begin, session_id, *cell, report["received_at"])
    told = Transcript(**dict(call.body))

    def keep(_row: Line, text: Transcript) -> tuple[Transcript, Line]:
        if text.utterances and transcript_digest(text) != transcript_digest(told):
            raise Conflict("words_changed")
        return told, {}

    await keeping.update_transcript(services, session_id, keep)
    return Done()
