"""Collects the evidence about a report's recording, asking the cell no more than necessary."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Literal, NamedTuple, cast

from recording.manifest import NAME as MANIFEST
from server.base.threads import in_thread_pool
from server.federation.protocol.client import PeerClient
from server.recordings.committee import decryption_check, file_checks
from server.recordings.committee.assessment import was_recorded
from server.recordings.committee.evidence import (
    load_recording_evidence,
    refresh_manifest,
    reload_recording_evidence,
)
from server.recordings.committee.evidence_types import ManifestFetchResult, RecordingEvidence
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
# After a cell was unreachable, the job does not wait for another timeout for this long.
AWAY_INTERVAL = timedelta(minutes=5)


class CollectedRecording(NamedTuple):
    evidence: RecordingEvidence  # as it was before the files were hashed
    has_more_to_hash: bool  # the job has to continue


class _RequestPlan(NamedTuple):
    """Whether to ask the cell for its recording's manifest."""

    should_ask: bool
    # Only members' answers have changed. A request now would tell the cell when they were given.
    is_quiet: bool
    response: ManifestFetchResult  # the response to assume if the cell is not asked


async def collect_recording(
    services: CoreServices, row: ReceivedReport, log: Sequence[VerifiedEntry], trigger: Trigger
) -> CollectedRecording:
    """Fetches the manifest and hashes the files that are due."""
    evidence = await load_recording_evidence(services, row, "unasked")
    now = services.clock()
    if trigger != "full" and not _has_recording(log, evidence):
        # If a recording exists although the log denies it, the job `manifests` finds it.
        return CollectedRecording(evidence, has_more_to_hash=False)
    plan = await _plan_request(services, row, evidence, trigger, now)
    response = plan.response
    async with PeerClient(services.keys, services.clock) as client:
        if plan.should_ask:
            response = await refresh_manifest(services, client, row)
            await services.database.write(verdicts.put_cell_response, row, response, now)
            evidence = await reload_recording_evidence(services, row, evidence)
        optional_paths = await file_checks.find_optional_files(services, log, evidence)
        evidence = replace(evidence, answer=response, optional=optional_paths)
        # Asking again while files are queued does not restart the check of those that are done.
        awaited_paths = (path for path in evidence.queued if not evidence.is_overdue(path))
        should_check_all = trigger == "full" and optional_paths.isdisjoint(awaited_paths)
        queue = await file_checks.queue_files(services, row, log, evidence, should_check_all)
        due_files = file_checks.due_files(row, queue, evidence, now, waiting=trigger != "job")
        if plan.should_ask and not queue:
            due_files = await in_thread_pool(
                file_checks.spot_check_files, services, row, log, evidence
            )
        source = evidence
        if plan.is_quiet and not plan.should_ask:
            source = replace(evidence, answer="unasked")
        is_unfinished = await file_checks.hash_files(services, client, row, due_files, source)
    is_left_to_job = trigger != "job" and (plan.is_quiet or not due_files)
    has_more_to_hash = bool(queue) and (is_unfinished or is_left_to_job)
    return CollectedRecording(evidence, has_more_to_hash)


async def _plan_request(
    services: CoreServices,
    row: ReceivedReport,
    evidence: RecordingEvidence,
    trigger: Trigger,
    now: datetime,
) -> _RequestPlan:
    verdict = await services.database.read(verdicts.get, row)
    asked_at = verdict.cell_asked_at if verdict else None
    response: ManifestFetchResult = "unasked"
    is_outdated = True
    if verdict and asked_at:
        response = cast(ManifestFetchResult, verdict.cell_response)
        interval = ASK_INTERVAL
        if not verdict.mac and trigger == "job" and row.state != "received":
            # One ruling discards years of verdicts, so older reports are asked about less often.
            interval = max(interval, asked_at - row.received_at)
        is_outdated = not timedelta(0) <= now - asked_at < interval
    is_quiet = asked_at is not None and verdicts.only_answers_changed(verdict)
    needs_manifest = is_outdated or MANIFEST not in evidence.held
    should_ask = trigger == "full" or (needs_manifest and not is_quiet)
    was_unreachable = await services.database.read(
        verdicts.was_unreachable, row.peer_id, now - AWAY_INTERVAL
    )
    if was_unreachable and should_ask and trigger == "job":
        should_ask = False
        response = "gone" if response == "gone" else "away"
    return _RequestPlan(should_ask, is_quiet, response)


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
    late_speech = await check_supplement(services, row, log, evidence)
    if evidence.copies:
        late_speech += await check_lost_speech(services, row, log, evidence)
    if evidence.held:  # decrypting reads files, and may have found one damaged
        evidence = await reload_recording_evidence(services, row, evidence)
    return replace(evidence, unsealing=sample, late=late_speech)


def _has_recording(log: Sequence[VerifiedEntry], evidence: RecordingEvidence) -> bool:
    try:
        return bool(evidence.copies or evidence.last_head or logged_heads(log) or was_recorded(log))
    except DATA_ERRORS:  # the checks of the log report it
        return True
