"""Verifies a received report: its signature, and its agreement with what we countersigned."""

import io
import zipfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache
from typing import Any

from server.base.keys import fingerprint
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
    LOG,
    PackageUnusable,
    unpack_report,
    verify_report_package,
)
from server.federation.committee.document_check import entries_of
from server.federation.committee.key_directory import DeviceKeyEvent, check_device_keys
from server.federation.queries import key_directory as directory
from server.federation.tables import KeyDirectoryRow
from server.oversight.confirmations import queries as confirmations
from server.oversight.desk.queries import group_reports_near
from server.oversight.verdict import other_sessions, permits
from server.oversight.verdict.arrivals import check_arrival_times, classify_arrivals
from server.oversight.verdict.documents import check_documents_against_log
from server.oversight.verdict.other_sessions import (
    RelatedSessions,
    SameDaySession,
    check_against_other_sessions,
)
from server.oversight.verdict.outside import gather_outside
from server.oversight.verdict.recording import examine_recording
from server.oversight.verdict.restores import countersigned_hashes
from server.oversight.verdict.returns import check_returned_reports
from server.recordings.committee.assessment import (
    RecordingEvidence,
    check_recording_evidence,
    trusted_manifest,
    trusted_segments,
)
from server.recordings.committee.evidence import LONGEST_WAIT, RECORDING_FINISH_DELAY
from server.secret_ballots.queries import ballots
from server.session.law.replay import replay_findings
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.downtime import Downtime, all_downtimes
from server.store.federation import dispatch_envelopes, dispatches, peer_keys
from server.store.federation import peers as store
from server.store.federation.dispatch_models import Dispatch
from server.store.federation.peers import ReceivedReport
from server.store.federation.verdict_models import CheckProgress, Verdict
from server.store.federation.verdicts import SAME_DAY
from server.verify.answers import Answers, Outside
from server.verify.catalogue import Text, row_of
from server.verify.chain import VerifiedEntry, read_log, valid_entries
from server.verify.files.box_proofs import BoxEvidence, check_boxes
from server.verify.files.reports import SIGNATURE, check_report
from server.verify.findings import Finding, Findings, Level, finding
from server.verify.guard import attempting, checking
from server.verify.log.session import check_witness, read_session
from server.verify.malformed import DATA_ERRORS
from server.verify.recording.manifest import Manifest
from server.verify.source import Source, ZipSource, lines_of, read_json
from server.verify.verdict.answering import answer, own_failures
from voting.kinds import REGULAR
from voting.signing import PublicKey
from voting.succession import Rotation, successors

MAX_EARLIER_REPORTS = 8  # earlier reports that a report is compared with


@dataclass(frozen=True, slots=True)
class CommitteeEvidence:
    """The committee's own evidence about a session, against which its report is verified."""

    hashes: Mapping[int, str]  # of the log entries, by seq
    times: Mapping[int, datetime | None] = field(default_factory=dict)  # when each of them came
    keys: Sequence[DeviceKeyEvent] = ()  # its device keys
    keys_elsewhere: frozenset[str] = frozenset()  # those of them that another session reported too
    senders: Sequence[PublicKey] = ()  # the installation's key, and those before it
    recording: RecordingEvidence = field(default_factory=RecordingEvidence)
    notes: Mapping[str, str] = field(default_factory=dict)  # by the SHA-256 of the report
    results: Sequence[str] = ()  # as reported live, if the report differs
    others: Sequence[SameDaySession] = ()
    earlier: Sequence[
        Sequence[VerifiedEntry]
    ] = ()  # the logs of the cell's last reports, the last first
    pages: str = ""  # SHA-256 of the web bundle that we serve ourselves
    permits: Sequence[Dispatch] = ()  # that we sent to its installation
    downtimes: Sequence[Downtime] = ()  # when we were not running
    boxes: BoxEvidence = field(default_factory=BoxEvidence)  # of secret votes on devices
    same_round: Sequence[Sequence[VerifiedEntry]] = ()  # the other logs of its round


