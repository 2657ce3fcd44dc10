"""Verifies the sealed report: its signature, its files, its figures against a recount."""

import io
import zipfile
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.files.documents import agreed_minutes, title_of, wording_faults
from server.verify.findings import Finding, Findings, finding
from server.verify.log.session import ENDS, RecomputedSession
from server.verify.source import LOG, Source, Unreadable, ZipSource, open_zip, read_json
from server.verify.values import TIME, parse_log_time
from voting.errors import VotingError
from voting.signing import PublicKey, statement_hash

MANIFEST = "manifest.json"
SIGNATURE = "signature.json"
PACKAGE = "report.zip"


def check_report(
    source: Source,
    log: Sequence[VerifiedEntry],
    account: RecomputedSession | None,
    findings: Findings,
    later: Collection[str] = (),
    words: bool = False,
) -> None:
    """Verifies the sealed report, if there is one: `report.zip`, or the source itself.

    `later` are the ids of valid successors of the convening's key. With `words`, also checks that
    the documents quote the log; a caller that renders them again need not.
    """
    if PACKAGE in source.names():
        try:
            with open_zip(io.BytesIO(source.read(PACKAGE))) as file:
                _check_package(ZipSource(file), log, account, findings, later, words)
        except zipfile.BadZipFile:
            findings.add("sealed_report.damaged")
    elif SIGNATURE in source.names():
        _check_package(source, log, account, findings, later, words)
    elif any(entry.type == "report-sealed" for entry in log):
        findings.add(
            "sealed_report.bare_log" if source.names() == [LOG] else "sealed_report.absent"
        )


def sealed_seq(source: Source) -> int:
    """Returns the last log entry number that `report.zip` covers; 0 if it is unreadable."""
    try:
        with open_zip(io.BytesIO(source.read(PACKAGE))) as file:
            manifest = read_json(ZipSource(file), MANIFEST)
    except zipfile.BadZipFile, Unreadable:
        return 0
    return int(manifest["head"]["seq"]) if manifest else 0


def _check_package(
    source: Source,
    log: Sequence[VerifiedEntry],
    account: RecomputedSession | None,
    findings: Findings,
    successor_key_ids: Collection[str],
    checks_wording: bool,
) -> None:
    try:
        manifest = read_json(source, MANIFEST)
        seal = read_json(source, SIGNATURE)
    except Unreadable as error:
        findings.add("sealed_report.unreadable", why=error.sentence)
        return
    if manifest is None or seal is None:
        findings.add("sealed_report.no_seal")
        return
    try:
        key = PublicKey.from_text(seal["spki"])
    except VotingError:
        findings.add("sealed_report.unusable_key")
        return
    is_linked = account is None or key.key_id in (account.seal_key, *successor_key_ids)
    if not is_linked:
        findings.found.append(_unlinked_key_finding(log))
    faults = []
    if not key.verify(manifest, seal["signature"]):
        faults = [finding("sealed_report.wrong_signature")]
    if not faults:
        faults = _file_faults(source, manifest)
    if not faults:
        faults = _log_faults(manifest, log)
    if not faults and account is not None:
        faults = _figure_faults(manifest, account)
        if faults and account.erased:
            for fault in faults:
                findings.add(
                    "sealed_report.after_erasure",
                    account.erased,
                    seq=account.erased,
                    what=fault.sentence,
                )
            return
    if not faults:
        faults = _time_faults(manifest, log)
    findings.found += faults
    if is_linked and not faults:
        findings.add("sealed_report.intact")
    if checks_wording and account is not None and not faults:
        verbatim_note = phrase("sealed_report.verbatim") if agreed_minutes(log) else ""
        findings.add_result(
            wording_faults(source, log, account.minutes_hash),
            finding("sealed_report.quotes_log", verbatim=verbatim_note),
        )


def _unlinked_key_finding(log: Sequence[VerifiedEntry]) -> Finding:
    """A key that does not follow from the convening's is a doubt: the cell may have lost that one.

    It is a fault if the log's hash of a report was erased, since that hash would expose a forgery.
    """
    if any(entry.type == "report-sealed" and entry.data is None for entry in log):
        return finding("sealed_report.other_key")
    return finding("sealed_report.key_replaced")


