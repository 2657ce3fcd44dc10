"""The background job that writes every received report and every decision to the report folder.

The folder decides whether an entry appears (see `disk.py`). The database lists what is done, so
that a run finds the rest without reading the folder.
"""

import asyncio
import errno
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from pathlib import Path
from typing import Annotated, Any, Concatenate

import structlog
from pydantic import BaseModel, Field, ValidationError

from server.archive import queries as archive_queries
from server.archive.deposit_forms import dossier_code, dossier_retention
from server.archive.report_folder import queries
from server.archive.report_folder.disk import ReportFolder, open_report_folder
from server.archive.report_folder.entries import Entry, FiledReport, decision_entry, report_entry
from server.archive.report_folder.queries import ReportVersion
from server.archive.report_folder.status import record_problem
from server.archive.tables import DossierNumberRow
from server.base.threads import in_thread_pool
from server.base.times import from_text, vietnam_day
from server.documents.reports.bundle import PackageUnusable, unpack_report, verify_report_package
from server.federation.committee.decisions import verified_record
from server.federation.protocol.models import ReportReceipt
from server.federation.tables import SignedDecision
from server.jobs.scheduler import Job
from server.store.accounts.rulings import rules_of_session
from server.store.accounts.security_log import write_audit
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys
from server.verify.malformed import DATA_ERRORS
from voting.signing import PublicKey, to_base64url

LOG_ACTION = "report_folder.write"
RETRY_DELAY = timedelta(seconds=30)
DISK_TIMEOUT = 120.0  # seconds; the folder is often on another machine
log = structlog.get_logger()


class Marker(BaseModel):
    """What the folder keeps of an entry: enough to repair a database that was restored."""

    source: Annotated[str, Field(max_length=120)]
    session_id: Annotated[str, Field(max_length=40)]
    year: Annotated[int, Field(ge=1, le=9999)]
    number: Annotated[int, Field(ge=1, lt=10**9)]


class FolderUnwritable(Exception):
    """The message is the system's name for the cause, such as ENOSPC."""