def _key_event(row: KeyDirectoryRow) -> DeviceKeyEvent:
    return DeviceKeyEvent(row.seq, row.type, row.person, row.key_id, row.spki)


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
    read = services.database.read
    session = (row.peer_id, row.session_id)
    with attempting("recording", steps):
        recording = await examine_recording(services, row, log, recording)
    keys = await read(directory.keys_of, *session)
    # A key arrived in the same message as its entry.
    times: dict[int, datetime | None] = {key.seq: key.told_at for key in keys}
    arrivals = await read(store.arrivals, *session)
    for seq, at in arrivals.items():
        times[seq] = at or times.get(seq)
    senders = await read(peer_keys.keys_of, row.peer_id)
    sent = await read(lambda conn: dispatches.find(conn, peer_id=row.peer_id, kind="permit"))
    notes = {old.sha256: old.review_note for old in await read(store.returned_reports, *session)}
    earlier: list[list[VerifiedEntry]] = []
    same_round: list[list[VerifiedEntry]] = []
    with attempting("other_sessions", steps):
        earlier = await _earlier_logs(services, *session)
        same_round = await _round_logs(services, row, log)
    own_round = other_sessions.round_of(log)
    other_groups = {
        old[0].session for old in same_round if other_sessions.round_of(old) != own_round
    }
    known = CommitteeEvidence(
        await countersigned_hashes(services, row),
        times,
        [_key_event(key) for key in keys],
        await read(directory.reused_key_ids, *session),
        [PublicKey.from_text(spki) for spki in senders],
        replace(recording, earlier=None in arrivals.values()),
        notes | {row.sha256: row.review_note},
        await read(store.reported_live_results, *session),
        await read(_same_day_sessions, row, other_groups),
        earlier,
        pages,
        [dispatch_envelopes.parse_dispatch(envelope) for envelope in sent],
        same_round=same_round,
        downtimes=await read(all_downtimes),
        boxes=BoxEvidence(
            await read(ballots.of_session, row.session_id),
            [PublicKey.from_text(spki) for spki in senders],
            services.keys.public_keys,
            await read(ballots.destructions, row.session_id),
            proved_on_arrival=True,
        ),
    )
    own_keys = services.keys.public_keys
    checks = await in_long_task_pool(package_checks, data, row, known, own_keys)
    if now > row.received_at + LONGEST_WAIT:
        checks = list(map(_overdue, checks))
    results = Findings([*checks, *steps.found])
    issued = await read(issuing.versions, *session)
    history = required = None
    late: list[Finding] = []
    notes_on_documents: list[Finding] = []
    with attempting("documents", results):
        results.found += [*document_faults(issued), *correction_notes(issued)]
        notes_on_documents += passed_signatures(issued)
        if log and all(entry.data is not None for entry in log):
            history = await in_long_task_pool(_fold, data)
            required = await in_long_task_pool(required_documents, history)
        late += overdue_findings(required, issued, now)
        results.found += late
        notes_on_documents += awaited_notes(required, issued)
    outside = await gather_outside(
        services, row, history, log, known.recording, now, known.earlier, results
    )
    progress = None
    with attempting("recording", results):
        progress = await in_thread_pool(_progress, log, known.recording)
    checks = results.found
    findings = [*checks, *notes_on_documents]
    answers = await in_long_task_pool(_answers, log, findings, outside, known.recording)
    checks += own_failures(answers)
    deadlines = [required.due] if required else []
    if any(_overdue(check) is not check for check in checks):
        deadlines.append(row.received_at + LONGEST_WAIT)
    deadlines += {each.expires_at for each in await read(confirmations.of_session, session[1])}
    if known.recording.copies:
        deadlines += [row.received_at + RECORDING_FINISH_DELAY, row.received_at + LONGEST_WAIT]
        deadlines += {since + LONGEST_WAIT for since in known.recording.queued.values()}
    more = {
        "unsigned": bool(late),
        "progress": progress,
        "expires_at": min((time for time in deadlines if time >= now), default=None),
    }
    return build_verdict(checks, answers, now).model_copy(update=more)


def verdict_of(only: Finding, now: datetime) -> Verdict:
    """Returns the verdict on a report of which nothing else could be checked."""
    return build_verdict([only], answer((), [only]), now)


