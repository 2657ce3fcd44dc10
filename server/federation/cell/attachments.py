"""Replicates a session's attachments to the committee, after the report so as not to delay it."""

import hashlib

from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.federation.outbox import RetryLater, explain_error
from server.federation.protocol.client import PeerRefused
from server.federation.queries import attachments, holdings
from server.federation.queries.attachments import ReportedAttachment
from server.federation.queries.holdings import Held
from server.federation.replication import (
    LONGEST_RETRY_DELAY,
    Link,
    Replica,
    Scope,
    query,
)
from server.store.accounts.rulings import RuleBook
from server.store.attachment_blobs import file_blob
from server.store.blobs import BlobMissing
from server.store.database import Connection
from voting.decision import DecisionKind

PATH = "/api/peer/papers"
RULE = "archive.papers_handed_over"


def may_forward(paper: ReportedAttachment) -> bool:
    """Returns whether an attachment may be sent to the committee.

    It may not if it concerns individuals, as declared for it or its agenda item or as
    follows from the item's kind of decision. Nor may one that was attached while
    attachments were not being forwarded.
    """
    general = paper.decision in (None, DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
    return general and not (paper.contents or paper.item_contents or paper.stays)


def _forwardable(conn: Connection, scope: Scope) -> Held:
    book = RuleBook(conn)
    today = scope.services.clock().astimezone(VIETNAM).date()
    return [
        (row.session_id, row.sha256)
        for row in attachments.reported(conn, scope.subjects)
        if may_forward(row) and book.of_cell(("", row.cell_id), today).flag(RULE)
    ]


async def _send(link: Link, session_id: str, sha256: str) -> None:
    rows = await link.services.database.read(attachments.reported, [session_id])
    blob = next(file_blob(row.id) for row in rows if row.sha256 == sha256)
    data = await link.services.blobs.get(blob)
    if (await in_thread_pool(hashlib.sha256, data)).hexdigest() != sha256:
        raise BlobMissing(blob)
    try:
        await link.upload(f"{PATH}/{session_id}", data, Done)
    except PeerRefused as refusal:
        if refusal.code != "paper_unknown":
            raise
        # The reported log does not name it, which no prompt retry would change.
        raise RetryLater(explain_error(refusal), LONGEST_RETRY_DELAY) from refusal


ATTACHMENTS = Replica(
    "attachment",
    "documents",
    _forwardable,
    query(holdings.received_attachments),
    send=_send,
    bulk=True,
)