class ReportFolderWriter:
    def __init__(self, services: CoreServices, path: Path) -> None:
        self._services = services
        self._path = path
        # A disk that does not answer then blocks only this thread.
        self._disk_thread = ThreadPoolExecutor(1, "report-folder")
        self._has_read_markers = False

    async def run(self) -> datetime | None:
        """Writes what the folder lacks, and raises or ends the alarm."""
        services = self._services
        problem = None
        retry_at = None
        try:
            await self._prepare_folder()
            if damaged_sessions := await self._write_missing_entries():
                problem = {"code": "damaged", "session": damaged_sessions[0]}
        except FolderUnwritable as cause:
            problem = {"code": "unwritable", "folder": str(self._path), "cause": str(cause)}
            retry_at = services.clock() + RETRY_DELAY
            self._has_read_markers = False  # another disk may be there by then
        await record_problem(services, problem)
        return retry_at

    async def _prepare_folder(self) -> None:
        await self._on_disk(ReportFolder.check_writable)
        if not self._has_read_markers:
            await self._on_disk(ReportFolder.discard_unfinished)
            await self._record_unlisted_entries()
            self._has_read_markers = True

    async def _record_unlisted_entries(self) -> None:
        """Finishes and records the entries that the database lacks after a crash or a restore."""
        claimed_names = await self._on_disk(ReportFolder.claimed_names)
        written_names = await self._services.database.read(queries.written_names)
        for name in sorted(claimed_names - written_names):
            if marker := await self._on_disk(_read_marker, name):
                await self._on_disk(ReportFolder.release, name)
                await self._record(name, marker)

    async def _write_missing_entries(self) -> list[str]:
        """Returns the sessions that must wait, because our copy of their report is damaged."""
        read = self._services.database.read
        # Decisions are read first, so that each one's report is written before it.
        decisions = self._verified_in_order(await read(queries.unwritten_decisions))
        versions = await read(queries.unwritten_reports)
        if not (versions or decisions):
            return []
        await self._services.database.write(archive_queries.number_new_dossiers)
        damaged_sessions = []
        for version in versions:
            if not await self._write(version, version.sha256, report_entry):
                damaged_sessions.append(version.session_id)
        for signed in decisions:
            if not await self._write_decision(signed):
                damaged_sessions.append(signed["record"]["session"])
        return damaged_sessions

    def _verified_in_order(self, rows: Sequence[SignedDecision]) -> list[dict[str, Any]]:
        """Returns the decisions that bear our signature, oldest first, as `decision.json`."""
        keys = {key.key_id: key for key in self._services.keys.public_keys}
        decisions = [
            {"record": record, "signature": row.signature, "spki": to_base64url(key.spki)}
            for row in rows
            if (key := keys.get(row.key_id)) and (record := verified_record(row, key))
        ]
        return sorted(decisions, key=_decided_at)

    async def _write_decision(self, signed: dict[str, Any]) -> bool:
        record = signed["record"]
        version = await self._services.database.read(
            queries.report_version, record["session"], record["sha256"]
        )
        if version is None:
            return False
        return await self._write(
            version, signed["signature"], lambda report: decision_entry(report, signed)
        )

    async def _write(
        self, version: ReportVersion, source: str, build_entry: Callable[[FiledReport], Entry]
    ) -> bool:
        """Publishes and records one entry. Returns False if the report cannot be read."""
        number = await self._services.database.read(
            archive_queries.dossier_number_of, version.session_id
        )
        if number is None:
            return False
        try:
            report = await self._load_report(version, number)
            entry = await in_thread_pool(build_entry, report)
        except (BlobMissing, *DATA_ERRORS):
            log.warning("report_folder_entry_waits", session=version.session_id)
            return False
        marker = Marker(
            source=source, session_id=number.session_id, year=number.year, number=number.number
        )
        marker_bytes = marker.model_dump_json().encode()
        await self._on_disk(ReportFolder.publish, entry.name, entry.files, marker_bytes)
        await self._record(entry.name, marker)
        return True

    async def _load_report(self, version: ReportVersion, number: DossierNumberRow) -> FiledReport:
        """Loads a report, and verifies it again. Raises BlobMissing or PackageUnusable."""
        services = self._services
        read = services.database.read
        data = await services.blobs.get(version.blob)
        package = await in_thread_pool(unpack_report, data)
        if package.sha256 != version.sha256:
            raise PackageUnusable("manifest")
        keys = map(PublicKey.from_text, await read(peer_keys.keys_of, version.peer_id))
        await in_thread_pool(verify_report_package, package, keys)
        today = vietnam_day(services.clock())
        rules = await read(rules_of_session, version.session_id, today, version.peer_id)
        return FiledReport(
            data=data,
            package=package,
            receipt=ReportReceipt.model_validate_json(version.receipt),
            dossier_code=dossier_code(services.config.dossier_prefix, number),
            retention=dossier_retention(rules, from_text(package.manifest["starts_at"])),
        )

    async def _record(self, name: str, marker: Marker) -> None:
        now = self._services.clock()

        def write(conn: Connection) -> None:
            number = DossierNumberRow(marker.session_id, marker.year, marker.number)
            archive_queries.restore_dossier_number(conn, number)
            if queries.add_entry(conn, marker.source, name, now):
                write_audit(conn, now, None, LOG_ACTION, name)

        await self._services.database.write(write)

    async def _on_disk[**P, R](
        self, action: Callable[Concatenate[ReportFolder, P], R], *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Runs an action on the folder. Raises FolderUnwritable."""

        def run() -> R:
            with open_report_folder(self._path) as folder:
                return action(folder, *args, **kwargs)

        try:
            async with asyncio.timeout(DISK_TIMEOUT):
                return await asyncio.get_running_loop().run_in_executor(self._disk_thread, run)
        except OSError as error:  # also the timeout, which has no number
            cause = errno.errorcode.get(error.errno or errno.ETIMEDOUT, "?")
            raise FolderUnwritable(cause) from error


def _decided_at(signed: dict[str, Any]) -> datetime:
    return from_text(signed["record"]["reviewed_at"])


def _read_marker(folder: ReportFolder, name: str) -> Marker | None:
    """Returns None for something that we did not put there."""
    try:
        return Marker.model_validate_json(folder.read_marker(name))
    except FileNotFoundError, NotADirectoryError, ValidationError:
        return None


def report_folder_job(services: CoreServices) -> Job:
    path = services.config.report_dir
    if path is None:  # ends an alarm from the time when a folder was set
        return Job("report_folder", lambda: record_problem(services, None), max_interval=86400)
    writer = ReportFolderWriter(services, path)
    return Job("report_folder", writer.run, woken_by=["inbox", "signed_decision"])
