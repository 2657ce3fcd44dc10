"""The outbox kinds that bring a committee's signed summaries to the committee above."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from server.base.texts import say
from server.federation.cell.formats import exchange_formats
from server.federation.outbox import (
    Kind,
    Message,
    Peer,
    PeerError,
    RetryLater,
    address,
    explain_error,
    has_failed,
)
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.formats import MONTHLY_SUMMARY
from server.oversight.monthly.record import (
    SummariesHeld,
    SummaryReceipt,
    blob_name,
    is_signed_by,
    receipt_statement,
)
from server.store.bodies.tree import own_body
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, peers
from server.store.oversight import monthly_summaries as store
from server.store.oversight.monthly_summaries import StoredSummary

PATH, OUTBOX_KIND = "/api/peer/summaries", "summary"
COMPARE_INTERVAL = timedelta(minutes=15)


def summary_kinds(services: CoreServices, client: PeerClient) -> list[Kind[Any]]:
    database = services.database

    async def compare(to: Peer, sent: Sequence[str]) -> None:
        held = await client.get(address(to), PATH, SummariesHeld)
        if lost := set(sent) - set(held.ids):
            await database.write(store.mark_lost, lost)

    async def send(to: Peer, summary_id: str) -> None:
        if (await exchange_formats(services, client, to)).lacks(MONTHLY_SUMMARY):
            raise RetryLater(say("outbox.error.old"))
        files = [await services.blobs.get(blob_name(summary_id, form)) for form in ("json", "pdf")]
        again = await database.read(has_failed, to, OUTBOX_KIND, summary_id)
        receipt = await upload_resumable(
            client, address(to), PATH, b"\n".join(files), SummaryReceipt, again
        )
        keys, at = await database.read(peer_keys.keys_of, to.id), receipt.received_at
        if not is_signed_by(keys, receipt_statement(summary_id, at), receipt.signature):
            raise RetryLater(say("monthly.receipt_invalid"))
        await database.write(store.put_receipt, summary_id, to.id, at, receipt.model_dump_json())

    above = peers.higher_committees
    return [
        Kind("summary_list", _sent, compare, receivers=above, every=COMPARE_INTERVAL),
        Kind(OUTBOX_KIND, _unsent, send, _explain, receivers=above),
    ]


def _ours(conn: Connection) -> list[StoredSummary]:
    """Those of the bodies below the root stay here; the root's summary includes their figures."""
    return store.find(conn, body_id=own_body(conn), peer_id="")


def _sent(conn: Connection, to: Peer) -> Sequence[Message[list[str]]]:
    sent = [one.id for one in _ours(conn) if one.received_by == to.id]
    return [Message("", sent)] if sent else []


def _unsent(conn: Connection, to: Peer) -> Sequence[Message[str]]:
    return [Message(one.id, one.id) for one in _ours(conn) if one.received_by != to.id]


def _explain(error: PeerError) -> str:
    if isinstance(error, PeerRefused) and error.code == "summary_unusable":
        return say("refused.summary_unusable")
    return explain_error(error)
