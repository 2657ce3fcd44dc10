"""Committee handlers for recovery after either side was restored from a backup.

A cell gets back what it once sent, and the committee the receipts and reviews it once signed.
"""

import json
from datetime import timedelta
from typing import Any

from starlette.responses import Response

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.base.times import from_text
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.federation.committee.decisions import sign_decision
from server.federation.protocol import statements
from server.federation.protocol.models import Holdings, OwnWords
from server.federation.protocol.recovery_models import (
    HeldSession,
    HeldSinceBackup,
    Restores,
    SignedRestore,
)
from server.federation.queries import attachments, holdings, receipts
from server.http.call import Call
from server.store.archive import disposals, gate
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import peer_keys, peers, verdicts
from server.store.federation import restores as store
from server.store.federation.restores import Restore
from server.store.tables.federation import DeclaredRestore
from server.store.tables.oversight import InboxRow
from voting.signing import PublicKey

MARGIN = timedelta(days=1)  # for the two clocks, and for the time that a backup takes


async def receive_restores(call: Call[Restores]) -> HeldSinceBackup:
    """Stores a cell's signed restore notices and lists what it has sent since the backup."""
    peer_id = call.peer_id
    notices = call.body.restores
    try:
        since = min(from_text(entry.backup) for entry in notices) - MARGIN
        in_order = all(
            from_text(entry.backup) <= from_text(entry.restored) + MARGIN for entry in notices
        )
    except ValueError:
        in_order = False
    keys = await call.services.database.read(peer_keys.keys_of, peer_id)
    if not in_order or not all(is_signed(entry, peer_id, keys) for entry in notices):
        raise BadInput("restore_unusable")

    def write(conn: Connection) -> HeldSinceBackup:
        peers.lock_peer(conn, peer_id)
        known = {row.restored for row in store.declared(conn, peer_id)}
        new = {entry.restored: entry for entry in notices if entry.restored not in known}
        reports = store.reports_changed_since(conn, peer_id, since)
        for notice in new.values():
            fields = notice.restored, notice.backup, notice.signature
            store.add_declared(conn, DeclaredRestore(peer_id, *fields, call.now))
        verdicts.forget_cell_responses(conn, peer_id)
        for row in reports if new else ():
            verdicts.mark_stale(conn, peer_id, row.session_id)
        return HeldSinceBackup(
            sessions=[_held_session(conn, row) for row in reports],
            destroyed=[json.loads(text) for text in store.cells_certificates(conn, peer_id)],
            unreported=store.unreported_since(conn, peer_id, since + MARGIN),
        )

    return await call.services.database.write(write)


def declared_restores(conn: Connection, peer_id: str) -> list[Restore]:
    """Returns the periods of data that a peer has declared lost by restoring backups.

    Only validly signed notices count, and no period ends later than its notice arrived.
    """
    keys = peer_keys.keys_of(conn, peer_id)
    return [
        Restore(from_text(row.backup), min(from_text(row.restored), row.received_at))
        for row in store.declared(conn, peer_id)
        if is_signed(
            SignedRestore(backup=row.backup, restored=row.restored, signature=row.signature),
            peer_id,
            keys,
        )
    ]


def is_signed(restore: SignedRestore, peer_id: str, keys: list[str]) -> bool:
    statement = restore.statement(peer_id)
    return any(PublicKey.from_text(key).verify(statement, restore.signature) for key in keys)


def _held_session(conn: Connection, row: InboxRow) -> HeldSession:
    key = row.peer_id, row.session_id
    followed = peers.followed_row(conn, *key)
    return HeldSession(
        session_id=row.session_id,
        title=followed.title if followed else "",
        reports=[*(old.sha256 for old in peers.returned_reports(conn, *key)), row.sha256],
        documents=[document.sha256 for document in issuing.versions(conn, *key)],
    )


async def return_file(call: Call) -> Response:
    """Returns a report, document or attachment to the restored peer that once sent it."""
    key = (call.peer_id, call.path["session_id"])
    sha256 = call.path["sha256"]
    services = call.services
    read = call.services.database.read
    newest = await read(peers.inbox_row, *key)
    if newest is None or not await read(store.declared, key[0]):
        raise NotFound
    blobs = {row.sha256: row.blob for row in await read(peers.returned_reports, *key)}
    blobs[newest.sha256] = newest.blob
    if not await read(disposals.destroyed, key[1], "papers"):
        blobs |= await read(attachments.received, *key)
    documents = {row.sha256: row.sealed for row in await read(issuing.versions, *key)}
    if sha256 not in blobs and sha256 not in documents:
        raise NotFound
    sealed = documents.get(sha256)
    try:
        data = await services.blobs.get(
            Record.from_signed_json(sealed).blob_name() if sealed else blobs[sha256]
        )
    except BlobMissing:
        raise NotFound from None
    return Response(
        sealed.encode() + b"\n" + data if sealed else data, media_type="application/octet-stream"
    )


async def list_holdings(call: Call) -> Holdings:
    read = call.services.database.read
    peer_id = call.peer_id
    documents = [row.sha256 for row in await read(issuing.delivered, peer_id)]
    paused, on_hold = await read(
        lambda conn: (gate.reasons(conn), disposals.on_hold(conn, peer_id))
    )
    return Holdings(
        reports=await read(holdings.report_states, peer_id),
        documents=documents,
        on_hold=tuple(on_hold),
        restore_unreviewed=bool(paused),
        disposed=tuple(await read(disposals.sessions_without, peer_id, "documents")),
    )


async def restore_signed_statements(call: Call[OwnWords]) -> Done:
    """Restores our signed receipt and review of a report from the copy that a cell sends back.

    A later or final decision is never overwritten.
    """
    body = call.body
    receipt = body.receipt
    review = body.review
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
        row = peers.inbox_row(conn, call.peer_id, receipt.session_id, True)
        if row is None or row.sha256 != receipt.sha256:
            raise NotFound
        if receipt.received_at < row.received_at:
            first = {"received_at": receipt.received_at, "receipt": receipt.model_dump_json()}
            holdings.restore(conn, row, first)
            receipts.begin_series(conn, receipt.received_at, call.now)
        known = row.reviewed_at
        if review and at and row.state != "accepted" and (known is None or known < at):
            decided = {"state": review.state, "review_note": review.note, "reviewed_at": at}
            holdings.restore(conn, row, decided | {"reviewed_by": None})
            sign_decision(conn, call.services.keys, row)

    await call.services.database.write(write)
    return Done()
