"""Computes the verdict on a received report.

The steps are: load the committee's own evidence, check the package against it, check the signed
documents, and answer an officer's questions from all findings. A check that fails to run becomes
a finding, and the others still run.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from server.base.threads import in_long_task_pool, in_thread_pool
from server.documents.issuing.kinds import SessionHistory, fold_history
from server.documents.issuing.queries import issuing
from server.documents.issuing.signature_status import (
    awaited_notes,
    correction_notes,
    document_faults,
    overdue_findings,
    passed_signatures,
    required_documents,
)
from server.documents.reports.bundle import (
    unpack_report,
)
from server.federation.committee.document_check import entries_of
from server.oversight.confirmations import queries as confirmations
from server.oversight.verdict.evidence import gather_evidence
from server.oversight.verdict.outside import gather_outside
from server.oversight.verdict.package_checks import package_checks
from server.recordings.committee.evidence import LONGEST_WAIT, RECORDING_FINISH_DELAY
from server.recordings.committee.evidence_types import RecordingEvidence
from server.recordings.committee.manifest_findings import trusted_manifest, trusted_segments
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.peers import ReceivedReport
from server.store.federation.verdict_models import CheckProgress, Verdict
from server.verify.answers import Answers, Outside
from server.verify.catalogue import Text, row_of
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, Level, finding
from server.verify.guard import attempting
from server.verify.malformed import DATA_ERRORS
from server.verify.recording.manifest import Manifest
from server.verify.verdict.answering import answer, own_failures


@dataclass(slots=True)
class _DocumentResults:
    """The findings about a session's signed documents, and what was read to obtain them."""

    history: SessionHistory | None = None  # None if the log is invalid or partly erased
    due: datetime | None = None  # of the required signatures
    is_overdue: bool = False
    notes: list[Finding] = field(default_factory=list)  # for the answers; they are not checks


async def verify_received_report(
    services: CoreServices,
    row: ReceivedReport,
    data: bytes | None,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
    now: datetime,
    pages: str,
    steps: Findings,
) -> Verdict:
    """Runs every check on a report's package `data`, from what is stored here.

    `pages` is the hash of the web bundle that we serve. `steps` has the findings of earlier steps.
    """
    if data is None:
        return verdict_of(finding("committee_report.package_missing"), now)
    evidence = await gather_evidence(services, row, log, recording, pages, steps)
    recording = evidence.recording

    own_keys = services.keys.public_keys
    of_package = await in_long_task_pool(package_checks, data, row, evidence, own_keys)
    if now > row.received_at + LONGEST_WAIT:
        of_package = [_overdue(check) for check in of_package]
    findings = Findings([*of_package, *steps.found])
    documents = await _check_documents(services, row, data, log, now, findings)
    outside = await gather_outside(
        services, row, documents.history, log, recording, now, evidence.earlier_logs, findings
    )
    progress = None
    with attempting("recording", findings):
        progress = await in_thread_pool(_progress, log, recording)

    with_notes = [*findings.found, *documents.notes]
    answers = await in_long_task_pool(_answers, log, with_notes, outside, recording)
    checks = [*findings.found, *own_failures(answers)]
    deadlines = await services.database.read(_deadlines, row, checks, documents.due, recording)
    expires_at = min((deadline for deadline in deadlines if deadline >= now), default=None)
    return build_verdict(checks, answers, now).model_copy(
        update={"unsigned": documents.is_overdue, "progress": progress, "expires_at": expires_at}
    )


async def _check_documents(
    services: CoreServices,
    row: ReceivedReport,
    data: bytes,
    log: Sequence[VerifiedEntry],
    now: datetime,
    findings: Findings,
) -> _DocumentResults:
    """Checks the signed documents that followed the report, and adds their faults to `findings`."""
    issued = await services.database.read(issuing.versions, row.peer_id, row.session_id)
    results = _DocumentResults()
    with attempting("documents", findings):
        findings.found += [*document_faults(issued), *correction_notes(issued)]
        results.notes += passed_signatures(issued)
        required = None
        if log and all(entry.data is not None for entry in log):
            results.history = await in_long_task_pool(_fold, data)
            required = await in_long_task_pool(required_documents, results.history)
            results.due = required.due if required else None
        overdue = list(overdue_findings(required, issued, now))
        findings.found += overdue
        results.is_overdue = bool(overdue)
        results.notes += awaited_notes(required, issued)
    return results


def _deadlines(
    conn: Connection,
    row: ReceivedReport,
    checks: Sequence[Finding],
    documents_due: datetime | None,
    recording: RecordingEvidence,
) -> list[datetime]:
    """Returns the times, past ones too, at which the verdict may change with nothing arriving."""
    deadlines = [request.expires_at for request in confirmations.of_session(conn, row.session_id)]
    if documents_due:
        deadlines.append(documents_due)
    if any(_overdue(check) is not check for check in checks):
        deadlines.append(row.received_at + LONGEST_WAIT)
    if recording.copies:
        deadlines += [row.received_at + RECORDING_FINISH_DELAY, row.received_at + LONGEST_WAIT]
        deadlines += [since + LONGEST_WAIT for since in recording.queued.values()]
    return deadlines


def verdict_of(only: Finding, now: datetime) -> Verdict:
    """Returns the verdict on a report of which nothing else could be checked."""
    return build_verdict([only], answer((), [only]), now)


def _overdue(check: Finding) -> Finding:
    """Returns what a finding becomes once the cell has had its time to send what is missing."""
    if isinstance(check.sentence, Text):
        row = row_of(check.sentence.key)
        if row.weight == "pending" and row.when_overdue:
            return finding(row.when_overdue, check.moment, sentence=check.sentence)
    return check


def _progress(log: Sequence[VerifiedEntry], recording: RecordingEvidence) -> CheckProgress | None:
    left = sum(since >= recording.overdue_before for since in recording.queued.values())
    if not log or not left or recording.answer == "gone":
        return None
    skipped = recording.optional - recording.queued.keys() - recording.files.keys()
    files = max(left, len(trusted_segments(log, recording)) - len(skipped))
    return CheckProgress(files=files, files_checked=files - left)


def _answers(
    log: Sequence[VerifiedEntry],
    findings: Sequence[Finding],
    outside: Outside,
    recording: RecordingEvidence,
) -> Answers:
    records: Sequence[Mapping[str, Any]] = ()
    with suppress(*DATA_ERRORS):  # already reported by the checks
        copy = trusted_manifest(log, recording)
        if copy and isinstance(manifest := copy.parsed, Manifest):
            records = manifest.records
    return answer(log, findings, outside, records)


def _fold(data: bytes) -> SessionHistory:
    return fold_history(entries_of(unpack_report(data)))


def _is_erased_but_unbroken(levels: set[Level]) -> bool:
    return "erased" in levels and "broken" not in levels


def build_verdict(checks: list[Finding], answers: Answers, now: datetime) -> Verdict:
    return Verdict(
        intact=all(check.level in ("ok", "note") for check in checks),
        erased=_is_erased_but_unbroken({check.level for check in checks}),
        unchecked=sum(check.level == "unchecked" for check in checks),
        notes=sum(check.level == "note" for check in checks),
        checks=[
            {"ok": check.level == "ok", "level": check.level, "sentence": check.sentence}
            for check in checks
        ],
        checked_at=now,
        answers=answers,
    )
