"""Stores each report's verdict, serves it while it is valid, and renews it in the background."""

import hashlib
import time
from contextlib import suppress
from datetime import datetime, timedelta

from pydantic import Field

from server.base.interface_text import attach_english, extract_english
from server.base.release import VERSION
from server.base.threads import in_thread_pool
from server.documents.reports import queries as reports
from server.http.web_bundle import Bundle
from server.oversight.desk.indexing import RECEIPT_PRIORITY
from server.oversight.verdict.own_records import repair_own_records
from server.oversight.verdict.recording import ASK_INTERVAL, Trigger, collect_recording
from server.oversight.verdict.reported_logs import log_of_package, valid_entries_of_package
from server.oversight.verdict.verdict import verdict_of, verify_received_report
from server.recordings.committee.evidence import LONGEST_WAIT
from server.recordings.committee.evidence_types import RecordingEvidence
from server.recordings.queries import file_checks
from server.session.log.stages import BROKEN_OFF
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation import verdicts as store
from server.store.federation.peers import ReceivedReport
from server.store.federation.verdict_models import CheckProgress, Verdict
from server.store.meeting import sessions
from server.verify.chain import VerifiedEntry
from server.verify.findings import CHECK_FAILED, Findings
from server.verify.guard import attempting, not_checked

RETRY_DELAY = timedelta(minutes=10)  # after a check that failed or did not end
LEAST_INTERVAL = timedelta(minutes=1)
AGE_FACTOR = 4  # recheck at growing intervals, as deadlines pass and copies can be damaged
PAUSE_FACTOR = 2  # times a check's processor time, while a session runs on this installation


class StoredVerdict(Verdict):
    """A verdict as JSON. Only the release that stored it reads it; see `_mac`."""

    english: dict[int, str] = Field(default_factory=dict)


async def current_verdict(services: CoreServices, row: ReceivedReport, pages: str) -> Verdict:
    """Returns the stored verdict, or a new one if it is invalid. `pages` is our web bundle's hash.

    An old or unfinished verdict is then renewed in the background, before any other.
    """
    verdict = await _stored_or_new_verdict(services, row, pages)
    await services.database.write(store.move_to_front, row, services.clock())
    return verdict


async def _stored_or_new_verdict(
    services: CoreServices, row: ReceivedReport, pages: str
) -> Verdict:
    database = services.database
    now = services.clock()
    try:
        await repair_own_records(services, row)
        data = await _package(services, row)
    except Exception:  # the new check repeats both steps, and reports what fails
        return await check_and_store(services, row, pages, "opened")
    stored = await database.read(store.get, row)
    if stored is None or stored.mac != _mac(services, row, data, pages, stored.verdict):
        return await check_and_store(services, row, pages, "opened")
    parsed = StoredVerdict.model_validate_json(stored.verdict)
    verdict = attach_english(Verdict.from_row(parsed), parsed.english)
    on_board = {"marks": stored.marks, "for_cell": stored.for_cell}
    edited = verdict.answers and store.summary_of(verdict.answers) != on_board
    if edited or (verdict.expires_at and verdict.expires_at < now):
        return await check_and_store(services, row, pages, "opened")
    if now - verdict.checked_at >= (ASK_INTERVAL if verdict.intact else LEAST_INTERVAL):
        await database.write(store.recheck_by, row.peer_id, row.session_id, now)
    return await _with_progress(services, row, verdict)


