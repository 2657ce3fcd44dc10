"""Builds the name, the files and the index of an entry in the report folder. Pure.

docs/specifications/report-folder.md specifies them.
"""

import hashlib
import json
from dataclasses import dataclass
from datetime import UTC
from typing import Any

from server.archive.deposit_forms import describe_dossier
from server.base.times import from_text, to_text
from server.documents.reports.bundle import LOG, ReportPackage
from server.federation.committee.corrections import version_of
from server.federation.protocol.models import ReportReceipt
from server.session.log.received import iter_log_entries
from server.session.minutes.facts import fold_ended_entries
from server.verify.malformed import DATA_ERRORS

FORMAT = "chibo-report-folder/1"
INDEX = "index.json"
REPORT = "report.zip"
DECISION = "decision.json"
HASH_DIGITS = 12  # of the report's hash, in an entry's name


@dataclass(frozen=True, slots=True)
class FiledReport:
    """One version of a session's report, with what the committee files it under."""

    data: bytes
    package: ReportPackage
    receipt: ReportReceipt
    dossier_code: str
    retention: str


@dataclass(frozen=True, slots=True)
class Entry:
    name: str
    files: dict[str, bytes]


def report_entry(report: FiledReport) -> Entry:
    return _entry(f"{_name_stem(report)}-report", report, {REPORT: report.data}, None)


def decision_entry(report: FiledReport, signed: dict[str, Any]) -> Entry:
    """`signed` holds the officer's decision as `record`, with its signature and public key."""
    record = signed["record"]
    decided_at = from_text(record["reviewed_at"]).astimezone(UTC)
    milliseconds = decided_at.microsecond // 1000
    name = f"{_name_stem(report)}-{record['state']}-{decided_at:%Y%m%dT%H%M%S}{milliseconds:03}Z"
    decision = {
        "state": record["state"],
        "note": record["note"],
        "officer": record["name"],
        "decided_at": record["reviewed_at"],
    }
    return _entry(name, report, {DECISION: _as_json(signed)}, decision)


def _name_stem(report: FiledReport) -> str:
    manifest = report.package.manifest
    return f"{manifest['session']}-v{version_of(manifest)}-{report.package.sha256[:HASH_DIGITS]}"


def _entry(
    name: str, report: FiledReport, files: dict[str, bytes], decision: dict[str, str] | None
) -> Entry:
    package = report.package
    index = {
        "format": FORMAT,
        "entry": name,
        "kind": "decision" if decision else "report",
        "committee": report.receipt.committee,
        "session": _describe_session(package),
        "report": {
            "version": version_of(package.manifest),
            "sha256": package.sha256,
            "receipt_number": report.receipt.number,
            "received_at": to_text(report.receipt.received_at),
        },
        "decision": decision,
        "files": [
            {"name": file_name, "size": len(data), "sha256": hashlib.sha256(data).hexdigest()}
            for file_name, data in files.items()
        ],
        "dossier": describe_dossier(package, report.dossier_code, report.retention),
    }
    return Entry(name, files | {INDEX: _as_json(index)})


def _describe_session(package: ReportPackage) -> dict[str, Any]:
    manifest = package.manifest
    copied_fields = ("installation", "cell_id", "cell_name", "title", "opened_at", "ended_at")
    return {
        "id": manifest["session"],
        **{field: manifest[field] for field in copied_fields},
        "stage": manifest["stage"],
        "has_state_secret": _has_state_secret(package),
    }


def _has_state_secret(package: ReportPackage) -> bool | None:
    """Returns whether an agenda item was declared a state secret; None if the log is unreadable."""
    try:
        entries = tuple(iter_log_entries(package.files[LOG]))
        state = fold_ended_entries(package.manifest["session"], entries).whole
    except DATA_ERRORS:
        return None
    return any(item.line.secret for item in state.items.values())


def _as_json(value: object) -> bytes:
    return json.dumps(value, ensure_ascii=False, indent=2).encode() + b"\n"
