"""Background jobs for issued documents.

They send reminders, send signed documents after their report, verify received
documents, and renew time stamps before they expire.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from server.blobs import BlobMissing
from server.core import CoreServices
from server.http.model import Done
from server.issuing.judging import verify_received_document
from server.issuing.record import Record, sha256_of
from server.issuing.reminders import send_due_reminders
from server.issuing.signing import renew_timestamp
from server.store import accounts, submission
from server.store import issuing as store
from server.store.database import Connection, RowMapping
from server.submission.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.submission.delivery import backoff_delay
from server.submission.pieces import upload_resumable
from server.texts import say

PATH, A_DAY = "/api/peer/issued", timedelta(days=1)


class IssuedDocumentJobs:
    def __init__(
        self, services: CoreServices, client: PeerClient, chance: Callable[[], float]
    ) -> None:
        self.services, self.client, self.chance = services, client, chance

    async def remind(self) -> None:
        await send_due_reminders(self.services)

    async def send_due(self) -> None:
        database = self.services.database
        for row in await database.read(store.to_send, self.services.clock()):
            await database.write(store.put, row, await self._sent(row))

    async def _sent(self, row: RowMapping) -> dict[str, Any]:
        """Tries once; the columns that say what came of it."""
        services, error = self.services, ""
        report = await services.database.read(submission.report_message, row["session_id"])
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

    async def check_next_due(self) -> None:
        """Verifies the next due received document, or renews a time stamp of our own.

        It handles one document per call, because each takes a second of CPU time.
        """
        services, now = self.services, self.services.clock()
        row = await services.database.read(store.next_due_for_check, now)
        if row is None:
            return
        # Put off first, so that one that fails holds up no others.
        await services.database.write(store.put, row, {"look_at": now + A_DAY})
        if row["peer_id"] != store.OURS:
            await verify_received_document(services, row)
        elif not await renew_timestamp(services, row):
            await services.database.write(self._tell_administrators)

    def _tell_administrators(self, conn: Connection) -> None:
        told = {"code": "stamps_ending", "params": {}, "created_at": self.services.clock()}
        ids = {
            sha256_of(f"stamps/{one}".encode())[:40]: one
            for one in accounts.administrator_ids(conn)
        }
        notices = [{"id": key, "account_id": one, **told} for key, one in ids.items()]
        store.replace_notices(conn, list(ids), notices)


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
