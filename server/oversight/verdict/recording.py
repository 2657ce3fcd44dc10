"""Collects the evidence about a report's recording, asking the cell no more than necessary."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Literal, cast

from recording.manifest import NAME as MANIFEST
from server.base.threads import in_thread_pool
from server.federation.protocol.client import PeerClient
from server.recordings.committee import decryption_check, file_checks
from server.recordings.committee.assessment import (
    ManifestFetchResult,
    RecordingEvidence,
    was_recorded,
)
from server.recordings.committee.evidence import (
    load_recording_evidence,
    refresh_manifest,
    reload_recording_evidence,
)
from server.recordings.supplement.committee import check_lost_speech, check_supplement
from server.store.core import CoreServices
from server.store.federation import verdicts
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry
from server.verify.malformed import DATA_ERRORS
from server.verify.recording.manifest import logged_heads

# Who asked for a verdict: the job, an officer who opens the dossier, or one who wants a full check.
Trigger = Literal["job", "opened", "full"]
ASK_INTERVAL = timedelta(hours=1)  # a two-hour recording's manifest has about 10 MB
AWAY_INTERVAL = timedelta(minutes=5)  # in which the job does not wait for a timeout again


async def collect_recording(
    services: CoreServices, row: ReceivedReport, log: Sequence[VerifiedEntry], trigger: Trigger
) -> tuple[RecordingEvidence, bool]:
    """Fetches the manifest and hashes the files that are due.

    Returns the evidence from before the hashing, and whether the job has more to hash.
    """
    evidence = await load_recording_evidence(services, row, "unasked")
    now = services.clock()
    if trigger != "full" and not _has_recording(log, evidence):
        return evidence, False  # the job `manifests` finds a recording that the log denies
    stored = await services.database.read(verdicts.get, row)
    asked_at = stored.cell_asked_at if stored else None
    response = cast(ManifestFetchResult, stored.cell_response if stored and asked_at else "unasked")
    interval = ASK_INTERVAL
    if stored and asked_at and not stored.mac and trigger == "job" and row.state != "received":
        interval = max(interval, asked_at - row.received_at)  # one ruling discards years of these
    outdated = asked_at is None or not timedelta(0) <= now - asked_at < interval
    # A request after a member's answer would tell the cell when it was given.
    quiet = asked_at is not None and verdicts.only_answers_changed(stored)
    ask = trigger == "full" or (not quiet and (outdated or MANIFEST not in evidence.held))
    unreachable = services.database.read(verdicts.was_unreachable, row.peer_id, now - AWAY_INTERVAL)
    if await unreachable and ask and trigger == "job":
        ask = False
        response = "gone" if response == "gone" else "away"
    async with PeerClient(services.keys, services.clock) as client:
        if ask:
            response = await refresh_manifest(services, client, row)
            await services.database.write(verdicts.put_cell_response, row, response, now)
            evidence = await reload_recording_evidence(services, row, evidence)
        optional = await file_checks.find_optional_files(services, log, evidence)
        evidence = replace(evidence, answer=response, optional=optional)
        # Asking again while files are queued does not restart the check of those that are done.
        awaited = (path for path in evidence.queued if not evidence.is_overdue(path))
        everything = trigger == "full" and optional.isdisjoint(awaited)
        queue = await file_checks.queue_files(services, row, log, evidence, everything)
        due = file_checks.due_files(row, queue, evidence, now, waiting=trigger != "job")
        if ask and not queue:
            due = await in_thread_pool(file_checks.spot_check_files, services, row, log, evidence)
        source = replace(evidence, answer="unasked") if quiet and not ask else evidence
        unfinished = await file_checks.hash_files(services, client, row, due, source)
    left_to_job = trigger != "job" and (quiet or not due)
    return evidence, bool(queue) and (unfinished or left_to_job)


async def examine_recording(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    evidence: RecordingEvidence,
) -> RecordingEvidence:
    """Returns the current evidence, with the results of decryption and of late speech."""
    evidence = await reload_recording_evidence(services, row, evidence)
    if not log:
        return evidence
    sample = await decryption_check.check_decryption(services, row, log, evidence)
    late = await check_supplement(services, row, log, evidence)
    if evidence.copies:
        late += await check_lost_speech(services, row, log, evidence)
    if evidence.held:  # decrypting reads files, and may have found one damaged
        evidence = await reload_recording_evidence(services, row, evidence)
    return replace(evidence, unsealing=sample, late=late)


def _has_recording(log: Sequence[VerifiedEntry], evidence: RecordingEvidence) -> bool:
    try:
        return bool(evidence.copies or evidence.last_head or logged_heads(log) or was_recorded(log))
    except DATA_ERRORS:  # the checks of the log report it
        return True
