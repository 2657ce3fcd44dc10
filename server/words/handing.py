"""Sends a finished transcript to the upper committee, and again after each correction."""

from datetime import timedelta

import structlog

from server.core import CoreServices
from server.http.errors import Conflict
from server.http.model import Done
from server.store import sessions, submission
from server.store import transcripts as store
from server.submission.client import PeerAway, PeerClient, PeerRefused, To
from server.submission.handover import OLD
from server.words import keeping
from server.words.models import HandedTranscript

AGAIN = timedelta(seconds=20)
log = structlog.get_logger()


async def hand_over(services: CoreServices, client: PeerClient) -> None:
    """Send the next due transcript, unless a running session needs the bandwidth."""
    read, now = services.database.read, services.clock()
    row = await read(store.to_hand_over, now)
    if row is None or len(await read(sessions.running)) > 0:
        return
    committee, again = await read(submission.committee), None
    if committee is None:
        return
    try:
        text = await keeping.opened(services, row)
        body = HandedTranscript(**{n: getattr(text, n) for n in HandedTranscript.model_fields})
        to = To(committee["id"], committee["url"])
        await client.post_model(to, f"/api/peer/words/{row['session_id']}", body, Done)
    except (PeerAway, PeerRefused, Conflict) as error:
        passes = isinstance(error, PeerAway) or error.code == "recording_before_report"
        if error.code != "recording_destroyed":
            again = now + (AGAIN if passes else OLD)
        log.info("words_wait", session=row["session_id"], reason=str(error), again_at=again)
    await services.database.write(store.replace, row, {"hand_at": again})
