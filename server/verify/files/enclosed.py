"""Verifies each part of a dossier other than the export against the log."""

import hashlib
import io
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry, read_log
from server.verify.files.documents import TITLES, translatable_title
from server.verify.files.export import COVERED, EXPORT, Evidence
from server.verify.files.reports import MANIFEST, PACKAGE, check_report
from server.verify.findings import Finding, Findings, finding
from server.verify.log.box_reader import ballot_files
from server.verify.log.session import ENDS
from server.verify.recording.destruction import retention_violation
from server.verify.recording.manifest import FOLDER
from server.verify.schema import ISSUED
from server.verify.source import LOG, Source, ZipSource, open_zip, read_json, read_lines
from voting.signing import PublicKey, statement_hash
from voting.translatable import join

EVIDENCE = "evidence/"
DOCUMENTS = "documents/"
ATTACHMENTS = "papers/"
REPORT = "report/"
METADATA = "metadata.json"
RECEIPTS = "receipts.json"
CLOCKS_DIFFER = timedelta(minutes=15)
_ABSENCE_REASONS = {"lost": phrase("enclosed.lost"), "at-the-cell": phrase("enclosed.at_the_cell")}

# Verifies a document's signatures, given its record, its PDF and the log. Once everybody has
# signed, it also yields a note for any signature that is not independent.
SignatureVerifier = Callable[[bytes, bytes, bytes], Iterable[Finding]]


def payloads_of(log: Sequence[VerifiedEntry], kind: str) -> list[dict[str, Any]]:
    return [entry.data for entry in log if entry.type == kind and entry.data is not None]


def upper_key_ids(log: Sequence[VerifiedEntry]) -> set[str]:
    kinds = ("head-witnessed", "report-received", "report-reviewed")
    return {data["key_id"] for kind in kinds for data in payloads_of(log, kind)}


def attachments_of(log: Sequence[VerifiedEntry]) -> dict[str, dict[str, Any]]:
    """The session's attachments, by their names in a dossier."""
    attachments = [doc for first in payloads_of(log, "convened") for doc in first["documents"]]
    attachments += [data["document"] for data in payloads_of(log, "document-added")]
    withdrawn = {data["document"]["id"] for data in payloads_of(log, "document-withdrawn")}
    not_withdrawn = [doc for doc in attachments if doc["id"] not in withdrawn]
    return {f"{ATTACHMENTS}{number:02}.pdf": doc for number, doc in enumerate(not_withdrawn, 1)}


def sealed_reports(log: Sequence[VerifiedEntry]) -> dict[int, str]:
    """The hash of each version of the report that the log says was sealed."""
    version = 1
    report_hashes = {}
    for entry in log:
        version += entry.type == "report-corrected"
        if entry.type == "report-sealed" and entry.data:
            report_hashes[version] = entry.data["sha256"]
    return report_hashes


def former_report(version: int) -> str:
    return f"{REPORT}returned-v{version}.zip"