async def check_and_store(
    services: CoreServices, row: ReceivedReport, pages: str, trigger: Trigger
) -> Verdict:
    """Computes the verdict anew and stores it.

    What fails is stored as "not checked". It is tried again soon, but only once: after that it is
    renewed at the growing intervals of any verdict.
    """
    data: bytes | None = None
    log: list[VerifiedEntry] = []
    recording = RecordingEvidence()
    has_more_files = False
    steps = Findings()
    with attempting("report", steps):
        data = await _package(services, row)
        log = await in_thread_pool(log_of_package, data) if data else []
    unread = next(iter(steps.found), None)
    with attempting("recording", steps):
        entries = log
        if data and not log:  # the recording is evidence even if the log is faulty
            entries = await in_thread_pool(valid_entries_of_package, data)
        recording, has_more_files = await collect_recording(services, row, entries, trigger)
    now = services.clock()
    retry = now + RETRY_DELAY
    before, revision = await services.database.write(
        lambda conn: (store.get(conn, row), store.schedule(conn, row, retry))
    )
    try:
        if unread:
            verdict = verdict_of(unread, now)
        else:
            verdict = await verify_received_report(
                services, row, data, log, recording, now, pages, steps
            )
        text = _as_json(verdict)
    except Exception as error:
        verdict = verdict_of(not_checked("report", error), now)
        text = _as_json(verdict)
    due = now if has_more_files else _next_check(row.received_at, now)
    if _has_failed_check(text) and not (before and _has_failed_check(before.verdict)):
        due = min(due, retry)
    mac = _mac(services, row, data, pages, text)
    # The verdict on a later sitting repeats this one's doubts.
    is_broken_off = any(entry.type in BROKEN_OFF for entry in log)

    def write(conn: Connection) -> None:
        if verdict.answers:
            store.put(conn, row, verdict.answers, now)
            marks = store.summary_of(verdict.answers)["marks"]
            if is_broken_off and marks != (before and before.marks):
                store.mark_later_stale(conn, row.peer_id, row.session_id)
        store.put_verdict(conn, row, revision, text, mac)
        store.reschedule(conn, row, retry, min(due, verdict.expires_at or due))

    await services.database.write(write)
    return await _with_progress(services, row, verdict)


def _as_json(verdict: Verdict) -> str:
    return StoredVerdict.from_row(verdict, english=extract_english(verdict)).model_dump_json()


def _has_failed_check(verdict_json: str) -> bool:
    """Searches the text, because a verdict that another release stored may not parse."""
    return f'"code":"{CHECK_FAILED}"' in verdict_json


def _next_check(received_at: datetime, now: datetime) -> datetime:
    """The times follow from the receipt alone, so they tell the cell nothing of other checks."""
    age = LEAST_INTERVAL
    while received_at + age <= now:
        age *= AGE_FACTOR
    return received_at + age


async def _package(services: CoreServices, row: ReceivedReport) -> bytes | None:
    with suppress(BlobMissing):
        return await services.blobs.get(row.blob)
    return None


def _mac(
    services: CoreServices, row: ReceivedReport, data: bytes | None, pages: str, verdict: str
) -> str:
    """Binds a verdict to the report's bytes and this release, against edits of the database."""
    package = hashlib.sha256(data or b"").hexdigest()
    bound = VERSION, pages, row.session_id, row.sha256, row.state, package, verdict
    return services.keys.mac("verdict", "\n".join(bound).encode())


async def _with_progress(services: CoreServices, row: ReceivedReport, verdict: Verdict) -> Verdict:
    """Brings the count of checked files up to date."""
    if verdict.progress is None:
        return verdict
    since = services.clock() - LONGEST_WAIT
    left = await services.database.read(file_checks.count, row.peer_id, row.session_id, since)
    files = max(verdict.progress.files, left)
    progress = CheckProgress(files=files, files_checked=files - left)
    return verdict.model_copy(update={"progress": progress})


class VerdictChecker:
    """The background job that checks one received report per run. Workers may share it."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._pages: str | None = None

    async def run(self) -> datetime | None:
        services = self.services
        now = self.services.clock()
        read = services.database.read
        write = services.database.write
        due = await read(store.next_to_check, now)
        if due is None:
            return await read(store.next_due)
        if await read(reports.unreported, now - RECEIPT_PRIORITY):
            return now + timedelta(seconds=1)  # a chair on this installation waits for a receipt
        if not await write(store.claim, due, now, now + RETRY_DELAY):
            return now  # another worker was faster
        row = await read(peers.received, due.session_id)
        if row is None or row.peer_id != due.peer_id:
            # Another installation reported that id first, and officers are shown only its report.
            await write(store.schedule, due, None)
            return now
        if self._pages is None:
            self._pages = (await in_thread_pool(Bundle.load, services.config.web_dist)).hash
        began = time.process_time()
        await check_and_store(services, row, self._pages, "job")
        pause = PAUSE_FACTOR * (time.process_time() - began) if await read(sessions.running) else 0
        return services.clock() + timedelta(seconds=pause)
