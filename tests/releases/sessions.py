"""A session of each release, and the checks that the committee runs on it.

A release's folder has the report that it sealed, the public keys of that time, its signed
documents, and `verdict.json`: what release 0.2.0, or the later release itself, found in them.
All people in these sessions are fictional.
"""

import json
import sys
import zipfile
from datetime import UTC, datetime
from pathlib import Path

from server.documents.issuing.log_check import verify_dossier_document
from server.documents.reports.bundle import LOG, unpack_report, verify_report_package
from server.oversight.verdict import documents
from server.oversight.verdict.package_checks import verify_source
from server.session.law.replay import replay_findings
from server.verify.findings import Findings
from server.verify.source import ZipSource
from voting.signing import PublicKey

RELEASES = sorted(file.parent for file in Path(__file__).parent.glob("*/report.zip"))
CHECKED_AT = datetime(2027, 1, 9, tzinfo=UTC)  # after the newest signature


def _levels(findings: dict[str, list[str]]) -> dict[str, list[str]]:
    return {check: [line.partition(":")[0] for line in lines] for check, lines in findings.items()}


def recorded_levels(release: Path) -> dict[str, list[str]]:
    return _levels(json.loads((release / "verdict.json").read_text("utf-8")))


def current_levels(release: Path) -> dict[str, list[str]]:
    return _levels(current_findings(release))


def current_findings(release: Path) -> dict[str, list[str]]:
    replay_findings.cache_clear()
    documents._render_from_log.cache_clear()
    keys = json.loads((release / "keys.json").read_text("utf-8"))
    committees = [PublicKey.from_text(key["spki"]) for key in keys["committees"]]
    package, findings = unpack_report((release / "report.zip").read_bytes()), Findings()
    cell = verify_report_package(package, [PublicKey.from_text(keys["installation"]["spki"])])
    with zipfile.ZipFile(release / "report.zip") as file:
        log = verify_source(ZipSource(file), findings, committees, {cell.key_id})
    by_check = {
        "log": findings.found,
        "report": documents.check_documents_against_log(package, log),
        "law": replay_findings(package.files[LOG]),
    }
    for record in release.glob("documents/*.json"):
        signed = record.read_bytes(), record.with_suffix(".pdf").read_bytes()
        by_check[record.stem] = verify_dossier_document(*signed, package.files[LOG], CHECKED_AT)
    return {check: [f"{f.level}: {f.sentence}" for f in found] for check, found in by_check.items()}


if __name__ == "__main__":
    json.dump(current_findings(Path(sys.argv[1])), sys.stdout, ensure_ascii=False, indent=1)