def metadata_from_log(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    """Returns the dossier's metadata (title, creator, dates) derived from the session log."""
    first = log[0].data or {}
    opening = next((entry for entry in log if entry.type == "opened"), log[0])
    ending = next((entry for entry in log if entry.type in ENDS), log[-1])
    return {
        "identifier": log[0].session,
        "title": first.get("title", ""),
        "type": first.get("kind", "monthly"),
        "creator": first.get("cell_name", ""),
        "audience": first.get("committee", ""),
        "date": "/".join(entry.time.isoformat(timespec="seconds") for entry in (opening, ending)),
    }


def readable_copies(report: Source) -> Iterator[tuple[str, str]]:
    """Yields each PDF of a sealed report as (name in the dossier, name in the report)."""
    return ((REPORT + name, name) for name in report.names() if name.endswith(".pdf"))


def unzipped(data: bytes) -> Source:
    return ZipSource(open_zip(io.BytesIO(data)))


@dataclass
class EnclosureChecker:
    """Checks the parts of a dossier other than the export.

    `absent` holds, by part, what the signed record declared missing at the time `made`.
    """

    data: Source
    evidence: Evidence
    absent: Mapping[str, Mapping[str, str]]
    made: datetime
    findings: Findings

    def __post_init__(self) -> None:
        self.log = self.evidence.log
        self._present_names = set(self.data.names())
        # Each check removes the names that it covers. Those that remain are extra files.
        self._unchecked_names = {
            name for name in self._present_names if not name.startswith(EVIDENCE + FOLDER)
        }
        self._unchecked_names -= {EVIDENCE + name for name in (*COVERED, *ballot_files(self.log))}
        self.whole_log = b""  # the log against which the documents were checked

    def check(self, signatures: SignatureVerifier) -> None:
        self._check_metadata()
        self._check_attachments()
        package_path = EVIDENCE + PACKAGE
        report = (
            unzipped(self.data.read(package_path)) if package_path in self._present_names else None
        )
        self._check_reports(report)
        self.whole_log = self._whole_log(report)
        self._check_documents(report, signatures)
        self._check_erased_entries()
        for name in sorted(self._unchecked_names):
            self.findings.add("enclosed.extra_file", file=name)

    def _whole_log(self, report: Source | None) -> bytes:
        """Returns the complete log, from the sealed report's copy if entries were erased here."""
        if all(entry.data is not None for entry in self.log):
            return self.data.read(EVIDENCE + LOG)
        lines = read_lines(report, LOG) if report else []
        hashes = [entry.hash for entry in read_log(lines, Findings()) if entry.data is not None]
        is_same = hashes == [entry.hash for entry in self.log[: len(lines)]]
        return b"".join(entry + b"\n" for entry in lines) if is_same else b""

    def _has(self, part: str, label: str) -> bool:
        """Whether a part is in the dossier. If not, reports a declared gap or else a fault."""
        self._unchecked_names.discard(part)
        if part in self._present_names:
            return True
        reason = self.absent.get(part, {}).get("reason", "")
        if reason == "lost" and self.absent[part].get("cause") == "withdrawn":
            self.findings.gap("enclosed.absent", what=label, why=phrase("enclosed.withdrawn"))
        elif reason in _ABSENCE_REASONS:
            self.findings.gap("enclosed.absent", what=label, why=_ABSENCE_REASONS[reason])
        elif not self._report_destruction(part, label):
            self.findings.add("enclosed.missing", what=label, file=part)
        return False

    def _report_destruction(self, part: str, label: str) -> bool:
        """Reports a part that is declared as destroyed under a rule. Returns whether it is."""
        absence_record = self.absent.get(part, {})
        if absence_record.get("reason") != "destroyed" or not absence_record.get("rule"):
            return False
        claim = phrase("enclosed.claim", what=label, rule=absence_record["rule"])
        violation = ""
        if not part.startswith("line/"):
            violation = retention_violation(
                absence_record, read_json(self.data, METADATA) or {}, self.log[0].time, self.made
            )
        if violation:
            self.findings.add("enclosed.destroyed_early", claim=claim, why=violation)
        else:
            self.findings.add("enclosed.destroyed", claim=claim)
        return True

    def _check_erased_entries(self) -> None:
        for entry in self.log:
            label = phrase("enclosed.entry", seq=entry.seq)
            if entry.data is None and not self._report_destruction(f"line/{entry.seq}", label):
                self.findings.add("enclosed.erased_without_rule", entry.seq, what=label)

    def _check_metadata(self) -> None:
        if self._has(METADATA, phrase("enclosed.metadata")):
            metadata = read_json(self.data, METADATA)
            wrong_fields = [
                name
                for name, logged_value in metadata_from_log(self.log).items()
                if metadata.get(name) != logged_value
            ]
            faults = [finding("enclosed.metadata_differs", field=name) for name in wrong_fields]
            self.findings.add_result(faults, finding("enclosed.metadata_matches"))

    def _check_attachments(self) -> None:
        for part, attachment in attachments_of(self.log).items():
            if not self._has(part, phrase("enclosed.attachment", name=attachment["name"])):
                continue
            if self.data.sha256(part) == attachment["sha256"]:
                self.findings.add("enclosed.attachment_matches", name=attachment["name"])
            else:
                self.findings.add("enclosed.attachment_altered", name=attachment["name"])

    def _check_reports(self, report: Source | None) -> None:
        if report is None:
            self.findings.gap("enclosed.no_report")
            return
        for part, name in readable_copies(report):
            is_present = self._has(part, phrase("enclosed.reading_copy"))
            if is_present and self.data.sha256(part) != report.sha256(name):
                self.findings.add("enclosed.copy_altered", file=part)
        manifest = read_json(report, MANIFEST)
        if manifest.get("version", 1) < max(sealed_reports(self.log), default=1):
            self.findings.add("enclosed.old_report")
        for correction in payloads_of(self.log, "report-corrected"):
            self._check_former_report(correction["version"] - 1, correction["corrects"])
        self._check_receipts(statement_hash(manifest))

    def _check_former_report(self, version: int, digest: str) -> None:
        part = former_report(version)
        label = phrase("enclosed.returned", version=version)
        if not self._has(part, label):
            return
        returned_report = unzipped(self.data.read(part))
        findings = Findings()
        cell_key_ids = [key.key_id for key in self.evidence.cell_keys]
        check_report(returned_report, self.log, self.evidence.session, findings, cell_key_ids)
        is_same = statement_hash(read_json(returned_report, MANIFEST)) == digest
        if not is_same or findings.first_break or PACKAGE in returned_report.names():
            self.findings.add("enclosed.returned_altered", file=part, what=label)
        elif finding("sealed_report.key_replaced") in findings.found:
            self.findings.add("enclosed.unknown_key", what=label, whose=phrase("terms.cell"))
        else:
            self.findings.add("enclosed.returned_intact", what=label)

    def _check_receipts(self, digest: str) -> None:
        """Verifies the committee's receipt and review, which its dossier keeps outside the log."""
        self._unchecked_names.discard(RECEIPTS)
        has_receipt = any(
            row["sha256"] == digest for row in payloads_of(self.log, "report-received")
        )
        for receipt in read_json(self.data, RECEIPTS) or ():
            review = receipt["record"]
            if not _is_signed_by(self.evidence.committee_keys, receipt):
                self._report_unknown_signer()
            elif (review["session"], review["sha256"]) != (self.log[0].session, digest):
                self.findings.add("enclosed.other_receipt")
            elif review["purpose"] == "report-receipt":
                self.findings.add("enclosed.received", number=review["number"])
                has_receipt = True
            else:
                label = (
                    phrase("terms.accepted")
                    if review["state"] == "accepted"
                    else phrase("terms.returned")
                )
                self.findings.add("enclosed.reviewed", decision=label)
        if not has_receipt:
            self.findings.gap("enclosed.no_receipt")

    def _report_unknown_signer(self) -> None:
        """Reports a receipt signed by an unknown key; no fault if a key may have been lost."""
        used_key_ids = upper_key_ids(self.log)
        label = phrase("enclosed.receipt")
        knows_all_keys = bool(used_key_ids) and used_key_ids <= {
            key.key_id for key in self.evidence.committee_keys
        }
        if knows_all_keys or EVIDENCE + EXPORT in self._present_names:
            self.findings.add("enclosed.wrong_signature", what=label)
        else:
            self.findings.add("enclosed.unknown_key", what=label, whose=phrase("terms.committee"))

    def _check_documents(self, report: Source | None, signatures: SignatureVerifier) -> None:
        """Checks each issued document, and reports those that are missing or not fully signed."""
        newest: dict[str, Mapping[str, Any]] = {}
        for part in sorted(self._unchecked_names):
            if part.startswith(DOCUMENTS) and part.endswith(".json"):
                self._unchecked_names.discard(part)
                record = self._check_document(part, report, signatures)
                if record["version"] >= newest.get(record["name"], record)["version"]:
                    newest[record["name"]] = record
        for part in sorted(self.absent.keys() - self._present_names):
            if part.startswith(DOCUMENTS) and f"{part[:-3]}json" not in self._present_names:
                self._report_destruction(part, phrase("enclosed.document", file=part))
        self._report_unsigned(newest)
        self._add_documents_caveat(newest)

    def _report_unsigned(self, newest: Mapping[str, Mapping[str, Any]]) -> None:
        """Reports missing signatures and versions. `newest` has each document's last record."""
        numbered_kinds = [
            kind
            for data in payloads_of(self.log, "documents-numbered")
            for kind, _ in data["numbers"]
        ]
        addendum_kinds = ["addendum"] if payloads_of(self.log, "report-corrected") else []
        for name, title in TITLES.items():
            if name not in newest and name in (
                "minutes",
                "report",
                *numbered_kinds,
                *addendum_kinds,
            ):
                self.findings.gap("enclosed.unsigned", document=title)
        for doc in newest.values():
            if doc["signed"] < len(doc["signers"]):
                progress = f"{doc['signed']}/{len(doc['signers'])}"
                self.findings.gap(
                    "enclosed.partly_signed",
                    document=_title(doc),
                    version=doc["version"],
                    signed=progress,
                )
            self._check_other_versions(doc)

    def _add_documents_caveat(self, newest: Mapping[str, Mapping[str, Any]]) -> None:
        """Lists the documents in the dossier, with the caveat that more may have been issued."""
        versions_text = join(
            (
                phrase("enclosed.version", document=_title(doc), version=doc["version"])
                for doc in newest.values()
            ),
            "; ",
        )
        self.findings.caveats.append(
            phrase("enclosed.maybe_more", held=versions_text or phrase("enclosed.none"))
        )

    def _check_other_versions(self, newest: Mapping[str, Any]) -> None:
        name = newest["name"]
        title = _title(newest)
        version = newest["version"]
        if name == "addendum":  # numbered as the report that it came with
            last = 1 + sum(entry.type == "report-corrected" for entry in self.log)
            if version < last:
                self.findings.gap("enclosed.version_unsigned", document=title, version=last)
        elif (
            EVIDENCE + EXPORT in self._present_names
        ):  # the committee gets only those that all signed
            for earlier_version in range(1, version):
                if f"{DOCUMENTS}{name}-v{earlier_version}.json" not in self._present_names:
                    self.findings.add(
                        "enclosed.version_missing",
                        document=title,
                        version=version,
                        earlier=earlier_version,
                    )
                    break

    def _check_document(
        self, part: str, report: Source | None, signatures: SignatureVerifier
    ) -> Mapping[str, Any]:
        signed_json = read_json(self.data, part, ISSUED)
        file = part.removesuffix("json") + "pdf"
        record: Mapping[str, Any] = signed_json["record"]
        label = phrase("enclosed.version", document=_title(record), version=record["version"])
        pdf = (
            self.data.read(file)
            if self._has(file, phrase("enclosed.pdf", document=label))
            else None
        )
        has_unknown_key = self._has_unknown_key(signed_json)
        accepts_seal = has_unknown_key or _is_signed_by(self.evidence.cell_keys, signed_json)
        fault = self._record_fault(part, record, accepts_seal)
        if not fault and pdf is not None:
            fault = _pdf_fault(record, pdf, report)
        if fault:
            self.findings.add("enclosed.document_altered", document=label, file=part, why=fault)
        elif has_unknown_key:
            self.findings.add("enclosed.unknown_key", what=label, whose=phrase("terms.cell"))
        elif pdf is not None:
            self.findings.add("enclosed.document_matches", document=label)
            if record["signed"]:
                self._report_signatures(
                    record, list(signatures(self.data.read(part), pdf, self.whole_log))
                )
            else:
                self.findings.caveats.append(phrase("enclosed.wording_unchecked", document=label))
        return record

    def _report_signatures(self, record: Mapping[str, Any], checks: Sequence[Finding]) -> None:
        self.findings.found += checks
        notes = sum(check.level == "note" for check in checks)  # each passed signature has one too
        corrects = any(key.startswith("decided.") for key in record.get("texts", ()))
        if corrects and self.whole_log and checks and checks[-1].level == "note":
            notes -= 1  # the finding on the text, which states each correction
            self.findings.caveats.append(checks[-1].sentence)
        if record["signed"] == len(record["signers"]) and notes > len(record.get("passed", ())):
            self.findings.caveats.append(phrase("enclosed.not_independent"))

    def _has_unknown_key(self, sealed: Mapping[str, Any]) -> bool:
        """Whether the record was signed by an unknown key, as after a cell lost its own."""
        keys = (*self.evidence.cell_keys, *self.evidence.committee_keys)
        is_known_id = any(key.key_id == sealed.get("key_id") for key in keys)
        return not is_known_id and not _is_signed_by(keys, sealed)

    def _record_fault(self, part: str, record: Mapping[str, Any], sealed: bool) -> str:
        if not sealed or record["purpose"] != "issued-document":
            return phrase("enclosed.not_sealed")
        if part != f"{DOCUMENTS}{record['name']}-v{record['version']}.json":
            return phrase("enclosed.misplaced")
        if not record["signers"] or not 0 <= record["signed"] <= len(record["signers"]):
            return phrase("enclosed.wrong_signers")
        line = self.log[record["seq"] - 1] if 0 < record["seq"] <= len(self.log) else None
        if line is None or (line.session, line.hash) != (record["session"], record["head"]):
            return phrase("enclosed.other_log")
        # Minutes and report bear the hour of the close, and are numbered after it.
        ending = next((entry for entry in self.log[: line.seq] if entry.type in ENDS), line)
        if datetime.fromisoformat(record["issued_at"]) < ending.time - CLOCKS_DIFFER:
            return phrase("enclosed.backdated")
        return ""


def _title(record: Mapping[str, Any]) -> str:
    return translatable_title(record["title"])


def _is_signed_by(keys: Iterable[PublicKey], sealed: Mapping[str, Any]) -> bool:
    return any(key.verify(sealed["record"], sealed["signature"]) for key in keys)


def _pdf_fault(record: Mapping[str, Any], pdf: bytes, report: Source | None) -> str:
    if hashlib.sha256(pdf).hexdigest() != record["sha256"]:
        return phrase("enclosed.pdf_altered")
    if report is None or record["name"] not in ("minutes", "report", "addendum"):
        return ""
    if record["name"] == "addendum" and record["version"] < read_json(report, MANIFEST)["version"]:
        return ""  # the addendum belongs to an earlier report, which was returned again
    unsigned_pdf = pdf[: record["unsigned_size"]] if record["signed"] else pdf
    is_same = unsigned_pdf == report.read(f"{record['name']}.pdf")
    return "" if is_same else phrase("enclosed.not_in_report")