def _same_day_sessions(
    conn: Connection, row: ReceivedReport, but: set[str]
) -> list[SameDaySession]:
    return [
        SameDaySession(
            store.opening_time(conn, other),
            other.stage,
            store.inbox_row(conn, other.peer_id, other.session_id) is not None,
        )
        for other in store.opened_around(conn, row.peer_id, row.session_id, SAME_DAY)
        if other.session_id not in but
    ]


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


async def _earlier_logs(
    services: CoreServices, peer_id: str, session_id: str
) -> list[list[VerifiedEntry]]:
    """Loads the cell's earlier logs, back to the second-last regular session.

    Two are needed, because the last may have been convened before its predecessor ended.
    """
    logs: list[list[VerifiedEntry]] = []
    read = services.database.read
    for blob in await read(store.reported_before, peer_id, session_id, MAX_EARLIER_REPORTS):
        with suppress(BlobMissing):
            log = await in_long_task_pool(log_of_package, await services.blobs.get(blob))
            logs += [log] if log and log[0].data else []
        if sum(other_sessions.session_kind(earlier) in REGULAR for earlier in logs) == 2:
            break
    return logs


async def _round_logs(
    services: CoreServices, row: ReceivedReport, log: Sequence[VerifiedEntry]
) -> list[list[VerifiedEntry]]:
    """Loads the other reported logs that name the same round of party groups."""
    if (own := other_sessions.round_of(log)) is None:
        return []
    logs = []
    for report in await services.database.read(group_reports_near, row.peer_id, row.session_id):
        with suppress(BlobMissing):
            other = await in_long_task_pool(log_of_package, await services.blobs.get(report.blob))
            if (line := other_sessions.round_of(other)) and line.id == own.id:
                logs.append(other)
    return logs


def log_of_package(data: bytes) -> list[VerifiedEntry]:
    """Returns a report package's log, or no entries if it is invalid. Other checks report why."""
    try:
        return list(_read_chain(unpack_report(data).files.get(LOG, b""))[0])
    except PackageUnusable:
        return []


def valid_entries_of_package(data: bytes) -> list[VerifiedEntry]:
    """Returns the entries before the first invalid one, to find the recording's files."""
    try:
        return valid_entries(lines_of(unpack_report(data).files.get(LOG, b"")))
    except PackageUnusable:
        return []


@lru_cache(maxsize=3)  # a verdict reads its log twice, and usually two earlier logs in between
def _read_chain(data: bytes) -> tuple[Sequence[VerifiedEntry], Sequence[Finding]]:
    findings = Findings()
    lines = data.split(b"\n")
    return read_log(lines if lines[-1] else lines[:-1], findings), findings.found


def _erased(levels: set[Level]) -> bool:
    return "erased" in levels and "broken" not in levels


def build_verdict(checks: list[Finding], answers: Answers, now: datetime) -> Verdict:
    return Verdict(
        intact=all(check.level in ("ok", "note") for check in checks),
        erased=_erased({check.level for check in checks}),
        unchecked=sum(check.level == "unchecked" for check in checks),
        notes=sum(check.level == "note" for check in checks),
        checks=[
            {"ok": check.level == "ok", "level": check.level, "sentence": check.sentence}
            for check in checks
        ],
        checked_at=now,
        answers=answers,
    )


def package_checks(
    data: bytes, row: ReceivedReport, known: CommitteeEvidence, own_keys: Sequence[PublicKey]
) -> list[Finding]:
    """Checks the package of a received report.

    `own_keys` are the keys with which we may have countersigned the session while it ran.
    """
    try:
        package = unpack_report(data)
        key = verify_report_package(package, known.senders)
    except PackageUnusable as error:
        return [_unusable(error.reason)]
    checks = [
        finding(
            "committee_report.sealed",
            files=len(package.files),
            name=row.peer_name,
            key=fingerprint(key.spki)[:14],
        )
    ]
    if package.sha256 != row.sha256:
        checks.append(finding("committee_report.other_report"))
    findings = Findings(checks)
    with zipfile.ZipFile(io.BytesIO(data)) as file:
        later = {key.key_id for key in known.senders}
        log = verify_source(ZipSource(file), findings, own_keys, later)
    if not log:
        return findings.found
    with attempting("documents", findings):
        findings.found += check_documents_against_log(package, log)
    with attempting("law", findings):
        findings.found += replay_findings(package.files[LOG])
    with checking("secret_votes", findings):
        check_boxes(log, known.boxes, findings)
    _compare(log, known, own_keys, row.received_at, findings)
    with attempting("other_sessions", findings):
        related = RelatedSessions(known.others, known.earlier, known.same_round)
        findings.found += check_against_other_sessions(log, related)
    with attempting("other_sessions", findings):
        findings.found += other_sessions.check_carried_tasks(log, known.earlier)
    with attempting("permit", findings):
        findings.found += permits.check_permit(log, known.permits)
    return findings.found


