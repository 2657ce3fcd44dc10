"""Sends a finished transcript to the upper committee, and again after each correction."""

from collections.abc import Sequence

from server.base.errors import Conflict
from server.base.model import Done
from server.federation.outbox import Kind, Message, Peer, RetryLater, address, explain_error
from server.federation.protocol.client import PeerClient, PeerRefused
from server.recordings.cell.handover import UNSUPPORTED_RETRY_DELAY
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import HandedTranscript
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.recordings import transcripts as store


def transcript_kind(services: CoreServices, client: PeerClient) -> Kind[str]:
    async def send(to: Peer, session_id: str) -> None:
        row = await services.database.read(store.get_transcript, session_id)
        if row is None:
            return
        try:
            text = await transcription_storage.decrypt_transcript(services, row)
            body = HandedTranscript(**{n: getattr(text, n) for n in HandedTranscript.model_fields})
            await client.post_model(address(to), f"/api/peer/words/{session_id}", body, Done)
        except (PeerRefused, Conflict) as error:
            if error.code == "recording_before_report":  # until reconciliation has restored it
                raise
            if error.code != "recording_destroyed":
                reason = explain_error(error) if isinstance(error, PeerRefused) else error.message
                raise RetryLater(reason, UNSUPPORTED_RETRY_DELAY) from error
        await services.database.write(store.replace, row, {"hand_at": None})

    return Kind("transcript", _pending, send, bulk=True, longest_delay=UNSUPPORTED_RETRY_DELAY)


def _pending(conn: Connection, to: Peer) -> Sequence[Message[str]]:
    return [Message(one, one, one) for one in store.to_send(conn, to.id)]
