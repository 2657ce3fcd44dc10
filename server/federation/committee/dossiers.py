"""Loads a session's dossier at the committee: its report versions, review and access log."""

import json
from typing import Any

from server.accounts.access import queries as access_log
from server.accounts.access.audit_log import log_access_once
from server.base.errors import NotFound
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import from_text
from server.documents.reports.bundle import ReportPackage, states_round
from server.federation.committee.access_heads import load_access_log
from server.federation.committee.corrections import corrections_of, describe_differences, version_of
from server.federation.committee.decisions import signed_decision, with_signed_decision
from server.federation.committee.inbox import load_received_package
from server.federation.protocol.models import Dossier, DossierDocument, FormerReport, ReportReceipt
from server.http.call import Call
from server.http.services import Services
from server.store.federation import peers as store
from server.store.federation.peers import ReceivedReport
from server.store.tables.oversight import InboxFormerRow


async def access_dossier(call: Call) -> ReceivedReport:
    """Returns the received report of the session in the URL, and logs the access.

    Raises NotFound.
    """
    row = await call.services.database.read(store.received, call.path["session_id"])
    if row is None:
        raise NotFound
    await log_access_once(call, "looked")
    return await with_signed_decision(call.services, row)


async def load_dossier(services: Services, row: ReceivedReport) -> Dossier:
    """Loads a received report with its earlier versions, review and access log.

    Raises Unavailable if a file is missing.
    """
    read = services.database.read
    newer_package = await load_received_package(services, row.blob)
    dossier = await in_thread_pool(build_dossier, row, newer_package)
    former_reports = list[FormerReport]()
    former_rows = await read(store.returned_reports, row.peer_id, row.session_id)
    # Each version is compared with the next. Going backwards keeps at most two packages in memory.
    for former_row in reversed(former_rows):
        package = await load_received_package(services, former_row.blob)
        report = await in_thread_pool(_former_report, row, former_row, package, newer_package)
        former_reports.append(report)
        newer_package = package
    former_reports.reverse()
    reviewer_name = await _reviewer_name(services, row)
    access_record = await read(load_access_log, row.session_id)
    return dossier.model_copy(
        update={
            "former": former_reports,
            "reviewed_by": reviewer_name,
            "reviewed_at": row.reviewed_at,
            "access": access_record,
        }
    )


async def _reviewer_name(services: Services, row: ReceivedReport) -> str:
    """Returns the reviewer's name from the signed decision, or else from the account."""
    read = services.database.read
    account_name = await read(access_log.name_of, row.reviewed_by) if row.reviewed_by else ""
    decision = await read(signed_decision, services.keys, row)
    return decision.name if decision else account_name


def _former_report(
    row: ReceivedReport,
    former_row: InboxFormerRow,
    package: ReportPackage,
    next_package: ReportPackage,
) -> FormerReport:
    version = version_of(package.manifest)
    base_url = f"/api/officer/sessions/{former_row.session_id}/versions/{version}"
    return FormerReport(
        version=version,
        sha256=former_row.sha256,
        receipt_number=ReportReceipt.model_validate_json(former_row.receipt).number,
        received_at=former_row.received_at,
        returned_at=former_row.reviewed_at,
        review_note=former_row.review_note,
        documents=[_document(row, package, file, base_url) for file in package.manifest["files"]],
        differences=describe_differences(package, next_package),
    )


async def load_report_version(call: Call) -> ReportPackage:
    """Loads the version of a session's report that the path names. Raises NotFound."""
    row = await access_dossier(call)
    services = call.services
    rows = await services.database.read(store.returned_reports, row.peer_id, row.session_id)
    for blob in (row.blob, *(former.blob for former in rows)):
        package = await load_received_package(services, blob)
        if str(version_of(package.manifest)) == call.path["version"]:
            return package
    raise NotFound


def build_dossier(row: ReceivedReport, package: ReportPackage) -> Dossier:
    manifest = package.manifest
    receipt = ReportReceipt.model_validate_json(row.receipt)
    base_url = f"/api/officer/sessions/{row.session_id}/documents"
    return Dossier(
        session_id=row.session_id,
        peer_id=row.peer_id,
        cell_name=manifest["cell_name"],
        title=manifest["title"],
        started_at=from_text(manifest["opened_at"]),
        closed_at=from_text(manifest["ended_at"]),
        received_at=row.received_at,
        receipt_number=receipt.number,
        sha256=row.sha256,
        documents=[_document(row, package, file, base_url) for file in manifest["files"]],
        report=json.loads(package.files["report.json"]) if "report.json" in package.files else {},
        recording_url=f"/api/officer/sessions/{row.session_id}/recording",
        state=row.state,
        review_note=row.review_note,
        version=version_of(manifest),
        corrections=corrections_of(package),
        former=[],
        in_round=states_round(package),
    )


def _document(
    row: ReceivedReport, package: ReportPackage, file: dict[str, Any], base_url: str
) -> DossierDocument:
    kind = file["name"].partition(".")[0]
    return DossierDocument(
        kind=kind,
        name=file["name"],
        url=f"{base_url}/{file['name']}",
        pages=int(file.get("pages", 0)),
        sha256=file["sha256"],
        number=package.number(kind),
        signed_by=[say("portal.sealed_by", name=row.peer_name, key=package.key_id)],
    )
