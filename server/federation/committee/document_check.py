"""The upper committee's own verification of each signed document that it receives.

It checks the document against its own copy of the log and its own trust folder.
"""

from dataclasses import asdict
from datetime import timedelta

from server.base.times import VIETNAM
from server.documents.issuing import offline_check
from server.documents.issuing.log_check import compare_with_log
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, sha256_of
from server.documents.issuing.signature_status import SERVER_KEY, update_signature_summary
from server.documents.reports.bundle import LOG, ReportPackage
from server.documents.signatures.isolation import signing_queue
from server.federation.committee.corrections import version_of
from server.federation.committee.inbox import load_received_package
from server.session.log.chain import Entry
from server.session.log.received import parse_log_entries
from server.store.accounts.rulings import rules_of_session
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.tables.documents import IssuedDocumentRow
from server.verify.findings import Finding, finding

RECHECK_INTERVAL = timedelta(days=30)  # revocations, expiring time stamps, bit rot


async def verify_received_document(services: CoreServices, row: IssuedDocumentRow) -> None:
    """Verifies a document and stores the findings. Raises Unavailable without its report."""
    record = Record.from_signed_json(row.sealed)
    now = services.clock()
    of_text: list[dict[str, str]] = []
    try:
        data = await services.blobs.get(record.blob_name())
    except BlobMissing:
        findings = [finding("issuing.file_missing")]
    else:
        settings = services.config.signing
        # By the day of receipt: the signing time may come from the cell's own server.
        day = (row.received_at or now).astimezone(VIETNAM).date()
        rules = await services.database.read(rules_of_session, row.session_id, day, row.peer_id)
        findings = await signing_queue(
            offline_check.verify_signatures,
            record,
            data,
            now,
            settings.trust_dir,
            rules.flag(SERVER_KEY),
            settings.revocation_cache,
        )
        if not any(check.level == "broken" for check in findings):
            text = await signing_queue(check_content, record, data, await _report(services, row))
            of_text = [asdict(text) | {"about": "text"}]
    values = {"findings": [*map(asdict, findings), *of_text], "look_at": now + RECHECK_INTERVAL}
    await services.database.write(issuing.put, row, values)
    await services.database.write(update_signature_summary, row.peer_id, row.session_id)


async def _report(services: CoreServices, row: IssuedDocumentRow) -> ReportPackage:
    """Loads the report to check a document against: the newest, or an addendum's own version."""
    read = services.database.read
    key = (row.peer_id, row.session_id)
    if row.name == "addendum":
        for former in await read(peers.returned_reports, *key):
            package = await load_received_package(services, former.blob)
            if version_of(package.manifest) == row.version:
                return package
    newest = await read(peers.inbox_row, *key)
    assert newest is not None  # documents are accepted only after the report
    return await load_received_package(services, newest.blob)


def entries_of(package: ReportPackage) -> tuple[Entry, ...]:
    return parse_log_entries(package.files[LOG])


def check_content(record: Record, file: bytes, report: ReportPackage) -> Finding:
    reported_sha256 = sha256_of(report.files.get(f"{record.name}.pdf", b""))
    return compare_with_log(record, file, report.files.get(LOG, b""), reported_sha256)
