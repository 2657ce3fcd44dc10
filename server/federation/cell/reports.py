"""Prepares an ended session's report: renders, signs and queues it, then logs its receipt.

Every step is idempotent. After a crash, unfinished work is found in the database: files
without an outbox message, a message without a receipt, or a receipt that is not yet in
the session's log.
"""

import asyncio
import hashlib
from collections.abc import Sequence
from typing import Any

import structlog

from server.base.errors import Unavailable
from server.base.texts import say
from server.base.times import VIETNAM, to_text
from server.documents.issuing.queries import register
from server.documents.reports import queries as reports
from server.documents.reports.bundle import (
    FORMS,
    KINDS,
    PackageUnusable,
    ReportPackage,
    build_signed_report,
    pack_report,
    unpack_report,
)
from server.federation.cell.app_client import AppClient
from server.federation.cell.progress import committee_for
from server.federation.protocol.models import ReportReceipt
from server.session.log.chain import Entry
from server.session.log.events import DocumentsNumbered, ReportReceived, ReportSealed
from server.session.log.state import State
from server.session.minutes.facts import FoldedLog, extend_folded_log, fold_ended_log
from server.session.minutes.numbers import kinds_of, register_years
from server.store.accounts.rulings import rules_of_cell
from server.store.archive import retention
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox, report_obstacles, restores
from server.store.federation import peers as store
from server.store.meeting import events as event_store
from server.store.tables.federation import SentReport

FINAL_DOCUMENTS = ("minutes", "report")  # documents that a correction leaves as they were sealed
log = structlog.get_logger()


def package_blob(session_id: str, version: int = 1) -> str:
    return f"report/{_version_name(session_id, version)}.zip"


def _version_name(session_id: str, version: int) -> str:
    """Returns a report version's file stem, so that a sealed report is never overwritten."""
    return session_id if version == 1 else f"{session_id}-v{version}"


def _file_blob(session_id: str, version: int, name: str) -> str:
    return f"report/{_version_name(session_id, version)}-{name}"


async def store_report_files(
    services: CoreServices, session_id: str, version: int, package: ReportPackage
) -> list[dict[str, Any]]:
    """Stores a report package's documents as blobs, and returns their database rows."""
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
    return rows