def _file_faults(source: Source, manifest: Mapping[str, Any]) -> list[Finding]:
    listed_digests = {file["name"]: file["sha256"] for file in manifest["files"]}
    names = set(source.names()) - {MANIFEST, SIGNATURE}
    faults = [
        finding("quotations.file_missing", file=name)
        for name in sorted(set(listed_digests) - names)
    ]
    faults += [
        finding("sealed_report.file_added", file=name)
        for name in sorted(names - set(listed_digests))
    ]
    for name, digest in sorted(listed_digests.items()):
        if name in names and source.sha256(name) != digest:
            faults.append(_altered_file_finding(name))
    return faults


def _altered_file_finding(name: str) -> Finding:
    if title := title_of(name):
        return finding("sealed_report.document_altered", file=name, document=title)
    return finding("sealed_report.file_altered", file=name)


def _has_logged_version(manifest: Mapping[str, Any], covered_log: Sequence[VerifiedEntry]) -> bool:
    """Whether the report's version, and the report that it corrects, are those in the log."""
    corrections = [entry for entry in covered_log if entry.type == "report-corrected"]
    version = manifest.get("version", 1)
    corrected_report = manifest.get("corrects", "")
    if corrections and corrections[-1].data is None:
        # The last correction's content was destroyed, so only the number can be compared.
        return bool(version == 1 + len(corrections))
    last = (corrections[-1].data or {}) if corrections else {}
    return (version, corrected_report) == (last.get("version", 1), last.get("corrects", ""))


def _log_faults(manifest: Mapping[str, Any], log: Sequence[VerifiedEntry]) -> list[Finding]:
    seq = manifest["head"]["seq"]
    head = manifest["head"]["hash"]
    if not 1 <= seq <= len(log) or log[seq - 1].hash != head:
        return [finding("sealed_report.other_log")]
    if all(entry.type not in ENDS for entry in log[:seq]):
        return [finding("sealed_report.log_cut")]
    if not _has_logged_version(manifest, log[:seq]):
        return [finding("sealed_report.wrong_version")]
    # A corrected report's log includes the entries that sealed earlier reports. The entries about
    # this report come after its head.
    report_entries = [entry for entry in log[seq:] if entry.type == "report-sealed" and entry.data]
    digest = statement_hash(manifest)
    receipts = [entry for entry in log[seq:] if entry.type == "report-received" and entry.data]
    if receipts and all((entry.data or {})["sha256"] != digest for entry in receipts):
        return [finding("sealed_report.other_receipt", receipts[-1].seq, seq=receipts[-1].seq)]
    if report_entries and all((entry.data or {})["sha256"] != digest for entry in report_entries):
        return [
            finding(
                "sealed_report.other_report", report_entries[-1].seq, seq=report_entries[-1].seq
            )
        ]
    return []


def _time_faults(manifest: Mapping[str, Any], log: Sequence[VerifiedEntry]) -> list[Finding]:
    logged_times = _logged_times(log)
    return [
        finding("sealed_report.wrong_time", field=name)
        for name in ("starts_at", "opened_at", "ended_at")
        if not TIME.fits(manifest.get(name))
        or (name in logged_times and parse_log_time(manifest[name]) != logged_times[name])
    ]


def _logged_times(log: Sequence[VerifiedEntry]) -> dict[str, datetime]:
    """Returns those of a manifest's times that the log still states, by their field."""
    times: dict[str, datetime] = {}
    for entry in log:
        if entry.type in ("convened", "rescheduled"):
            times.pop("starts_at", None)
            if entry.data is not None:
                times["starts_at"] = parse_log_time(entry.data["starts_at"])
        elif entry.type == "opened":
            times["opened_at"] = entry.time
        elif entry.type in ENDS:
            times["ended_at"] = entry.time
            break
    return times


def _figure_faults(manifest: Mapping[str, Any], account: RecomputedSession) -> list[Finding]:
    faults = [
        finding(
            "sealed_report.wrong_figure",
            figure=name,
            stated=number,
            actual=account.counts.get(name, 0),
        )
        for name, number in manifest["counts"].items()
        if account.counts.get(name) != number
    ]
    claimed_results = {
        vote["motion"]: vote["sentence"] for vote in manifest["votes"] if vote["sentence"]
    }
    if claimed_results != dict(account.sentences):
        faults.append(finding("sealed_report.wrong_results"))
    if manifest["minutes_read"] != account.minutes_hash:
        faults.append(finding("sealed_report.other_minutes"))
    return faults
