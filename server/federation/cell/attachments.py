"""Forwards a session's attachments to the upper committee after its report.

The cell asks which attachments are there and sends the rest. This one mechanism covers
a new report, a committee that was upgraded or restored, and a copy found damaged.
Reports never wait for attachments.
"""

import hashlib
from collections.abc import Sequence
from typing import Any

import structlog

from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.federation.cell.resync import RECONCILE_INTERVAL
from server.federation.outbox import Kind, Message, Peer, address, has_failed
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.models import PapersHeld
from server.store.accounts.rulings import RuleBook
from server.store.attachment_blobs import file_blob
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import attachments as store
from server.store.federation.rows import ReportedAttachment
from voting.decision import DecisionKind

KIND, PATH, RULE = "attachment", "/api/peer/papers", "archive.papers_handed_over"
log = structlog.get_logger()


def may_forward(paper: ReportedAttachment) -> bool:
    """Return whether an attachment may be sent to the committee.

    It may not if it concerns individuals, as declared for it or its agenda item or as
    follows from the item's kind of decision. Nor may one that was attached while
    attachments were not being forwarded.
    """
    general = paper.decision in (None, DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
    return general and not (paper.contents or paper.item_contents or paper.stays)


class AttachmentSender:
    """Asks which attachments the committee has, and sends the rest."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._missing: dict[str, set[str]] = {}  # ids, by the committee that lacks them
        self._rejected: set[str] = set()  # its log does not name them, so it never accepts them

    def kinds(self) -> list[Kind[Any]]:
        return [
            Kind("attachment_list", _lists, self._compare, every=RECONCILE_INTERVAL, bulk=True),
            Kind(KIND, self._pending, self._send, bulk=True),
        ]

    async def _compare(self, to: Peer, _: None) -> None:
        self._missing[to.id] = set()
        if not (ours := await self.services.database.read(self._forwardable, to)):
            return
        there = set((await self.client.get(address(to), PATH, PapersHeld)).papers)
        self._missing[to.id] = {
            row.id
            for row in ours
            if (row.session_id, row.sha256) not in there and row.id not in self._rejected
        }

    def _forwardable(self, conn: Connection, to: Peer) -> list[ReportedAttachment]:
        today = self.services.clock().astimezone(VIETNAM).date()
        book = RuleBook(conn)
        return [
            row
            for row in store.reported(conn, to.id)
            if may_forward(row) and book.of_cell(("", row.cell_id), today).flag(RULE)
        ]

    def _pending(self, conn: Connection, to: Peer) -> Sequence[Message[ReportedAttachment]]:
        if not (missing := self._missing.get(to.id)):
            return []
        # Read again, because the attachment or the rule may have changed since the comparison.
        rows = [row for row in self._forwardable(conn, to) if row.id in missing]
        return [Message(row.id, row, row.session_id) for row in rows]

    async def _send(self, to: Peer, row: ReportedAttachment) -> None:
        data = await self.services.blobs.get(file_blob(row.id))
        if (await in_thread_pool(hashlib.sha256, data)).hexdigest() != row.sha256:
            raise BlobMissing(file_blob(row.id))
        again = await self.services.database.read(has_failed, to, KIND, row.id)
        path = f"{PATH}/{row.session_id}"
        try:
            await upload_resumable(self.client, address(to), path, data, Done, again)
        except PeerRefused as refusal:
            if refusal.code != "paper_unknown":
                raise
            log.warning("paper_refused", session=row.session_id, reason=str(refusal))
            self._rejected.add(row.id)
        self._missing[to.id].discard(row.id)


def _lists(conn: Connection, to: Peer) -> Sequence[Message[None]]:
    """Each new receipt makes a new key, so that the comparison is due at once."""
    return [Message(str(store.count_reports(conn, to.id)), None)]
