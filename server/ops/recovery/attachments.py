"""Fetches a restored cell's lost attachments back from its committee."""

import hashlib
from dataclasses import asdict

from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import from_text
from server.documents.issuing.kinds import fold_history
from server.documents.papers.page_images import render_attachment
from server.federation.outbox import RetryLater
from server.federation.queries import holdings
from server.federation.replication import LONGEST_RETRY_DELAY, Link, Replica, query
from server.meeting.convening.attachments import store_files
from server.meeting.convening.previews import Paper
from server.ops.recovery.outbox import PATH
from server.store.archive import disposals
from server.store.attachment_blobs import attachment_folder
from server.store.database import Connection
from server.store.meeting import convening, events
from server.store.tables.meeting import DocumentRow


async def _fetch(link: Link, session_id: str, sha256: str) -> None:
    """Downloads a lost attachment from the committee, if the session's log has its hash.

    Two agenda items may share the file.
    """
    services = link.services
    entries = await services.database.read(events.entries_after, session_id, 0)
    logged = (await in_thread_pool(fold_history, entries)).state.documents
    lines = [line for line in logged if line.sha256 == sha256]
    data = await link.download(f"{PATH}/{session_id}/{sha256}") if lines else b""
    if not lines or (await in_thread_pool(hashlib.sha256, data)).hexdigest() != sha256:
        raise RetryLater(say("outbox.error.not_ours"), LONGEST_RETRY_DELAY)
    _, pages = await render_attachment([data])
    for line in lines:
        await store_files(services, line.id, Paper(line.name, data, pages))

    def add(conn: Connection) -> bool:
        if disposals.destroyed(conn, session_id, "papers"):  # during the download
            return False
        for line in lines:
            values = asdict(line)
            values["uploaded_at"] = from_text(line.uploaded_at)
            row = DocumentRow(**values, session_id=session_id, uploaded_by="", stays=False)
            convening.create_document(conn, row)
        return True

    if not await services.database.write(add):
        for line in lines:
            await services.blobs.clear(attachment_folder(line.id))


LOST_ATTACHMENTS = Replica(
    "lost_attachment",
    "documents",
    query(holdings.own_attachments),
    query(holdings.received_attachments),
    fetch=_fetch,
    bulk=True,
)
