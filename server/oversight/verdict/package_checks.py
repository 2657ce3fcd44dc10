"""Checks a report's package by itself, and against the committee's own evidence.

It does no I/O of its own. The checks add their results to the `findings` that they are given.
"""

import io
import zipfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from server.base.keys import fingerprint
from server.documents.reports.bundle import (
    LOG,
    PackageUnusable,
    unpack_report,
    verify_report_package,
)
from server.federation.committee.key_directory import check_device_keys
from server.oversight.verdict import other_sessions, permits
from server.oversight.verdict.arrivals import check_arrival_times, classify_arrivals
from server.oversight.verdict.documents import check_documents_against_log
from server.oversight.verdict.evidence import CommitteeEvidence
from server.oversight.verdict.other_sessions import (
    RelatedSessions,
    check_against_other_sessions,
)
from server.oversight.verdict.reported_logs import read_chain
from server.oversight.verdict.returns import check_returned_reports
from server.recordings.committee.assessment import check_recording_evidence
from server.session.law.replay import replay_findings
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry
from server.verify.files.box_proofs import check_boxes
from server.verify.files.reports import SIGNATURE, check_report
from server.verify.findings import Finding, Findings, finding
from server.verify.guard import attempting, checking
from server.verify.log.session import check_witness, read_session
from server.verify.source import Source, ZipSource, read_json
from voting.signing import PublicKey
from voting.succession import Rotation, successors


def package_checks(
    data: bytes, row: ReceivedReport, evidence: CommitteeEvidence, own_keys: Sequence[PublicKey]
) -> list[Finding]:
    """Checks the package of a received report.

    `own_keys` are the keys with which we may have countersigned the session while it ran.
    """
    try:
        package = unpack_report(data)
        key = verify_report_package(package, evidence.sender_keys)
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
        later = {key.key_id for key in evidence.sender_keys}
        log = verify_source(ZipSource(file), findings, own_keys, later)
    if not log:
        return findings.found
    with attempting("documents", findings):
        findings.found += check_documents_against_log(package, log)
    with attempting("law", findings):
        findings.found += replay_findings(package.files[LOG])
    with checking("secret_votes", findings):
        check_boxes(log, evidence.boxes, findings)
    _compare(log, evidence, own_keys, row.received_at, findings)
    with attempting("other_sessions", findings):
        related = RelatedSessions(
            evidence.same_day_sessions, evidence.earlier_logs, evidence.round_logs
        )
        findings.found += check_against_other_sessions(log, related)
    with attempting("other_sessions", findings):
        findings.found += other_sessions.check_carried_tasks(log, evidence.earlier_logs)
    with attempting("permit", findings):
        findings.found += permits.check_permit(log, evidence.permits)
    return findings.found


def _compare(
    log: Sequence[VerifiedEntry],
    evidence: CommitteeEvidence,
    own_keys: Sequence[PublicKey],
    received_at: datetime,
    findings: Findings,
) -> None:
    """Compares the reported log with the entries, keys and recording that arrived separately."""
    differs = next(_differences(log, evidence.countersigned_hashes), None)
    if differs is not None:
        findings.add("committee_report.history_differs", differs, line=differs)
    arrivals = None
    with attempting("arrivals", findings):
        arrival_times = {
            seq: evidence.arrival_times.get(seq) for seq in evidence.countersigned_hashes
        }
        arrivals = classify_arrivals(log, arrival_times, own_keys, received_at, evidence.downtimes)
        if differs is None:
            findings.found += check_arrival_times(arrivals)
    if evidence.differing_live_results:
        findings.add(
            "committee_report.told_otherwise", told="; ".join(evidence.differing_live_results)
        )
    served = (log[0].data or {}).get("web_bundle", evidence.web_bundle)
    if evidence.web_bundle and served != evidence.web_bundle:
        findings.add("committee_report.other_pages")
    if arrivals is not None:  # without them, the next check would miss what excuses a delay
        with attempting("device_keys", findings):
            findings.found += check_device_keys(
                log,
                evidence.device_keys,
                evidence.reused_key_ids,
                arrivals.behind,
                arrivals.afterwards,
            )
    with attempting("report", findings):
        findings.found += check_returned_reports(log, evidence.review_notes, own_keys)
    if arrivals is not None:
        with attempting("recording", findings):
            recording = replace(evidence.recording, excused=arrivals.excused)
            findings.found += check_recording_evidence(log, recording, arrivals.times)


def verify_source(
    source: Source, findings: Findings, own_keys: Sequence[PublicKey], later: Collection[str]
) -> list[VerifiedEntry]:
    """Runs the independent verifier on a report and returns its log, if that is valid."""
    entries, of_chain = read_chain(source.read(LOG) if LOG in source.names() else b"")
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
