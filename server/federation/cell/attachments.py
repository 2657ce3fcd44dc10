"""Forwards a session's attachments to the upper committee after its report.

The cell asks which attachments are there and sends the rest. This one mechanism covers
a new report, a committee that was upgraded or restored, and a copy found damaged.
Reports never wait for attachments.
"""

import hashlib
from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any

import structlog

from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.federation.cell.reports import backoff_delay
from server.federation.cell.resync import RECONCILE_INTERVAL
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import PapersHeld
from server.store.accounts.rulings import rules_on
from server.store.attachment_blobs import file_blob
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import RowMapping
from server.store.federation import attachments as store
from server.store.federation import peers
from server.store.meeting import sessions
from voting.decision import DecisionKind

PATH, RULE = "/api/peer/papers", "archive.papers_handed_over"
log = structlog.get_logger()


def may_forward(paper: Mapping[Any, Any]) -> bool:
    """Return whether an attachment may be sent to the committee.

    It may not if it concerns individuals, as declared for it or its agenda item or as
    follows from the item's kind of decision. Nor may one that was attached while
    attachments were not being forwarded.
    """
    general = paper["decision"] in (None, DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
    return general and not (paper["contents"] or paper["item_contents"] or paper["stays"])


class AttachmentSender:
    """Sends the attachments that the committee lacks. There is one per worker."""

    def __init__(
        self, services: CoreServices, client: PeerClient, chance: Callable[[], float]
    ) -> None:
        self.services, self.client, self.chance = services, client, chance
        self._due, self._reports, self._failed = services.clock(), 0, 0
        self._unfit: set[str] = set()  # the committee refused them: not again on its line

    async def run_if_due(self) -> None:
        """Forward after each new receipt and periodically, but not while a session runs."""
        read, clock = self.services.database.read, self.services.clock
        reports = await read(store.count_reports)
        if reports == self._reports and clock() < self._due:
            return
        if await read(sessions.running):
            return
        self._reports, self._due = reports, clock() + RECONCILE_INTERVAL
        try:
            await self._forward()
        except PeerUnavailable as error:
            self._due = clock() + timedelta(seconds=backoff_delay(self._failed, self.chance()))
            self._failed += 1
            log.info("papers_wait", reason=str(error))
        except PeerRefused as error:  # an earlier version, or we are not let in
            log.info("papers_wait", reason=str(error))
        else:
            self._failed = 0

    async def _forward(self) -> None:
        read, now = self.services.database.read, self.services.clock()
        committee, rules = (
            await read(peers.committee),
            await read(rules_on, now.astimezone(VIETNAM).date()),
        )
        if committee is None or not rules.flag(RULE):
            return
        to = PeerAddress(committee["id"], committee["url"])
        if not (ours := list(filter(may_forward, await read(store.reported, to.installation)))):
            return
        there = set((await self.client.get(to, PATH, PapersHeld)).papers)
        for paper in ours:
            if (paper["session_id"], paper["sha256"]) in there or paper["id"] in self._unfit:
                continue
            if await read(sessions.running):
                self._due = now
                return
            await self._send(to, paper)

    async def _send(self, to: PeerAddress, paper: RowMapping) -> None:
        """Send one attachment. A lost or damaged one is skipped; the fixity check reports it."""
        try:
            data = await self.services.blobs.get(file_blob(paper["id"]))
            if (await in_thread_pool(hashlib.sha256, data)).hexdigest() == paper["sha256"]:
                path = f"{PATH}/{paper['session_id']}"
                await upload_resumable(self.client, to, path, data, Done, again=self._failed > 0)
        except BlobMissing:
            return
        except PeerRefused as refusal:
            log.warning("paper_refused", session=paper["session_id"], reason=str(refusal))
            if refusal.code == "paper_unknown":
                self._unfit.add(paper["id"])
