"""Committee handlers for recovery after either side was restored from a backup.

A cell gets back what it once sent, and the committee the receipts and reviews it once signed.
"""

import json
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from starlette.responses import Response

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.base.times import from_text
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.federation.committee.decisions import sign_decision
from server.federation.protocol import statements
from server.federation.protocol.models import OwnWords
from server.federation.protocol.recovery_models import (
    HeldSession,
    HeldSinceBackup,
    Restores,
    SignedRestore,
)
from server.federation.queries import attachments, holdings, receipts
from server.http.call import Call
from server.store.archive import disposals
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import peer_keys, peers, verdicts
from server.store.federation import restores as store
from server.store.federation.restores import Restore
from server.store.tables.federation import DeclaredRestore
from server.store.tables.oversight import InboxRow
from voting.signing import PublicKey

MARGIN = timedelta(days=1)  # for the two clocks, and for the time that a backup takes
PLAUSIBLE_YEARS = range(2001, 3000)


async def receive_restores(call: Call[Restores]) -> HeldSinceBackup:
    """Stores a cell's signed restore notices and lists what it has sent since the backup."""
    peer_id = call.peer_id
    notices = call.body.restores
    since = _start_of_loss(notices)
    keys = await call.services.database.read(peer_keys.keys_of, peer_id)
    if since is None or not all(is_signed(notice, peer_id, keys) for notice in notices):
        raise BadInput("restore_unusable")

    def write(conn: Connection) -> HeldSinceBackup:
        peers.lock_peer(conn, peer_id)
        known_restore_times = {row.restored for row in store.declared(conn, peer_id)}
        new_notices = {
            notice.restored: notice
            for notice in notices
            if notice.restored not in known_restore_times
        }
        reports = store.reports_changed_since(conn, peer_id, since)
        for notice in new_notices.values():
            declared_restore = DeclaredRestore(
                peer_id, notice.restored, notice.backup, notice.signature, call.now
            )
            store.add_declared(conn, declared_restore)
        verdicts.forget_cell_responses(conn, peer_id)
        if new_notices:
            for row in reports:
                verdicts.mark_stale(conn, peer_id, row.session_id)
        return HeldSinceBackup(
            sessions=[_held_session(conn, row) for row in reports],
            destroyed=[json.loads(text) for text in store.cells_certificates(conn, peer_id)],
            unreported=store.unreported_since(conn, peer_id, since + MARGIN),
        )

    return await call.services.database.write(write)


def _start_of_loss(notices: Sequence[SignedRestore]) -> datetime | None:
    """Returns the time from which the cell may have lost data.

    Returns None if a time is malformed, or a backup is newer than its own restore.
    """
    try:
        start = min(from_text(notice.backup) for notice in notices) - MARGIN
        for notice in notices:
            if from_text(notice.backup) > from_text(notice.restored) + MARGIN:
                return None
    except ValueError:
        return None
    return start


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
    session = peers.followed_row(conn, *key)
    return HeldSession(
        session_id=row.session_id,
        title=session.title if session else "",
        reports=[*(report.sha256 for report in peers.returned_reports(conn, *key)), row.sha256],
        documents=[document.sha256 for document in issuing.versions(conn, *key)],
    )


async def return_file(call: Call) -> Response:
    """Returns a report, document or attachment to the restored peer that once sent it."""
    session_id = call.path["session_id"]
    key = (call.peer_id, session_id)
    sha256 = call.path["sha256"]
    services = call.services
    read = call.services.database.read
    newest_report = await read(peers.inbox_row, *key)
    if newest_report is None or not await read(store.declared, call.peer_id):
        raise NotFound
    blobs = {row.sha256: row.blob for row in await read(peers.returned_reports, *key)}
    blobs[newest_report.sha256] = newest_report.blob
    if not await read(disposals.destroyed, session_id, "papers"):
        blobs |= await read(attachments.received, *key)
    documents = {row.sha256: row.sealed for row in await read(issuing.versions, *key)}
    if sha256 not in blobs and sha256 not in documents:
        raise NotFound
    signed_record = documents.get(sha256)
    try:
        data = await services.blobs.get(
            Record.from_signed_json(signed_record).blob_name() if signed_record else blobs[sha256]
        )
    except BlobMissing:
        raise NotFound from None
    return Response(
        signed_record.encode() + b"\n" + data if signed_record else data,
        media_type="application/octet-stream",
    )


async def restore_signed_statements(call: Call[OwnWords]) -> Done:
    """Restores our signed receipt and review of a report from the copy that a cell sends back.

    A later or final decision is never overwritten.
    """
    body = call.body
    receipt = body.receipt
    review = body.review
    report = receipt.session_id, receipt.sha256
    reviewed_at = review.reviewed_at if review else None

    def require_ours(statement: dict[str, Any], signature: str) -> None:
        if not any(key.verify(statement, signature) for key in call.services.keys.public_keys):
            raise BadInput("not_our_words")

    if not _is_plausible(receipt.received_at) or (reviewed_at and not _is_plausible(reviewed_at)):
        raise BadInput("not_our_words")
    statement = statements.receipt(*report, receipt.number, receipt.committee, receipt.received_at)
    require_ours(statement, receipt.signature)
    if review and reviewed_at:
        require_ours(
            statements.review(*report, review.state, review.note, reviewed_at), review.signature
        )

    def write(conn: Connection) -> None:
        row = peers.inbox_row(conn, call.peer_id, receipt.session_id, True)
        if row is None or row.sha256 != receipt.sha256:
            raise NotFound
        if receipt.received_at < row.received_at:
            receipt_fields = {
                "received_at": receipt.received_at,
                "receipt": receipt.model_dump_json(),
            }
            holdings.restore(conn, row, receipt_fields)
            receipts.begin_series(conn, receipt.received_at, call.now)
        if review and reviewed_at and _is_superseded(row, reviewed_at):
            review_fields = {
                "state": review.state,
                "review_note": review.note,
                "reviewed_at": reviewed_at,
            }
            holdings.restore(conn, row, review_fields | {"reviewed_by": None})
            sign_decision(conn, call.services.keys, row)

    await call.services.database.write(write)
    return Done()


def _is_plausible(time: datetime) -> bool:
    return time.tzinfo is not None and time.year in PLAUSIBLE_YEARS


def _is_superseded(row: InboxRow, reviewed_at: datetime) -> bool:
    """Checks if a review of this time replaces the stored one. An acceptance is final."""
    return row.state != "accepted" and (row.reviewed_at is None or row.reviewed_at < reviewed_at)
