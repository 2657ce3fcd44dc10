"""Replicates a committee's signed monthly summaries to the committee above."""

from server.base.texts import say
from server.federation.outbox import PeerError, RetryLater, explain_error
from server.federation.protocol.client import PeerRefused
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.oversight.monthly_summaries import queries
from server.oversight.monthly_summaries.queries import StoredSummary
from server.oversight.monthly_summaries.record import (
    SummaryReceipt,
    blob_name,
    is_signed_by,
    receipt_statement,
)
from server.store.bodies.tree import own_body
from server.store.database import Connection
from server.store.federation import peer_keys, peers

PATH = "/api/peer/summaries"
OUTBOX_KIND = "summary"


async def _send(link: Link, summary_id: str, _item: str) -> None:
    services = link.services
    peer = link.peer
    files = [await services.blobs.get(blob_name(summary_id, form)) for form in ("json", "pdf")]
    receipt = await link.upload(PATH, b"\n".join(files), SummaryReceipt)
    keys = await services.database.read(peer_keys.keys_of, peer.id)
    at = receipt.received_at
    if not is_signed_by(keys, receipt_statement(summary_id, at), receipt.signature):
        raise RetryLater(say("monthly.receipt_invalid"))
    signed = receipt.model_dump_json()
    await services.database.write(queries.put_receipt, summary_id, peer.id, at, signed)


def _root_summaries(conn: Connection) -> list[StoredSummary]:
    """Returns the root Party body's summaries. Only these are sent, as they include the rest."""
    return queries.find(conn, body_id=own_body(conn), peer_id="")


def _held(_conn: Connection, scope: Scope) -> Held:
    """Lists the summaries for replication. Each id is both the subject and its content hash."""
    return [(summary_id, summary_id) for summary_id in scope.subjects]


def _without_receipt(conn: Connection, peer_id: str) -> Held:
    return [(row.id, row.id) for row in _root_summaries(conn) if row.received_by != peer_id]


def _explain(error: PeerError) -> str:
    if isinstance(error, PeerRefused) and error.code == "summary_unusable":
        return say("refused.summary_unusable")
    return explain_error(error)


SUMMARIES = Replica(
    OUTBOX_KIND,
    "documents",
    _held,
    _held,
    send=_send,
    subjects=queries.SUBJECTS,
    without_receipt=_without_receipt,
    explain=_explain,
    receivers=peers.higher_committees,
)
REPLICAS = [SUMMARIES]