class ReportPreparer:
    """Renders, signs and queues session reports. The outbox sends them."""

    def __init__(self, services: CoreServices, app: AppClient) -> None:
        self.services = services
        self.app = app
        self._sealed: set[tuple[str, int]] = set()  # known from the log; saves reading it again

    async def advance_all(self) -> None:
        """Runs each ended session's pending report steps; a failure does not stop the rest."""
        failure: Exception | None = None
        for session_id in await self.services.database.read(reports.unreported):
            try:
                obstacle = await self.advance(session_id)
            except Exception as error:
                obstacle = _explain_failure(session_id, error)
                failure = error
            try:
                await self._tell_chair(session_id, obstacle)
            except Unavailable as error:  # the chair is then told that the report is late
                failure = failure or error
        if failure:
            raise failure

    async def _tell_chair(self, session_id: str, obstacle: str) -> None:
        database = self.services.database
        if obstacle != await database.read(report_obstacles.get, session_id):
            await database.write(report_obstacles.put, session_id, obstacle, self.services.clock())

    async def advance(self, session_id: str) -> str:
        """Runs the pending steps for a report: render, sign, queue and log the receipt.

        Returns the sentence on what it must wait for, or "".
        """
        database = self.services.database
        version = await database.read(reports.version, session_id)
        blob = package_blob(session_id, version)
        if (session_id, version) not in self._sealed:
            files = await database.read(reports.file_row, session_id, "minutes", "json")
            if files is None or files.blob != _file_blob(session_id, version, "minutes.json"):
                if await database.read(restores.session_numbers_wait, session_id):
                    return say("submission.error.restored")
                await self._render(session_id, version)
            await self._log_report_signed(session_id, blob)
            self._sealed.add((session_id, version))
        message = await database.read(store.report_message, session_id)
        if message is None or message.blob != blob:
            to = await committee_for(self.services, session_id)
            if to is None:
                is_paired = await database.read(store.committees)
                return say("submission.error.unrouted") if is_paired else ""
            await self._queue(to.id, session_id, blob)
        elif message.state == "received":
            await self._log_receipt(message)
        return ""

    async def _assign_numbers(self, session_id: str, state: State) -> None:
        """Assigns document numbers and logs them before any document is rendered with them."""
        if state.numbers or state.report_sealed or state.ended_at is None:
            return
        day = state.ended_at.astimezone(VIETNAM).date()
        rules = await self.services.database.read(rules_of_cell, state.convened.cell_id, day)
        years = register_years(rules, state.ended_at)
        cell_id = state.convened.cell_id
        numbers = await self.services.database.write(
            register.assign, session_id, cell_id, years, kinds_of(state)
        )
        await self.app.append_event(session_id, DocumentsNumbered(years[0], numbers))

    async def _render(self, session_id: str, version: int) -> None:
        """Renders and signs a report, storing its files before the rows that refer to them."""
        services = self.services
        entries = await services.database.read(event_store.entries_after, session_id, 0)
        history = await asyncio.to_thread(_replay_log, session_id, entries)
        await self._assign_numbers(session_id, history.whole)
        later = await services.database.read(event_store.entries_after, session_id, len(entries))
        history = extend_folded_log(history, (entry.logged() for entry in later))
        key = services.keys.seal
        written: dict[str, bytes] = {}
        if version > 1:
            former = await self._package(package_blob(session_id, version - 1))
            written = {n: data for n, data in former.files.items() if n.startswith(FINAL_DOCUMENTS)}
        package = await asyncio.to_thread(
            build_signed_report, session_id, entries + later, key, written, history
        )
        rows = await store_report_files(services, session_id, version, package)
        packed = pack_report(package, key.public.spki, services.keys.rotations)
        await services.blobs.put(package_blob(session_id, version), packed)
        await services.database.write(reports.put_files, session_id, rows)
        log.info("report_rendered", session=session_id)

    async def _package(self, blob: str) -> ReportPackage:
        return unpack_report(await self.services.blobs.get(blob))

    async def _is_logged(
        self, session_id: str, kind: type[ReportSealed | ReportReceived], sha256: str
    ) -> bool:
        """Returns whether the log has an event of this kind for the report with that SHA-256."""
        payloads = await self.services.database.read(
            retention.logged_payloads, session_id, kind.TYPE
        )
        return any(payload["sha256"] == sha256 for payload in payloads)

    async def _log_report_signed(self, session_id: str, blob: str) -> None:
        package = await self._package(blob)
        if await self._is_logged(session_id, ReportSealed, package.sha256):
            return
        files = tuple((file["name"], file["sha256"]) for file in package.manifest["files"])
        event = ReportSealed(package.sha256, files, package.key_id, package.signature)
        await self.app.append_event(session_id, event)

    async def _queue(self, committee_id: str, session_id: str, blob: str) -> None:
        services = self.services
        now = self.services.clock()
        digest = (await self._package(blob)).sha256

        def write(conn: Connection) -> None:
            last = store.report_message(conn, session_id)
            if last is not None and last.blob == blob:
                return
            outbox.queue(
                conn,
                services.new_id(),
                committee_id,
                "report",
                session_id,
                now,
                sha256=digest,
                blob=blob,
            )

        await services.database.write(write)

    async def _log_receipt(self, message: SentReport) -> None:
        receipt = ReportReceipt.model_validate_json(message.receipt or "")
        session_id = message.session_id
        if not await self._is_logged(session_id, ReportReceived, receipt.sha256):
            await self.app.append_event(
                session_id,
                ReportReceived(
                    committee=receipt.committee,
                    number=receipt.number,
                    received_at=to_text(receipt.received_at),
                    sha256=receipt.sha256,
                    key_id=receipt.key_id,
                    signature=receipt.signature,
                ),
            )
        await self.services.database.write(outbox.finish, message.id)


def _explain_failure(session_id: str, error: Exception) -> str:
    """Logs a failure for the administrator, and returns the sentence for the chair."""
    if isinstance(error, BlobMissing):
        log.error("report_file_missing", session=session_id, blob=str(error))
        return say("outbox.error.file_missing")
    log.error("report_not_made", session=session_id, exc_info=error)
    if isinstance(error, PackageUnusable) and error.reason == "too_large":
        return say("submission.error.too_large")
    return say("submission.error.not_made")


def _replay_log(session_id: str, entries: Sequence[Entry]) -> FoldedLog:
    return fold_ended_log(session_id, [entry.logged() for entry in entries])
