"""Report delivery through the outbox, from a session's end to the committee's receipt.

Every step is idempotent. After a crash, unfinished work is found in the database: files
without an outbox message, a message without a receipt, or a receipt that is not yet in
the session's log.
"""

import asyncio
import hashlib
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any

import structlog

from server.base.model import Done
from server.base.texts import say
from server.base.times import VIETNAM, to_text
from server.documents.reports.bundle import (
    FORMS,
    KINDS,
    ReportPackage,
    build_signed_report,
    pack_report,
    unpack_report,
)
from server.federation.cell.app_client import AppClient
from server.federation.protocol import statements
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import ReportReceipt
from server.session.log.chain import Entry
from server.session.log.events import DocumentsNumbered, ReportReceived, ReportSealed
from server.session.log.state import State
from server.session.minutes.facts import FoldedLog, extend_folded_log, fold_ended_log
from server.session.minutes.numbers import kinds_of, register_years
from server.store.accounts.rulings import rules_on
from server.store.core import CoreServices
from server.store.database import Connection, RowMapping
from server.store.documents import register
from server.store.documents import reports as report_store
from server.store.federation import peers as store
from server.store.meeting import events as event_store
from server.store.recordings import retention
from voting.signing import PublicKey

FIRST_DELAY, LONGEST_DELAY = 1.0, 300.0  # seconds
FINAL_DOCUMENTS = ("minutes", "report")  # documents that a correction leaves as they were sealed
log = structlog.get_logger()


class BadReceipt(Exception):
    """The answer is not that peer's signed receipt for what we sent."""


def backoff_delay(attempts: int, random: float) -> float:
    """Return the backoff in seconds after `attempts` failures; `random` is from 0 to 1.

    It doubles from one second to five minutes. Jitter of a quarter either way keeps cells
    from all retrying at once when their committee comes back.
    """
    steady = min(LONGEST_DELAY, FIRST_DELAY * 2.0 ** min(attempts, 20))
    return steady * (0.75 + 0.5 * random)


def package_blob(session_id: str, version: int = 1) -> str:
    return f"report/{_named(session_id, version)}.zip"


def _named(session_id: str, version: int) -> str:
    """Every version keeps files of its own: what was sealed is never written over."""
    return session_id if version == 1 else f"{session_id}-v{version}"


def _file_blob(session_id: str, version: int, name: str) -> str:
    return f"report/{_named(session_id, version)}-{name}"


