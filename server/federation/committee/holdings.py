"""Committee handlers for reconciliation after a restore from backup.

They list what the committee holds of a cell, and take back the receipts and reviews
that it once signed.
"""

from typing import Any

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.documents.issuing.queries import issuing
from server.federation.committee.decisions import sign_decision
from server.federation.protocol import statements
from server.federation.protocol.models import Holdings, OwnWords
from server.federation.queries import holdings as store
from server.federation.queries import receipts
from server.http.call import Call
from server.store.archive import disposals
from server.store.database import Connection
from server.store.federation import peers


async def show_holdings(call: Call) -> Holdings:
    read, peer_id = call.services.database.read, call.principal.peer_id or ""
    documents = [row.sha256 for row in await read(issuing.delivered, peer_id)]
    return Holdings(
        reports=await read(store.report_states, peer_id),
        documents=documents,
        on_hold=tuple(await read(disposals.on_hold, peer_id)),
        disposed=tuple(await read(disposals.without_documents, peer_id)),
    )


async def restore_signed_statements(call: Call[OwnWords]) -> Done:
    """Restore a receipt and review that carry our own signature.

    A later or final decision is never overwritten.
    """
    body = call.body
    receipt, review = body.receipt, body.review
    report = receipt.session_id, receipt.sha256
    at = review.reviewed_at if review else None

    def require_ours(statement: dict[str, Any], signature: str) -> None:
        if not any(key.verify(statement, signature) for key in call.services.keys.public_keys):
            raise BadInput("not_our_words")

    if any(
        time and (time.tzinfo is None or not 2000 < time.year < 3000)
        for time in (receipt.received_at, at)
    ):
        raise BadInput("not_our_words")
    statement = statements.receipt(*report, receipt.number, receipt.committee, receipt.received_at)
    require_ours(statement, receipt.signature)
    if review and at:
        require_ours(statements.review(*report, review.state, review.note, at), review.signature)

    def write(conn: Connection) -> None:
        row = peers.inbox_row(conn, call.principal.peer_id or "", receipt.session_id, True)
        if row is None or row.sha256 != receipt.sha256:
            raise NotFound
        if receipt.received_at < row.received_at:
            first = {"received_at": receipt.received_at, "receipt": receipt.model_dump_json()}
            store.restore(conn, row, first)
            receipts.begin_series(conn, receipt.received_at, call.now)
        known = row.reviewed_at
        if review and at and row.state != "accepted" and (known is None or known < at):
            decided = {"state": review.state, "review_note": review.note, "reviewed_at": at}
            store.restore(conn, row, decided | {"reviewed_by": None})
            sign_decision(conn, call.services.keys, row)

    await call.services.database.write(write)
    return Done()