def _compare(
    log: Sequence[VerifiedEntry],
    known: CommitteeEvidence,
    own_keys: Sequence[PublicKey],
    received_at: datetime,
    findings: Findings,
) -> None:
    """Compares the reported log with the entries, keys and recording that arrived separately."""
    differs = next(_differences(log, known.hashes), None)
    if differs is not None:
        findings.add("committee_report.history_differs", differs, line=differs)
    arrivals = None
    with attempting("arrivals", findings):
        arrival_times = {seq: known.times.get(seq) for seq in known.hashes}
        arrivals = classify_arrivals(log, arrival_times, own_keys, received_at, known.downtimes)
        if differs is None:
            findings.found += check_arrival_times(arrivals)
    if known.results:
        findings.add("committee_report.told_otherwise", told="; ".join(known.results))
    served = (log[0].data or {}).get("web_bundle", known.pages)
    if known.pages and served != known.pages:
        findings.add("committee_report.other_pages")
    if arrivals is not None:  # without them, the next check would miss what excuses a delay
        with attempting("device_keys", findings):
            findings.found += check_device_keys(
                log, known.keys, known.keys_elsewhere, arrivals.behind, arrivals.afterwards
            )
    with attempting("report", findings):
        findings.found += check_returned_reports(log, known.notes, own_keys)
    if arrivals is not None:
        with attempting("recording", findings):
            recording = replace(known.recording, excused=arrivals.excused)
            findings.found += check_recording_evidence(log, recording, arrivals.times)


def verify_source(
    source: Source, findings: Findings, own_keys: Sequence[PublicKey], later: Collection[str]
) -> list[VerifiedEntry]:
    """Runs the independent verifier on a report and returns its log, if that is valid."""
    entries, of_chain = _read_chain(source.read(LOG) if LOG in source.names() else b"")
    findings.found += of_chain
    if not (log := list(entries)):
        return []
    account = read_session(log, findings)
    with checking("report", findings):
        check_report(source, log, account, findings, _successor_key_ids(source, log, later))
    with checking("signatures", findings):
        check_witness(log, own_keys, findings)
    return log


def _successor_key_ids(
    source: Source, log: Sequence[VerifiedEntry], known: Collection[str]
) -> Collection[str]:
    """Returns the ids of the keys that may sign a report after a key rotation.

    If the log's original key is in `known`, all of `known` may; otherwise only its signed
    successors.
    """
    first = log[0].data
    if first is None or first["seal_key"] in known:
        return known
    signature_file = read_json(source, SIGNATURE) or {}
    changes = [Rotation(**row) for row in signature_file.get("rotations", ())]
    named = PublicKey.from_text(first["seal_spki"])
    return {key.key_id for key in successors(named, first["installation"], changes)}


def _unusable(reason: str) -> Finding:
    if reason.startswith("file:"):
        name = reason.removeprefix("file:")
        key = "log_altered" if name == LOG else "file_altered"
        return finding(f"committee_report.{key}", name=name)
    key = "seal_broken" if reason == "seal" else "package_unreadable"
    return finding(f"committee_report.{key}")


def _differences(entries: Sequence[VerifiedEntry], hashes: Mapping[int, str]) -> Iterator[int]:
    for entry in entries:
        if hashes.get(entry.seq, entry.hash) != entry.hash:
            yield entry.seq
