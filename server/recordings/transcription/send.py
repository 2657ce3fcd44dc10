"""Sends a finished transcript to the upper committee, and again after each correction."""

from datetime import timedelta

import structlog

from server.base.errors import Conflict
from server.base.model import Done
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.recordings.cell.handover import UNSUPPORTED_RETRY_DELAY
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import HandedTranscript
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.meeting import sessions
from server.store.recordings import transcripts as store

RETRY_DELAY = timedelta(seconds=20)
log = structlog.get_logger()


async def send_next_transcript(services: CoreServices, client: PeerClient) -> None:
    """Send the next due transcript, unless a running session needs the bandwidth."""
    read, now = services.database.read, services.clock()
    row = await read(store.to_hand_over, now)
    if row is None or len(await read(sessions.running)) > 0:
        return
    committee, again = await read(peers.committee), None
    if committee is None:
        return
    try:
        text = await transcription_storage.decrypt_transcript(services, row)
        body = HandedTranscript(**{n: getattr(text, n) for n in HandedTranscript.model_fields})
        to = PeerAddress(committee["id"], committee["url"])
        await client.post_model(to, f"/api/peer/words/{row['session_id']}", body, Done)
    except (PeerUnavailable, PeerRefused, Conflict) as error:
        passes = isinstance(error, PeerUnavailable) or error.code == "recording_before_report"
        if error.code != "recording_destroyed":
            again = now + (RETRY_DELAY if passes else UNSUPPORTED_RETRY_DELAY)
        log.info("words_wait", session=row["session_id"], reason=str(error), again_at=again)
    await services.database.write(store.replace, row, {"hand_at": again})
