"""Background jobs for issued documents.

They send reminders, send signed documents after their report, verify received
documents, and renew time stamps before they expire.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from server.base.model import Done
from server.base.texts import say
from server.documents.issuing.record import Record
from server.federation.cell.reports import backoff_delay
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import RowMapping
from server.store.documents import issuing as store
from server.store.federation import peers

PATH = "/api/peer/issued"


class IssuedDocumentJobs:
    def __init__(
        self, services: CoreServices, client: PeerClient, chance: Callable[[], float]
    ) -> None:
        self.services, self.client, self.chance = services, client, chance

    async def send_due(self) -> None:
        database = self.services.database
        for row in await database.read(store.to_send, self.services.clock()):
            await database.write(store.put, row, await self._sent(row))

    async def _sent(self, row: RowMapping) -> dict[str, Any]:
        """Tries once; the columns that say what came of it."""
        services, error = self.services, ""
        report = await services.database.read(peers.report_message, row["session_id"])
        if report is not None and report["state"] != "waiting":
            to = PeerAddress(report["peer_id"], report["url"])
            try:
                pdf = await services.blobs.get(Record.from_row(row).blob_name())
                data = row["sealed"].encode() + b"\n" + pdf
                await upload_resumable(self.client, to, PATH, data, Done, again=row["attempts"] > 0)
            except BlobMissing:
                error = say("refused.issued_missing")
            except (PeerUnavailable, PeerRefused) as problem:
                error = _why(problem)
            else:
                received = row["received_at"] or services.clock()
                return {"send_at": None, "attempts": 0, "error": "", "received_at": received}
        again = services.clock() + timedelta(seconds=backoff_delay(row["attempts"], self.chance()))
        return {"send_at": again, "attempts": row["attempts"] + 1, "error": error}


def _why(problem: PeerUnavailable | PeerRefused) -> str:
    match problem:
        case PeerUnavailable() | PeerRefused(code="issued_before_report"):
            return say("issuing.sending.away")
        case PeerRefused(status=404 | 405):
            return say("issuing.sending.old")
        case PeerRefused(code="issued_differs" | "peer_removed"):
            return say(f"refused.{problem.code}")
        case _:
            return say("issuing.sending.refused", code=problem.code[:40])