class ReportSender:
    """Renders and signs reports, queues them in the outbox, and sends due messages.

    There is one per worker, and only the leading worker uses it. `random` returns numbers
    from 0 to 1.
    """

    def __init__(
        self,
        services: CoreServices,
        app: AppClient,
        client: PeerClient,
        random: Callable[[], float],
    ) -> None:
        self.services, self.app, self.client, self.random = services, app, client, random
        self._sealed: set[tuple[str, int]] = set()  # told by the log; spares reading it again

    async def advance(self, session_id: str) -> bool:
        """Brings an ended session's report as far as it can go without the committee.

        True when a message was put into the outbox.
        """
        database = self.services.database
        version = await database.read(report_store.version, session_id)
        blob = package_blob(session_id, version)
        if (session_id, version) not in self._sealed:
            files = await database.read(report_store.file_row, session_id, "minutes", "json")
            if files is None or files["blob"] != _file_blob(session_id, version, "minutes.json"):
                await self._render(session_id, version)
            await self._log_report_signed(session_id, blob)
            self._sealed.add((session_id, version))
        message = await database.read(store.report_message, session_id)
        if message is None or message["blob"] != blob:
            if await database.read(store.committee) is not None:
                await self._queue(session_id, blob)
                return True
        elif message["state"] == "received":
            await self._log_receipt(message)
        return False

    async def send_due(self) -> int:
        """Sends what is due; how many messages were taken by the other side."""
        rows = await self.services.database.read(store.due, self.services.clock())
        return sum([await self._send(row) for row in rows])

    async def _assign_numbers(self, session_id: str, state: State) -> None:
        """Assign document numbers and log them before any document is rendered with them."""
        if state.numbers or state.report_sealed or state.ended_at is None:
            return
        day = state.ended_at.astimezone(VIETNAM).date()
        rules = await self.services.database.read(rules_on, day)
        years, cell_id = register_years(rules, state.ended_at), state.convened.cell_id
        numbers = await self.services.database.write(
            register.assign, session_id, cell_id, years, kinds_of(state)
        )
        await self.app.append_event(session_id, DocumentsNumbered(years[0], numbers))

    async def _render(self, session_id: str, version: int) -> None:
        """Files first, then their rows: rows without files never exist."""
        services = self.services
        entries = await services.database.read(event_store.entries_after, session_id, 0)
        told = await asyncio.to_thread(_replay_log, session_id, entries)
        await self._assign_numbers(session_id, told.whole)
        later = await services.database.read(event_store.entries_after, session_id, len(entries))
        told, key = extend_folded_log(told, (entry.logged() for entry in later)), services.keys.seal
        written: dict[str, bytes] = {}
        if version > 1:
            former = await self._package(package_blob(session_id, version - 1))
            written = {n: data for n, data in former.files.items() if n.startswith(FINAL_DOCUMENTS)}
        package = await asyncio.to_thread(
            build_signed_report, session_id, entries + later, key, written, told
        )
        rows = []
        for name, data in package.files.items():
            kind, _, form = name.partition(".")
            if kind not in KINDS or form not in FORMS:
                continue
            blob = _file_blob(session_id, version, name)
            await services.blobs.put(blob, data)
            rows.append(
                {
                    "kind": kind,
                    "form": form,
                    "sha256": hashlib.sha256(data).hexdigest(),
                    "size": len(data),
                    "blob": blob,
                    "created_at": services.clock(),
                }
            )
        whole = pack_report(package, key.public.spki, services.keys.rotations)
        await services.blobs.put(package_blob(session_id, version), whole)
        await services.database.write(report_store.put_files, session_id, rows)
        log.info("report_rendered", session=session_id)

    async def _package(self, blob: str) -> ReportPackage:
        return unpack_report(await self.services.blobs.get(blob))

    async def _is_logged(
        self, session_id: str, kind: type[ReportSealed | ReportReceived], sha256: str
    ) -> bool:
        """Return whether the log has an event of this kind for the report with that SHA-256."""
        told = await self.services.database.read(retention.logged_payloads, session_id, kind.TYPE)
        return any(one["sha256"] == sha256 for one in told)

    async def _log_report_signed(self, session_id: str, blob: str) -> None:
        package = await self._package(blob)
        if await self._is_logged(session_id, ReportSealed, package.sha256):
            return
        files = tuple((file["name"], file["sha256"]) for file in package.manifest["files"])
        sealed = ReportSealed(package.sha256, files, package.key_id, package.signature)
        await self.app.append_event(session_id, sealed)

    async def _queue(self, session_id: str, blob: str) -> None:
        """Puts the report into the outbox, once there is somebody to send it to."""
        services, now = self.services, self.services.clock()
        digest = (await self._package(blob)).sha256

        def write(conn: Connection) -> None:
            to, last = store.committee(conn), store.report_message(conn, session_id)
            if to is None or (last is not None and last["blob"] == blob):
                return
            message = {
                "id": services.new_id(),
                "peer_id": to["id"],
                "kind": "report",
                "session_id": session_id,
                "blob": blob,
                "sha256": digest,
                "state": "waiting",
                "created_at": now,
                "next_try_at": now,
            }
            store.put_message(conn, message)

        await services.database.write(write)

    async def _send(self, row: RowMapping) -> bool:
        services = self.services
        try:
            receipt = await self._exchange(row)
        except (PeerUnavailable, PeerRefused, BadReceipt) as error:
            seconds = backoff_delay(row["attempts"], self.random())
            again = services.clock() + timedelta(seconds=seconds)
            await services.database.write(store.schedule_retry, row["id"], again, reason_vi(error))
            log.warning(
                "delivery_failed", kind=row["kind"], reason=str(error), again_in=round(seconds, 1)
            )
            return False
        if receipt is None:
            await services.database.write(store.acknowledge, row["id"], "acknowledged", None)
            return True
        kept = receipt.model_dump_json()
        await services.database.write(store.acknowledge, row["id"], "received", kept)
        return True

    async def _exchange(self, row: RowMapping) -> ReportReceipt | None:
        """Sends one message. Raises PeerUnavailable, PeerRefused or BadReceipt."""
        to = PeerAddress(row["peer_id"], row["url"])
        if row["kind"] == "report":
            data = await self.services.blobs.get(row["blob"])
            receipt = await upload_resumable(
                self.client, to, "/api/peer/reports", data, ReportReceipt, again=row["attempts"] > 0
            )
            check_receipt(receipt, dict(row))
            return receipt
        path = f"/api/peer/{row['kind']}"
        await self.client.post(to, path, row["body"].encode(), "application/json", Done)
        return None

    async def _log_receipt(self, message: RowMapping) -> None:
        receipt = ReportReceipt.model_validate_json(message["receipt"])
        session_id = message["session_id"]
        if not await self._is_logged(session_id, ReportReceived, receipt.sha256):
            await self.app.append_event(
                session_id,
                ReportReceived(
                    receipt.committee,
                    receipt.number,
                    to_text(receipt.received_at),
                    receipt.sha256,
                    receipt.key_id,
                    receipt.signature,
                ),
            )
        await self.services.database.write(store.finish_message, message["id"])


def _replay_log(session_id: str, entries: Sequence[Entry]) -> FoldedLog:
    return fold_ended_log(session_id, [entry.logged() for entry in entries])


def check_receipt(receipt: ReportReceipt, row: Mapping[str, Any]) -> None:
    """That peer's signature over our report and no other. Raises BadReceipt."""
    key = PublicKey.from_text(row["spki"])
    said = statements.receipt(
        row["session_id"], row["sha256"], receipt.number, receipt.committee, receipt.received_at
    )
    ours = receipt.session_id == row["session_id"] and receipt.sha256 == row["sha256"]
    if not ours or receipt.key_id != key.key_id or not key.verify(said, receipt.signature):
        raise BadReceipt("signature")


def reason_vi(error: Exception) -> str:
    """Why a delivery waits, as the chair reads it."""
    match error:
        case PeerUnavailable(code="disk_full"):
            return say("submission.error.full")
        case PeerRefused(code="peer_removed"):
            return say("refused.peer_removed")
        case PeerUnavailable():
            return say("submission.error.away")
        case PeerRefused(code="report_differs"):
            return say("submission.error.differs")
        case PeerRefused(status=401):
            return say("submission.error.not_confirmed")
        case BadReceipt():
            return say("submission.error.receipt")
        case _:
            return say("submission.error.refused")
