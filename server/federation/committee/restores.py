"""Committee handlers for a cell that was restored from a backup.

They take its signed statement, and give back what it once sent.
"""

import json
from datetime import timedelta

from starlette.responses import Response

from server.base.errors import BadInput, NotFound
from server.base.times import from_text
from server.documents.issuing.record import Record
from server.federation.protocol.recovery_models import (
    HeldSession,
    HeldSinceBackup,
    Restores,
    SignedRestore,
)
from server.http.call import Call
from server.store.archive import disposals
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.documents import issuing
from server.store.federation import attachments, peer_keys, peers
from server.store.federation import restores as store
from server.store.federation.restores import Restore
from server.store.federation.rows import InboxRow
from server.store.oversight import verdicts
from voting.signing import PublicKey

MARGIN = timedelta(days=1)  # for the two clocks, and for the time that a backup takes


async def receive_restores(call: Call[Restores]) -> HeldSinceBackup:
    """Stores the statements, and lists what has arrived since the oldest backup. Idempotent."""
    peer_id, told = call.principal.peer_id or "", call.body.restores
    try:
        since = min(from_text(one.backup) for one in told) - MARGIN
        in_order = all(from_text(one.backup) <= from_text(one.restored) + MARGIN for one in told)
    except ValueError:
        in_order = False
    keys = await call.services.database.read(peer_keys.keys_of, peer_id)
    if not in_order or not all(is_signed(one, peer_id, keys) for one in told):
        raise BadInput("restore_unusable")

    def write(conn: Connection) -> HeldSinceBackup:
        peers.lock_peer(conn, peer_id)
        known = {one.restored for one in store.declared(conn, peer_id)}
        new = {one.restored: one for one in told if one.restored not in known}
        reports = store.reports_changed_since(conn, peer_id, since)
        for one in new.values():
            said = one.restored, one.backup, one.signature
            store.add_declared(conn, store.DeclaredRestore(peer_id, *said, call.now))
        for row in reports if new else ():
            verdicts.mark_stale(conn, peer_id, row.session_id)
        return HeldSinceBackup(
            sessions=[_held_session(conn, row) for row in reports],
            destroyed=[json.loads(one) for one in store.cells_certificates(conn, peer_id)],
            unreported=store.unreported_since(conn, peer_id, since + MARGIN),
        )

    return await call.services.database.write(write)


def declared_restores(conn: Connection, peer_id: str) -> list[Restore]:
    """Those with a valid signature. None reaches beyond the moment at which it arrived."""
    keys = peer_keys.keys_of(conn, peer_id)
    return [
        Restore(from_text(one.backup), min(from_text(one.restored), one.received_at))
        for one in store.declared(conn, peer_id)
        if is_signed(
            SignedRestore(backup=one.backup, restored=one.restored, signature=one.signature),
            peer_id,
            keys,
        )
    ]


def is_signed(restore: SignedRestore, peer_id: str, keys: list[str]) -> bool:
    said = restore.statement(peer_id)
    return any(PublicKey.from_text(key).verify(said, restore.signature) for key in keys)


def _held_session(conn: Connection, row: InboxRow) -> HeldSession:
    of = row.peer_id, row.session_id
    followed = peers.followed_row(conn, *of)
    return HeldSession(
        session_id=row.session_id,
        title=followed.title if followed else "",
        reports=[*(one.sha256 for one in peers.returned_reports(conn, *of)), row.sha256],
        documents=[one.sha256 for one in issuing.versions(conn, *of)],
    )


async def return_file(call: Call) -> Response:
    """A report, document or attachment, as the caller sent it, once it declared a restore."""
    of, sha256 = (call.principal.peer_id or "", call.path["session_id"]), call.path["sha256"]
    services, read = call.services, call.services.database.read
    newest = await read(peers.inbox_row, *of)
    if newest is None or not await read(store.declared, of[0]):
        raise NotFound
    blobs = {one.sha256: one.blob for one in await read(peers.returned_reports, *of)}
    blobs[newest.sha256] = newest.blob
    if not await read(disposals.destroyed, of[1], "papers"):
        blobs |= await read(attachments.received, *of)
    documents = {one.sha256: one.sealed for one in await read(issuing.versions, *of)}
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
