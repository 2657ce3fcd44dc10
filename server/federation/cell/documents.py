"""Replicates signed documents to the committee, after their session's report."""

from server.base.model import Done
from server.base.texts import say
from server.documents.issuing.kinds import DISPOSABLE_DOCUMENTS
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.federation.outbox import PeerError
from server.federation.protocol.client import PeerRefused, PeerUnavailable
from server.federation.queries import holdings
from server.federation.queries.holdings import Held
from server.federation.replication import (
    Link,
    Replica,
    Scope,
    query,
)
from server.store.database import Connection

PATH = "/api/peer/issued"


def _signed(conn: Connection, scope: Scope) -> Held:
    return holdings.signed_documents(conn, scope.subjects, DISPOSABLE_DOCUMENTS)


def _without_receipt(conn: Connection, peer_id: str) -> Held:
    return [(row.session_id, row.sha256) for row in issuing.to_send(conn, peer_id)]


async def _send(link: Link, session_id: str, sha256: str) -> None:
    services = link.services
    for row in await services.database.read(issuing.versions, issuing.OURS, session_id):
        if row.sha256 == sha256:
            record = Record.from_signed_json(row.sealed)
            pdf = await services.blobs.get(record.blob_name())
            await link.upload(PATH, row.sealed.encode() + b"\n" + pdf, Done)
            sent = {"send_at": None, "received_at": row.received_at or services.clock()}
            await services.database.write(issuing.put, row, sent)


def _explain(error: PeerError) -> str:
    match error:
        case PeerUnavailable() | PeerRefused(code="issued_before_report"):
            return say("issuing.sending.away")
        case PeerRefused(code="issued_differs" | "peer_removed"):
            return say(f"refused.{error.code}")
        case _:
            return say("issuing.sending.refused", code=error.code[:40])


DOCUMENTS = Replica(
    issuing.OUTBOX_KIND,
    "documents",
    _signed,
    query(holdings.received_documents),
    send=_send,
    without_receipt=_without_receipt,
    explain=_explain,
)
