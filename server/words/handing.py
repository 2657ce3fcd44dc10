"""Sends a finished transcript to the upper committee, and again after each correction."""

from datetime import timedelta

import structlog

from server.core import CoreServices
from server.http.errors import Conflict
from server.http.model import Done
from server.store import sessions, submission
from server.store import transcripts as store
from server.submission.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.submission.handover import UNSUPPORTED_RETRY_DELAY
from server.words import keeping
from server.words.models import HandedTranscript

RETRY_DELAY = timedelta(seconds=20)
log = structlog.get_logger()


async def send_next_transcript(services: CoreServices, client: PeerClient) -> None:
    """Send the next due transcript, unless a running session needs the bandwidth."""
    read, now = services.database.read, services.clock()
    row = await read(store.to_hand_over, now)
    if row is None or len(await read(sessions.running)) > 0:
        return
    committee, again = await read(submission.committee), None
    if committee is None:
        return
    try:
        text = await keeping.decrypt_transcript(services, row)
        body = HandedTranscript(**{n: getattr(text, n) for n in HandedTranscript.model_fields})
        to = PeerAddress(committee["id"], committee["url"])
        await client.post_model(to, f"/api/peer/words/{row['session_id']}", body, Done)
    except (PeerUnavailable, PeerRefused, Conflict) as error:
        passes = isinstance(error, PeerUnavailable) or error.code == "recording_before_report"
        if error.code != "recording_destroyed":
            again = now + (RETRY_DELAY if passes else UNSUPPORTED_RETRY_DELAY)
        log.info("words_wait", session=row["session_id"], reason=str(error), again_at=again)
    await services.database.write(store.replace, row, {"hand_at": again})
